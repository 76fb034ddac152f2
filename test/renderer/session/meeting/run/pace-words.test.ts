import { expect, test } from 'vitest';
import { expectedWord } from '../../../../../renderer/session/meeting/run/pace-words.ts';
import { instantOf } from '../../../../../shared/domain/calendar/zones.ts';
import { parseClock } from '../../../../../shared/domain/plan/plan-times.ts';
import type { CalendarDate, Instant, TimeZone } from '../../../../../shared/domain/time.ts';

const ZONE = 'America/Phoenix' as TimeZone;
const DATE = '2026-03-11' as CalendarDate;
const at = (clock: string, seconds = 0) =>
  (instantOf(DATE, parseClock(clock) ?? Number.NaN, ZONE) + seconds * 1000) as Instant;
const word = (low: string, likely: string, high: string, planned: string | null = '11:00', seconds = 0) =>
  expectedWord(
    { low: at(low, seconds), likely: at(likely, seconds), high: at(high, seconds) },
    planned === null ? null : at(planned),
    ZONE,
    DATE,
  );

test('another time than planned is said as a range, or as one time', () => {
  expect(word('11:04', '11:07', '11:10')).toBe('11:04–11:10');
  expect(word('11:07', '11:07', '11:07')).toBe('11:07');
  expect(word('11:07', '11:07', '11:07', null)).toBe('11:07');
});

test('a range that is wide enough to hold the planned time hides no delay', () => {
  expect(word('10:55', '11:16', '11:30')).toBe('11:16');
});

test('nothing is said where it is on time, however wide the range', () => {
  expect(word('10:50', '11:01', '11:30')).toBeNull();
  expect(word('11:00', '11:00', '11:30')).toBeNull();
});

test('a time adds up with the minutes that are said beside it', () => {
  expect(word('11:07', '11:07', '11:07', '11:00', 40)).toBe('11:08');
});
