import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatTimes, readTimes } from '../../../../shared/domain/attendance/attendance-times.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { at, clock, stretch } from '../attendance-builders.ts';

const UTC = 'UTC' as TimeZone;
const MORNING = stretch(0, null);

const read = (text: string, sitting = MORNING) => {
  const typed = readTimes(text, sitting, UTC);
  return typed && [formatTimes(typed.times, clock), typed.note].filter((part) => part !== '').join(' | ');
};

describe('typed times', () => {
  test.each([
    ['10:40–12:00', '10:40–12:00'],
    ['10:40-12', '10:40–12:00'],
    ['from 10:40', '10:40–'],
    ['since 10.40 until noon', '10:40–12:00'],
    ['until 12:00', '09:00–12:00'],
    ['09:00–11:52, 12:30–', '09:00–11:52, 12:30–'],
    ['until 10 and from 11', '09:00–10:00, 11:00–'],
    ['from 10:40, by phone', '10:40– | by phone'],
    ['off and on', 'off and on'],
    ['part-time', 'part-time'],
    ['', ''],
  ])('%j', (text, expected) => {
    expect(read(text)).toBe(expected);
  });

  test('an end before the start is no time', () => {
    expect(read('12:00–10:00')).toBeNull();
  });

  test('after midnight is the day after, for a meeting that began in the evening', () => {
    const evening = stretch(13 * 60, null);
    expect(readTimes('23:00–0:30', evening, UTC)?.times).toEqual([stretch(14 * 60, 15.5 * 60)]);
  });

  test('what is shown reads as the same times', () => {
    const minutes = fc.uniqueArray(fc.integer({ min: 0, max: 600 }), { minLength: 1, maxLength: 6 });
    fc.assert(
      fc.property(minutes, (list) => {
        const sorted = list.toSorted((a, b) => a - b);
        const times = sorted.flatMap((from, i) => (i % 2 ? [] : [stretch(from, sorted[i + 1] ?? null)]));
        expect(readTimes(formatTimes(times, clock), { from: at(0), to: null }, UTC)).toEqual({
          times,
          note: '',
        });
      }),
    );
  });
});

test('who came shortly before a start after midnight came the day before', () => {
  const sitting = { from: Date.UTC(2027, 2, 14, 0, 10) as Instant, to: null };
  expect(readTimes('23:55–0:40', sitting, UTC)?.times).toEqual([
    { from: Date.UTC(2027, 2, 13, 23, 55), to: Date.UTC(2027, 2, 14, 0, 40) },
  ]);
});
