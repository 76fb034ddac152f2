// Removes why people were absent, came late or left early. Part of redact.ts.

import { readAttendance } from '../domain/attendance/attendance.ts';
import { OFF_AND_ON } from '../domain/attendance/attendance-phrases.ts';
import { attendedIn } from '../domain/attendance/attended.ts';
import type { AttendanceSpan, MeetingRecord, Person } from '../domain/meeting.ts';
import { deriveRun } from '../domain/run/run-state.ts';

/**
 * A reason is an apology, or a note on somebody who missed all or part of the meeting. "By phone" beside somebody who was there
 * throughout is none. Returns the same record where it has no reason.
 */
export function withoutAbsenceReasons(record: MeetingRecord, hasAttendance: boolean): MeetingRecord {
  const attendance = readAttendance(record, deriveRun(record.run).stays);
  const { sittings, presences } = attendance;
  const attended = attendedIn(attendance, record.people, sittings, false);
  const missed = new Set(
    attended?.flatMap(({ person, part }) => (part === 'whole' ? [] : person.id)) ??
      [...presences].flatMap(([id, own]) => (own.some(({ left }) => left) ? id : [])),
  );
  const isAway = ({ id, kind, apology }: Person): boolean =>
    kind === 'absent' ||
    apology !== null ||
    (hasAttendance && kind === 'attendee' && presences.size > 0 && !presences.has(id));
  const hasReason = (person: Person): boolean => isAway(person) && Boolean(person.apology || person.remark);
  const isReason = ({ person, note }: AttendanceSpan): boolean =>
    hasAttendance && note !== '' && note !== OFF_AND_ON && missed.has(person);
  if (!record.people.some(hasReason) && !record.attendance.some(isReason)) return record;
  return {
    ...record,
    people: record.people.map((person) =>
      hasReason(person) ? { ...person, apology: person.apology && '', remark: '' } : person,
    ),
    attendance: record.attendance.map((span) => (isReason(span) ? { ...span, note: '' } : span)),
  };
}
