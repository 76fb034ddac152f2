// Versions before format 5 may keep people's short names in `layout.shortNames`, in the order of `people`.

import type { MeetingRecord } from '../meeting.ts';

/** Replaces the short names of the record's people, in their order. */
export function withShortNames(record: MeetingRecord, names: readonly unknown[]): MeetingRecord {
  const people = record.people.map(({ shortName: _, ...person }, index) => {
    const shortName = names[index];
    return typeof shortName === 'string' ? { ...person, shortName } : person;
  });
  return { ...record, people };
}

export function unpackShortNames<T extends { record: MeetingRecord; layout: unknown }>(version: T): T {
  const { shortNames, ...layout } = Object(version.layout);
  if (!Array.isArray(shortNames)) return version;
  const names = shortNames.map((line) => line?.content?.[0]?.shortName);
  return { ...version, record: withShortNames(version.record, names), layout };
}
