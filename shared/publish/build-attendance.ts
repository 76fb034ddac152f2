// What a copy says of who was there, from the attendance that was taken and the run of the whole meeting. The run itself may
// be cut from the copy; what it says of people is not.

import { readAttendance, sittingsOf } from '../domain/attendance/attendance.ts';
import { attendedByDay, type DaysOfPerson, daysOf } from '../domain/attendance/attendance-days.ts';
import { decisionWords } from '../domain/attendance/room-words.ts';
import { wallTime } from '../domain/calendar/zones.ts';
import type { MeetingRecord, Person, RecordItem } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { formatClock } from '../domain/plan/plan-times.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import type { Instant, TimeZone } from '../domain/time.ts';

export interface AttendanceContext {
  /** What somebody had of the days that are printed; `null` where nobody knows. */
  readonly attendanceOf: (person: Person) => DaysOfPerson | null;
  /** Who was in the room for an item; '' where nobody knows. */
  readonly roomOf: (item: RecordItem) => string;
}

export function createAttendanceContext(
  whole: MeetingRecord,
  cut: MeetingRecord,
  zone: TimeZone | null,
): AttendanceContext {
  const { people } = whole;
  const { stays } = deriveRun(whole.run);
  const printed = new Set(agendaItems(cut.days).map(({ id }) => id));
  const attendance = readAttendance({ people, attendance: cut.attendance }, stays);
  const sittings = sittingsOf(stays.filter(({ item }) => printed.has(item)));
  const days = attendedByDay(attendance, people, sittings, zone ?? ('UTC' as TimeZone));
  const isTaken = days.some(({ attended }) => attended !== null);
  const clock = zone && ((at: Instant) => formatClock(wallTime(at, zone).minutes));
  return {
    attendanceOf: (person) => {
      // A guest whose item was not run has not stayed away.
      const isAwaited = person.kind === 'guest' && !person.guestOf.some((id) => attendance.items.has(id));
      const isKnown = isTaken && (!isAwaited || attendance.presences.has(person.id));
      if (!isKnown) return null;
      const own = daysOf(person, days, clock);
      // Apologies may be for a day that is yet to come.
      return { ...own, missed: own.missed || days.length < cut.days.length };
    },
    roomOf: (item) => (clock ? decisionWords(attendance, people, item, clock) : ''),
  };
}
