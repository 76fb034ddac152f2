// Where a stored version keeps short names, so that release 0.4.0 handles them without knowing them. It would take one in
// the record for an amendment, so they are in the layout. Each is part of a line of text that reads as the person's name,
// and goes when 0.4.0 erases or withholds that name.

import type { MeetingRecord } from '../meeting.ts';

interface Stored {
  readonly record: MeetingRecord;
  readonly layout: unknown;
}

/** Replaces the short names of the record's people, in their order. */
export function withShortNames(record: MeetingRecord, names: readonly unknown[]): MeetingRecord {
  const people = record.people.map(({ shortName: _, ...person }, index) => {
    const shortName = names[index];
    return typeof shortName === 'string' ? { ...person, shortName } : person;
  });
  return { ...record, people };
}

export function packShortNames(version: Stored): Stored {
  const { record, layout } = version;
  const shortNames = record.people.map(({ name, shortName }) =>
    shortName ? { content: [{ type: 'text', text: name, shortName }] } : null,
  );
  if (!shortNames.some(Boolean)) return version;
  return { ...version, record: withShortNames(record, []), layout: { ...Object(layout), shortNames } };
}

export function unpackShortNames<T extends Stored>(version: T): T {
  const { shortNames, ...layout } = Object(version.layout);
  if (!Array.isArray(shortNames)) return version;
  const names = shortNames.map((line) => line?.content?.[0]?.shortName);
  return { ...version, record: withShortNames(version.record, names), layout };
}
