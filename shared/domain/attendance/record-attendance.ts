import { wallTime } from '../calendar/zones.ts';
import type { MeetingRecord, Person } from '../meeting.ts';
import { formatClock } from '../plan/plan-times.ts';
import { deriveRun } from '../run/run-state.ts';
import type { Instant, TimeZone } from '../time.ts';
import { readAttendance } from './attendance.ts';
import { attendedByDay, attendedWords } from './attendance-days.ts';
import type { SummaryPhrases } from './attendance-phrases.ts';

/** What each person had of the days of a meeting, by its own clocks: "not Wed"; without times where it has no zone. */
export function attendanceOfRecord(
  record: MeetingRecord,
  phrases?: SummaryPhrases,
  format: (minutes: number) => string = formatClock,
): (person: Person) => string {
  const { people, meta } = record;
  const zone = meta.timeZone ?? ('UTC' as TimeZone);
  const attendance = readAttendance(record, deriveRun(record.run).stays);
  const days = attendedByDay(attendance, people, attendance.sittings, zone);
  const clock = meta.timeZone && ((at: Instant) => format(wallTime(at, zone).minutes));
  return (person) => attendedWords(person, days, clock, phrases);
}
