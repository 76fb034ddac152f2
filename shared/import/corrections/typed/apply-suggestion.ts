// What a finding suggests, as a change of the record that is about to be imported. Pure.

import type { NewId, PersonId } from '../../../domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../domain/meeting.ts';
import { BLANK_PERSON } from '../../../domain/people/blank-person.ts';
import { agendaItems } from '../../../domain/plan/find-item.ts';
import { parseClock } from '../../../domain/plan/plan-times.ts';
import { mapItems } from '../../../domain/versions/said.ts';
import { EMPTY_RICH_DOC } from '../../../text/rich-text.ts';
import type { ImportedMeeting } from '../../read-meetings.ts';
import type { Suggested } from '../corrections.ts';
import { mergePeople } from './mentions.ts';
import { holds } from './typed-people.ts';

/** The change a finding suggests, or `null` where it is only a hint. */
export function suggestionOf(
  { kind, text, suggestion }: Suggested,
  record: MeetingRecord,
): { apply(record: MeetingRecord, newId: NewId): MeetingRecord } | null {
  if (kind === 'look-alike') {
    const [from, to] = [text, suggestion].map((one) => record.people.find(({ name }) => name === one));
    return from && to && from !== to ? { apply: (before) => mergePeople(before, from.id, to.id) } : null;
  }
  const items = agendaItems(record.days);
  const start = kind === 'start' ? parseClock(suggestion ?? '') : null;
  if (start !== null && items[0])
    return {
      apply: (before) => mapItems(before, (one) => (one.id === items[0]?.id ? { ...one, start } : one)),
    };
  if (kind === 'presenter' && suggestion && items.some(({ title }) => title === text))
    return { apply: (before, newId) => withPresenters(before, text, suggestion.split(', '), newId) };
  const isThere =
    kind === 'preparation' &&
    items.flatMap((item) => [item, ...item.slots]).some(({ title }) => title === text);
  return isThere && (suggestion === 'minutes' || suggestion === 'preparation')
    ? { apply: (before) => moveText(before, text, suggestion) }
    : null;
}

export function withSuggested(
  { record, report }: ImportedMeeting,
  one: Suggested,
  newId: NewId,
): ImportedMeeting | undefined {
  const changed = suggestionOf(one, record)?.apply(record, newId);
  const findings = report.findings.filter(
    ({ kind, text }) => ![one.kind, 'person'].includes(kind) || text !== one.text,
  );
  return changed && { record: changed, report: { ...report, findings } };
}

/** A name that fits exactly one person means that person. The title keeps its words. */
function withPresenters(record: MeetingRecord, title: string, names: string[], newId: NewId): MeetingRecord {
  const people = [...record.people];
  const presenters = names.map((name) => {
    const [known, other] = people.filter((one) => holds(one.name, name));
    if (known && !other) return known.id;
    const id = newId() as PersonId;
    people.push({ ...BLANK_PERSON, id, kind: 'named', name });
    return id;
  });
  return mapItems({ ...record, people }, (item) =>
    item.title === title ? { ...item, presenters: [...new Set(presenters)] } : item,
  );
}

/** Takes the text of an item, all of it, for minutes or for preparation. */
function moveText(record: MeetingRecord, title: string, to: 'minutes' | 'preparation'): MeetingRecord {
  return mapItems(record, (item) => {
    const content = [...withText(item.prep), ...withText(item.minutes)];
    if (item.title !== title || content.length === 0) return item;
    const field = to === 'minutes' ? to : 'prep';
    return { ...item, prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC, [field]: { type: 'doc', content } };
  });
}

/** The blocks of a text; an empty one has none. */
function withText({ content }: RecordItem['prep']): RecordItem['prep']['content'] {
  const [first, ...rest] = content;
  const isEmpty = rest.length === 0 && first?.type === 'paragraph' && !first.content?.length;
  return isEmpty ? [] : content;
}
