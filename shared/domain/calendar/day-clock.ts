// One day by the clocks: from the real minutes since its midnight to what clocks show then, and back. All that is known
// of summer time is Temporal's. Knows nothing of agendas.

import { Temporal } from 'temporal-polyfill';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from '../time.ts';
import { DAY_MINUTES, MINUTE, timeOfDay } from '../time.ts';
import { daysBetween, instantOf, wallTime } from './zones.ts';

export interface DayClock {
  /** What the clocks show after so many real minutes, in minutes of the day: 1500 is 01:00 the day after. */
  readonly shown: (elapsed: number) => number;
  /** Real minutes until the clocks show a time. A skipped one moves forward; of two the one nearest to `near` is meant. */
  readonly elapsed: (shown: number, near: number) => number;
}

/** The day of a meeting without a zone: 24 hours. */
const FLOATING: DayClock = { shown: (elapsed) => elapsed, elapsed: (shown) => shown };

export function dayClock(date: CalendarDate, zone: TimeZone | null): DayClock {
  return zone === null ? FLOATING : clockOf(date, zone);
}

/** The moment `elapsed` real minutes after a day's midnight. */
export function momentOf(date: CalendarDate, elapsed: number, zone: TimeZone): Instant {
  return (midnightOf(date, zone) + elapsed * MINUTE) as Instant;
}

// Asked for every row, and of every day with every change of the plan; Temporal takes its time over each.
const midnightOf = once((date, zone: TimeZone) => instantOf(date, 0, zone));
const clockOf = once(makeDayClock);

/** What the clocks of `other` show during a day of `zone`, in minutes of that same date; −60 is 23:00 the day before. */
export const clockElsewhere = once(makeClockElsewhere);

/** Looked up once for a date and its zones. */
function once<Z extends TimeZone[], T>(
  look: (date: CalendarDate, ...zones: Z) => T,
): (date: CalendarDate, ...zones: Z) => T {
  const known = new Map<string, T>();
  return (date, ...zones) => {
    const key = [date, ...zones].join(' ');
    const found = known.get(key) ?? look(date, ...zones);
    known.set(key, found);
    return found;
  };
}

function makeClockElsewhere(
  date: CalendarDate,
  zone: TimeZone,
  other: TimeZone,
): (elapsed: number) => number {
  const midnight = midnightOf(date, zone);
  const minutesAt = (at: Instant) => {
    const wall = wallTime(at, other);
    return daysBetween(date, wall.date) * DAY_MINUTES + wall.minutes;
  };
  const first = minutesAt(midnight);
  const steady = minutesUntilChange(midnight, other);
  return (elapsed) =>
    elapsed >= 0 && elapsed < steady ? first + elapsed : minutesAt((midnight + elapsed * MINUTE) as Instant);
}

/**
 * Real minutes of a day of `zone` at which the clocks of `other` show `shown`, in minutes of that same date. None where they
 * skip it; where it comes twice, the one nearest to `near` is first.
 */
export function elapsedAt(
  shown: number,
  near: number,
  date: CalendarDate,
  other: TimeZone,
  zone: TimeZone,
): readonly number[] {
  return momentsShowing(date, shown, other)
    .map((at) => Math.round((at - midnightOf(date, zone)) / MINUTE))
    .filter((elapsed) => clockElsewhere(date, zone, other)(elapsed) === shown)
    .reverse()
    .sort((a, b) => Math.abs(a - near) - Math.abs(b - near));
}

/** The same for a time of day on whichever date of `other` puts it within that day of `zone`. */
export function elapsedWithin(
  time: TimeOfDay,
  date: CalendarDate,
  other: TimeZone,
  zone: TimeZone,
): readonly number[] {
  const end = clockOf(date, zone).elapsed(DAY_MINUTES, 0);
  return [-2, -1, 0, 1, 2]
    .flatMap((days) => elapsedAt(time + days * DAY_MINUTES, 0, date, other, zone))
    .filter((elapsed) => elapsed >= 0 && elapsed < end);
}

export interface ClockChange {
  /** What the clocks show right before it. */
  readonly at: TimeOfDay;
  /** Minutes; positive is forward. */
  readonly by: number;
}

/** The first change of the clocks of `zone` after one moment and before another. */
export function clockChange(zone: TimeZone, after: Instant, before: Instant): ClockChange | null {
  const start = Temporal.Instant.fromEpochMilliseconds(after).toZonedDateTimeISO(zone);
  const next = start.getTimeZoneTransition('next');
  if (!next || next.epochMilliseconds >= before) return null;
  const by = Math.round((next.offsetNanoseconds - start.offsetNanoseconds) / 60e9);
  return { at: timeOfDay(next.hour * 60 + next.minute - by), by };
}

function makeDayClock(date: CalendarDate, zone: TimeZone): DayClock {
  const midnight = midnightOf(date, zone);
  const shown = clockElsewhere(date, zone, zone);
  const first = shown(0);
  // Within a day of a change a time may be skipped or come twice.
  const steady = minutesUntilChange(midnight, zone) - DAY_MINUTES;
  const elapsed = (wanted: number, near: number) => {
    if (wanted >= first && wanted - first < steady) return wanted - first;
    const moments = momentsShowing(date, wanted, zone).map((at) => Math.round((at - midnight) / MINUTE));
    return moments.reduce((best, each) => (Math.abs(each - near) <= Math.abs(best - near) ? each : best));
  };
  return { shown, elapsed };
}

/** One moment; two where clocks are put back over that time. */
export function momentsShowing(date: CalendarDate, minutes: number, zone: TimeZone): readonly Instant[] {
  const wall = Temporal.PlainDate.from(date).toPlainDateTime().add({ minutes });
  const [first, last] = (['earlier', 'later'] as const).map((disambiguation) =>
    wall.toZonedDateTime(zone, { disambiguation }),
  );
  const isTwice = first?.toPlainDateTime().equals(wall) && last !== undefined && !first.equals(last);
  const once = instantOf(date, minutes, zone);
  return isTwice ? [once, last.epochMilliseconds as Instant] : [once];
}

function minutesUntilChange(from: Instant, zone: TimeZone): number {
  const next = Temporal.Instant.fromEpochMilliseconds(from)
    .toZonedDateTimeISO(zone)
    .getTimeZoneTransition('next');
  return next ? (next.epochMilliseconds - from) / MINUTE : Number.POSITIVE_INFINITY;
}
