import { describe, expect, test } from 'vitest';
import { readAttendance } from '../../../../shared/domain/attendance/attendance.ts';
import {
  attendedByDay,
  attendedWords,
  daysOf,
} from '../../../../shared/domain/attendance/attendance-days.ts';
import type { AttendanceSpan } from '../../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { clock, someone, span, stay } from '../attendance-builders.ts';

const DAY = 24 * 60;
/** Tuesday to Thursday, 09:00 to 12:00. */
const STAYS = [0, 1, 2].map((day) => stay(`item ${day}`, day * DAY, day * DAY + 180));
const jonas = someone('Jonas');
const mara = someone('Mara');

/** Mara is there all the time, so that attendance was taken on each of the days. */
function daysWith(spans: readonly AttendanceSpan[], count = 3) {
  const people = [jonas, mara];
  const stays = STAYS.slice(0, count);
  const hers = stays.map((_, day) => span('Mara', day * DAY));
  const attendance = readAttendance({ people, attendance: [...hers, ...spans] }, stays);
  return attendedByDay(attendance, people, attendance.sittings, 'UTC' as TimeZone);
}
const on = (day: number, from = 0, to: number | null = null, note = '') =>
  span('Jonas', day * DAY + from, to === null ? null : day * DAY + to, note);

describe('what somebody had of the days', () => {
  test.each([
    ['all of them', [on(0), on(1), on(2)], 'present'],
    ['none', [], 'not present'],
    ['all but one', [on(0), on(2)], 'not Wed'],
    ['one of three', [on(1)], 'only Wed'],
    ['one of three, and not all of it', [on(1, 100)], 'only Wed from 10:40'],
    ['parts', [on(0, 0, 60), on(1), on(2, 100)], 'Tue until 10:00, Thu from 10:40'],
    ['a part and a day less', [on(0, 0, 60), on(1)], 'Tue until 10:00, not Thu'],
    ['with a remark', [on(0, 0, null, 'by phone'), on(1), on(2)], 'Tue by phone'],
  ])('%s', (_, spans, words) => {
    expect(attendedWords(jonas, daysWith(spans), clock)).toBe(words);
  });

  test('of a single day its name is not said', () => {
    expect(attendedWords(jonas, daysWith([on(0, 100)], 1), clock)).toBe('from 10:40');
  });

  test('without a zone nobody can say the time', () => {
    expect(daysOf(jonas, daysWith([on(0, 100)], 1), null).words).toBe('for a part');
  });

  test('a day without attendance is no absence', () => {
    const people = [jonas];
    const attendance = readAttendance({ people, attendance: [on(0)] }, STAYS.slice(0, 2));
    const days = attendedByDay(attendance, people, attendance.sittings, 'UTC' as TimeZone);
    expect(daysOf(jonas, days, clock)).toEqual({ came: true, missed: false, words: '' });
  });
});
