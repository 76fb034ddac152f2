import type { Attendance } from '../../../../shared/domain/attendance/attendance.ts';
import { attendedByDay } from '../../../../shared/domain/attendance/attendance-days.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { Meeting, Person } from '../../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { rollCall } from '../../../../shared/publish/roll-call.ts';
import { isHere, presencesIn, type Sitting } from './sitting.ts';

/** The listed people who are not in the room. They are `unrecorded` where the minutes would not call them absent. */
export function awayPeople(
  meeting: Meeting,
  attendance: Attendance,
  sitting: Sitting,
  zone: TimeZone,
): Readonly<Record<'absent' | 'unrecorded', readonly Person[]>> {
  const { people } = meeting;
  // Ticks before the start are read as the minutes will read them once the day has begun.
  const sittings = sitting.state === 'before' ? [sitting] : attendance.sittings;
  const days = rollCall(
    meeting,
    { ...attendance, sittings },
    attendedByDay(attendance, people, sittings, zone),
    zone,
  );
  const day = days.find(({ date }) => date === wallTime(sitting.from, zone).date) ?? days[0];
  const away = people.filter(({ id, kind, guestOf }) =>
    kind === 'guest'
      ? day?.attended?.has(id) &&
        !attendance.presences.has(id) &&
        guestOf.some((item) => attendance.items.has(item))
      : (kind === 'attendee' || kind === 'absent') && !isHere(presencesIn(attendance, id, sitting), sitting),
  );
  const absent = away.filter(
    ({ id, kind, apology }) => kind === 'absent' || apology !== null || day?.attended?.has(id),
  );
  return { absent, unrecorded: away.filter((person) => !absent.includes(person)) };
}
