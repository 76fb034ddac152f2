// Somebody who came for one item is not expected again when the next meeting has the same items.

import type { MeetingRecord, Person } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { plainText } from '../registers/registers.ts';
import { wasStarted } from '../run/run-log.ts';

/**
 * A meeting that was held, as the next one is planned from it: a guest keeps only the items that they present.
 * One who is left with none counts as mentioned, so that the new plan has them only where it names them.
 */
export function withoutPastGuests(record: MeetingRecord): MeetingRecord {
  const items = agendaItems(record.days);
  const isHeld =
    wasStarted(record.run) ||
    record.attendance.some(({ seenAt }) => seenAt === undefined) ||
    record.publications.length > 0 ||
    items.some(({ minutes }) => plainText(minutes.content).trim() !== '');
  if (!isHeld) return record;
  const people = record.people.map((person): Person => {
    if (person.kind !== 'guest' || person.guestOf.length === 0) return person;
    const presented = items
      .filter((item) => [item, ...item.slots].some(({ presenters }) => presenters.includes(person.id)))
      .map(({ id }) => id);
    const guestOf = person.guestOf.filter((id) => presented.includes(id));
    return { ...person, guestOf, kind: guestOf.length > 0 ? 'guest' : 'named' };
  });
  return { ...record, people };
}
