// An action item as it was before later reviews changed it, read from their change notes.

import { mapBlocks } from '../../text/map-blocks.ts';
import type { ActionItemNode, ProgressNote, RichBlock } from '../../text/rich-text.ts';
import { isCalendarDate } from '../../text/rich-text-attrs.ts';
import type { PersonId } from '../ids.ts';
import type { MeetingRecord } from '../meeting.ts';
import { BLANK_PERSON } from '../people/blank-person.ts';
import { isNone, namesIn, statusBefore, valuesIn } from '../registers/change-notes.ts';
import { plainText, progressNotes } from '../registers/registers.ts';
import type { CalendarDate } from '../time.ts';
import { mapItems } from '../versions/said.ts';
import type { ExportedTask, NamedPerson } from './from-series.ts';

type Details = Pick<ExportedTask, 'status' | 'due' | 'assignees' | 'helpers'>;
type Rewind = (now: Details, notes: readonly string[]) => Details;

/**
 * `people` are those of the action item's meeting. A name that none of them has any more stays as it was written, under an id
 * that starts with `prefix`. A date or assignee that no note accounts for was corrected in the line itself, and stays.
 */
export function createRewind(people: readonly NamedPerson[], prefix: string): Rewind {
  const known = people.map(({ name }) => name);
  const former = new Map<string, NamedPerson>();
  const personOf = (name: string): NamedPerson => {
    const [found, ...namesakes] = people.filter((each) => each.name === name);
    if (found && namesakes.every(({ id }) => id === found.id)) return { id: found.id, name };
    const person = former.get(name) ?? { id: `${prefix}-${former.size}` as PersonId, name };
    former.set(name, person);
    return person;
  };
  const lists = (list: string, listed: readonly NamedPerson[]): boolean => {
    const names = namesIn(list, known);
    const isListed = (name: string): boolean =>
      !known.includes(name) ||
      people.some((each) => each.name === name && listed.some(({ id }) => id === each.id));
    return names.length === listed.length && names.every(isListed);
  };
  return (now, notes) => {
    const before = (field: keyof Details, isNow: (value: string) => boolean): string => {
      const changes = notes.map((text) => valuesIn(text, field)).filter(({ length }) => length === 2);
      return (changes.some(([, after = '']) => isNow(after)) && changes[0]?.[0]) || '';
    };
    const peopleBefore = (role: 'assignees' | 'helpers'): readonly NamedPerson[] => {
      const list = before(role, (after) => lists(after, now[role]));
      return list ? namesIn(list, known).map(personOf) : now[role];
    };
    const due = before('due', (after) => (now.due ? after === now.due : isNone(after)));
    return {
      status: notes.map(statusBefore).find(Boolean) ?? now.status,
      due: isCalendarDate(due) ? (due as CalendarDate) : isNone(due) ? null : now.due,
      assignees: peopleBefore('assignees'),
      helpers: peopleBefore('helpers'),
    };
  };
}

export function mapActions(
  record: MeetingRecord,
  map: (action: ActionItemNode) => ActionItemNode,
): MeetingRecord {
  const line = (block: RichBlock): RichBlock => (block.type === 'actionItem' ? map(block) : block);
  return mapItems(record, (item) => ({
    ...item,
    prep: mapBlocks(item.prep, line),
    minutes: mapBlocks(item.minutes, line),
  }));
}

/** Takes back the changes that these notes report, by default all. */
export function beforeReviews(
  record: MeetingRecord,
  notesOf: (action: ActionItemNode) => readonly ProgressNote[] = progressNotes,
): MeetingRecord {
  const rewind = createRewind(record.people, 'former');
  const people = new Map(record.people.map((person) => [person.id, person]));
  const named = (ids: readonly PersonId[]): readonly NamedPerson[] => ids.map((id) => ({ id, name: '' }));
  const idOf = ({ id, name }: NamedPerson): PersonId => {
    if (name && !people.has(id)) people.set(id, { ...BLANK_PERSON, id, name, kind: 'named' });
    return id;
  };
  const { days } = mapActions(record, (action) => {
    const { attrs } = action;
    const notes = notesOf(action).map((note) => plainText(note));
    if (notes.length === 0) return action;
    const then = rewind(
      { ...attrs, assignees: named(attrs.assignees), helpers: named(attrs.helpers) },
      notes,
    );
    const [assignees, helpers] = [then.assignees.map(idOf), then.helpers.map(idOf)];
    const deferredTo = notes.some(statusBefore) ? null : attrs.deferredTo;
    return { ...action, attrs: { ...attrs, ...then, assignees, helpers, deferredTo } };
  });
  return { ...record, days, people: [...people.values()] };
}
