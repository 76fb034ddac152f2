import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  clockChange,
  clockElsewhere,
  dayClock,
  elapsedAt,
  momentOf,
} from '../../../../shared/domain/calendar/day-clock.ts';
import type { CalendarDate, TimeZone } from '../../../../shared/domain/time.ts';
import { anyMeetingDate, anyMeetingZone, clocksAt } from '../clock-changes.ts';

const BERLIN = 'Europe/Berlin' as TimeZone;
const PHOENIX = 'America/Phoenix' as TimeZone;
const SPRING = '2026-03-29' as CalendarDate;
const AUTUMN = '2026-10-25' as CalendarDate;

const anyElapsed = fc.integer({ min: 0, max: 3 * 1440 });

describe('a day by the clocks', () => {
  test('after two and a half hours of the night in which summer time begins it is 03:30', () => {
    const { shown, elapsed } = dayClock(SPRING, BERLIN);
    expect([119, 120, 150].map(shown)).toEqual([119, 180, 210]);
    expect(elapsed(210, 0)).toBe(150);
    // 02:30 is skipped that night.
    expect(elapsed(150, 0)).toBe(150);
  });

  test('a time that comes twice is the one that is nearer', () => {
    const { shown, elapsed } = dayClock(AUTUMN, BERLIN);
    expect([150, 210].map(shown)).toEqual([150, 150]);
    expect([elapsed(150, 0), elapsed(150, 200)]).toEqual([150, 210]);
  });

  test('a day whose midnight is skipped begins at 01:00', () => {
    expect(dayClock('2026-04-24' as CalendarDate, 'Africa/Cairo' as TimeZone).shown(0)).toBe(60);
  });

  test('shows what Temporal says, in every zone and beyond midnight, and finds the way back', () => {
    fc.assert(
      fc.property(
        anyMeetingDate,
        anyMeetingZone,
        anyMeetingZone,
        anyElapsed,
        (date, zone, other, elapsed) => {
          const clock = dayClock(date, zone);
          const at = momentOf(date, elapsed, zone);
          expect(clock.shown(elapsed)).toBe(clocksAt(at, date, zone));
          expect(clockElsewhere(date, zone, other)(elapsed)).toBe(clocksAt(at, date, other));
          expect(clock.elapsed(clock.shown(elapsed), elapsed)).toBe(elapsed);
        },
      ),
    );
  });
});

test('a start typed by my clocks is the same moment by those of the meeting, on either side of a change', () => {
  const at = (shown: number) => elapsedAt(shown, 0, SPRING, BERLIN, PHOENIX);
  expect([at(540), at(540 - 1440)]).toEqual([[0], [60 - 1440]]);
});

test('a change of the clocks is known by the time it comes at and by how much', () => {
  const around = (date: CalendarDate, zone: TimeZone) =>
    clockChange(zone, momentOf(date, 0, zone), momentOf(date, 600, zone));
  expect(around(SPRING, BERLIN)).toEqual({ at: 120, by: 60 });
  expect(around(AUTUMN, BERLIN)).toEqual({ at: 180, by: -60 });
  expect(around('2026-04-05' as CalendarDate, 'Australia/Lord_Howe' as TimeZone)).toEqual({
    at: 120,
    by: -30,
  });
  expect(around(SPRING, PHOENIX)).toBeNull();
  expect(clockChange(BERLIN, momentOf(SPRING, 0, BERLIN), momentOf(SPRING, 120, BERLIN))).toBeNull();
});
