// The title, date and names that the user types in the review, as corrections and as changes of the record. Pure.

import type { MeetingRecord, Person } from '../../../domain/meeting.ts';
import { ENGLISH_TITLES } from '../../default-titles.ts';
import type { ImportedMeeting } from '../../read-meetings.ts';
import type { ImportOptions } from '../../recognise/read-record.ts';
import { createFinding, type Finding } from '../../report/fidelity-report.ts';
import { type Correction, isPeople } from '../corrections.ts';
import { withTypedPeople } from './typed-people.ts';

export interface Details {
  readonly title: string;
  /** '' while it is unknown. */
  readonly date: string;
  /** One name a line. */
  readonly attendees: string;
  readonly absent: string;
  /** On neither list: assignees, presenters, movers. */
  readonly others: string;
}

export const namesIn = (text: string): string[] =>
  [...new Set(text.split('\n').map((name) => name.trim()))].filter(Boolean);

export function detailsOf({ meta, days, people }: MeetingRecord, isDated: boolean): Details {
  const names = (...kinds: Person['kind'][]): string =>
    people.flatMap(({ kind, name }) => (kinds.includes(kind) ? name : [])).join('\n');
  const date = (isDated && !days[0]?.undated && days[0]?.date) || '';
  return {
    title: meta.title,
    date,
    attendees: names('attendee', 'guest'),
    absent: names('absent'),
    others: names('named'),
  };
}

/** Only what differs, so that lines which are marked later still add their names. */
export function typedCorrections(before: Details, after: Details): Correction[] {
  const added = (now: string, old: string): string[] => {
    const known = new Set(namesIn(old));
    return namesIn(now).filter((name) => !known.has(name));
  };
  const everyone = ({ attendees, absent, others }: Details): string => [attendees, absent, others].join('\n');
  const removed = added(everyone(before), everyone(after));
  const typed = everyone(after)
    .split('\n')
    .map((name) => name.trim());
  const isTwice = (name = ''): boolean =>
    name !== '' &&
    typed.indexOf(name) !== typed.lastIndexOf(name) &&
    namesIn(everyone(before)).includes(name);
  // A name that was typed over with that of somebody else.
  const merges = (['attendees', 'absent', 'others'] as const).flatMap((list) => {
    const [old, now] = [namesIn(before[list]), after[list].trim().split(/\s*\n\s*/)];
    return old.flatMap((text, i) => {
      const suggestion = removed.length === 1 ? typed.find(isTwice) : old.length === now.length ? now[i] : '';
      return removed.includes(text) && isTwice(suggestion) ? { kind: 'look-alike', text, suggestion } : [];
    });
  });
  const merged = merges.flatMap(({ text, suggestion }) => [text, suggestion]);
  const all: Correction[] = [
    { role: 'text', by: 'typed', values: removed },
    ...(['title', 'date', 'attendees', 'absent'] as const).map(
      (role): Correction => ({ role, by: 'typed', values: added(after[role], before[role]) }),
    ),
    {
      role: 'action',
      by: 'typed',
      values: added(after.others, before.others).filter((name) => !isTwice(name)),
    },
  ];
  return [
    ...merges.map((accepted) => ({ role: 'text', by: 'typed', values: [], accepted }) as const),
    ...all
      .map((one) => ({ ...one, values: one.values.filter((name) => !merged.includes(name)) }))
      .filter(({ values }) => values.length > 0),
  ];
}

/** The reader itself follows a typed date, since due dates depend on it. */
export function withTyped(
  { record: read, report }: ImportedMeeting,
  typed: readonly Correction[],
  { newId, titles = ENGLISH_TITLES }: ImportOptions,
): ImportedMeeting {
  const title = typed.findLast(({ role }) => role === 'title')?.values[0];
  const record = {
    ...withTypedPeople(read, typed, newId, titles.removedNames),
    meta: { ...read.meta, title: title ?? read.meta.title },
  };
  const unlisted = new Set(record.people.flatMap(({ kind, name }) => (kind === 'named' ? name : [])));
  const listed = record.people.filter(({ kind }) => kind !== 'named');
  const present = listed.filter(({ kind }) => kind === 'attendee');
  // Warnings that the typed details have answered go.
  const findings = report.findings.filter(({ kind, text, reason }) => {
    if (/\.(?:no|odd|vague|guessed)Title$/.test(reason.key)) return title === undefined;
    if (reason.key === 'import.finding.noAttendees') return present.length === 0;
    if (reason.key === 'import.finding.oneAttendee') return present.length < 2;
    if (reason.key === 'import.finding.oddName') return listed.some(({ name }) => name === text);
    const isUnlisted = kind === 'look-alike' || reason.key === 'import.finding.unlisted';
    return !isUnlisted || unlisted.has(text);
  });
  const moved = typed.flatMap(({ role, values }) => (role === 'action' ? values : []));
  for (const { kind, name } of read.people)
    if (kind !== 'named' && unlisted.has(name) && !moved.includes(name))
      findings.push({
        ...createFinding('person', null, name, { key: 'import.finding.stillNamed' }),
        ...typedFor(name, typed),
      });
  return { record, report: { ...report, findings } };
}

/** A name that was typed in the place of another may be the same person, or somebody else. */
function typedFor(name: string, typed: readonly Correction[]): Partial<Finding> {
  const at = typed.findLastIndex(({ role, values }) => role === 'text' && values.includes(name));
  const removed = typed[at]?.values ?? [];
  const added = typed.slice(at + 1).find(({ role }) => isPeople(role))?.values ?? [];
  const [namesake, other] = added.filter((one) => one.split(' ').at(-1) === name.split(' ').at(-1));
  const suggestion =
    (!other && namesake) || (added.length === removed.length && added[removed.indexOf(name)]);
  return suggestion ? { kind: 'look-alike', suggestion } : {};
}
