import { describe, expect, test } from 'vitest';
import { findSitting, isHere, presencesIn } from '../../../../../renderer/features/run/people/sitting.ts';
import { readAttendance } from '../../../../../shared/domain/attendance/attendance.ts';
import type { AttendanceSpan } from '../../../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { at, someone, span, stay, stretch } from '../../../../shared/domain/attendance-builders.ts';

const UTC = 'UTC' as TimeZone;
const DAY = 24 * 60;
const jonas = someone('jonas');
const read = (stays: readonly ReturnType<typeof stay>[], ...attendance: AttendanceSpan[]) =>
  readAttendance({ people: [jonas], attendance }, stays);

describe('whose attendance is taken', () => {
  const first = stay('a', 0, 180);

  test('that of the meeting that runs', () => {
    expect(findSitting(read([first, stay('b', DAY, null)]), null, at(DAY + 5), UTC)).toEqual({
      ...stretch(DAY, null),
      state: 'live',
    });
  });

  test('after the end of the day today’s, on the next morning the one that is to begin', () => {
    expect(findSitting(read([first]), null, at(300), UTC)).toEqual({ ...stretch(0, 180), state: 'over' });
    expect(findSitting(read([first]), null, at(DAY - 10), UTC).state).toBe('before');
  });

  test('an earlier one when it is asked for', () => {
    const attendance = read([first, stay('b', DAY, null)]);
    expect(findSitting(attendance, at(20), at(DAY + 5), UTC)).toEqual({ ...stretch(0, 180), state: 'over' });
  });

  test('whoever was there yesterday is not here before the start', () => {
    const attendance = read([first], span('jonas', 0), span('jonas', DAY - 10));
    const before = findSitting(attendance, null, at(DAY - 5), UTC);
    const there = presencesIn(attendance, jonas.id, before);
    expect(there.map(({ from }) => from)).toEqual([at(DAY - 10)]);
    expect(isHere(there, before)).toBe(true);
    expect(presencesIn(read([first], span('jonas', 0)), jonas.id, before)).toEqual([]);
  });
});
