import { afterEach, expect, test } from 'vitest';
import {
  formatClock,
  formatClockRange,
  formatNearDate,
  parseTypedClock,
  startOfWeek,
} from '../../../../shared/domain/calendar/display.ts';
import { regionOf, setRegion } from '../../../../shared/domain/calendar/region.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';

const THURSDAY = '2026-12-17' as CalendarDate;

afterEach(() => setRegion('en-GB'));

test.each([
  ['en-US', '12 month-first sunday Letter'],
  ['en-GB', '24 day-first monday A4'],
  ['de', '24 day-first monday A4'],
  ['ja-JP', '24 month-first sunday A4'],
  ['ar-EG', '12 day-first saturday A4'],
  ['C', '24 day-first monday A4'],
])('%s implies %s', (locale, formats) => {
  expect(Object.values(regionOf(locale)).join(' ')).toBe(formats);
});

test('the screen follows the locale, and a setting overrides it', () => {
  setRegion('en-US');
  expect([0, 720, 810, 1500].map(formatClock)).toEqual(['12:00am', '12:00pm', '1:30pm', '1:00am +1']);
  expect([formatClockRange(540, 550), formatClockRange(690, 750)]).toEqual([
    '9:00–9:10am',
    '11:30am–12:30pm',
  ]);
  expect(formatNearDate(THURSDAY, THURSDAY)).toBe('Thu, Dec 17');
  expect(formatNearDate('2027-03-04' as CalendarDate, THURSDAY)).toBe('Thu, Mar 4, 2027');
  expect(startOfWeek(THURSDAY)).toBe('2026-12-13');
  setRegion('en-US', { clock: '24', dateOrder: 'day-first', firstWeekday: 'monday' });
  expect([formatClock(810), formatNearDate(THURSDAY, THURSDAY), startOfWeek(THURSDAY)]).toEqual([
    '13:30',
    'Thu 17 Dec',
    '2026-12-14',
  ]);
});

test('every 12-hour time reads back as it is shown', () => {
  setRegion('en-US');
  for (let minutes = 0; minutes < 1440; minutes += 1)
    expect(parseTypedClock(formatClock(minutes))).toBe(minutes);
  expect(['2:30', '02:30', '9'].map(parseTypedClock)).toEqual([870, 150, 540]);
});
