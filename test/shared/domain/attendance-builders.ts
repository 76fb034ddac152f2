// People, spans and items of one morning, told in minutes since its start.
import type { Attendance, Stretch } from '../../../shared/domain/attendance/attendance.ts';
import type { AttendanceId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { AttendanceSpan, Person } from '../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../shared/domain/people/blank-person.ts';
import type { Instant } from '../../../shared/domain/time.ts';

const NINE = Date.UTC(2026, 2, 10, 9);

export const at = (min: number) => (NINE + min * 60_000) as Instant;
/** "10:40" for an instant of that morning. */
export const clock = (instant: Instant) => new Date(instant).toISOString().slice(11, 16);

export function stretch(from: number, to: number | null): Stretch {
  return { from: at(from), to: to === null ? null : at(to) };
}

export function someone(name: string, fields: Partial<Person> = {}): Person {
  return { id: name as PersonId, kind: 'attendee', name, ...BLANK_PERSON, ...fields };
}

let count = 0;
export function span(name: string, from: number, to: number | null = null, note = ''): AttendanceSpan {
  return { id: `s${count++}` as AttendanceId, person: name as PersonId, ...stretch(from, to), note };
}

export function stay(item: string, from: number, to: number | null) {
  return { item: item as ItemId, start: at(from), end: to === null ? null : at(to) };
}

/** When somebody was there, in minutes. */
export function timesOf(attendance: Attendance, name: string): readonly (readonly [number, number | null])[] {
  const minutes = (instant: Instant) => (instant - NINE) / 60_000;
  return (attendance.presences.get(name as PersonId) ?? []).map(({ from, to }) => [
    minutes(from),
    to === null ? null : minutes(to),
  ]);
}
