// When the days of a meeting really took place. Sittings are assigned to days as a whole, so deleting, cancelling or moving
// an item afterwards does not change when a day began or ended.

import { daysBetween, wallTime } from '../calendar/zones.ts';
import type { DayId, ItemId } from '../ids.ts';
import type { Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { planDay } from '../plan/plan-times.ts';
import {
  type CalendarDate,
  DAY_MINUTES,
  type Duration,
  type Instant,
  MINUTE,
  type TimeZone,
} from '../time.ts';
import { ownStays } from './carried-over.ts';
import { runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';
import { realSittings, type Sitting, splitStays } from './sittings.ts';

export interface HeldTimes {
  /** The planned date if the day met then, else that of its first sitting. */
  readonly date: CalendarDate;
  /** First start and last end on that date, without seconds: they are read beside planned times. */
  readonly start: Instant;
  /** `null` while that sitting goes on. */
  readonly end: Instant | null;
  /** On whichever date. */
  readonly sittings: readonly Sitting[];
  /** Pauses and time between items, up to the last item that is over. The time between sittings is none. */
  readonly paused: Duration;
  /** What items took that have been deleted or cancelled since. */
  readonly removed: Duration;
}

type Run = Pick<RunState, 'stays'>;

/** Minutes before its time from which on a day is started. */
const EARLY = 60;
/** When a day begins that has no planned times, in minutes of the day. */
const MORNING = 8 * 60;

/**
 * The date of a sitting of `day` that starts at `start`. After midnight that is the evening before, until it is time for the
 * day to begin once more; right before midnight, a day that begins at midnight: in UTC that is a morning in Japan.
 */
export function sittingDate(day: Day, start: Instant, zone: TimeZone): CalendarDate {
  const { date, minutes: clock } = wallTime(start, zone);
  if (date === day.date) return date;
  const late = daysBetween(day.date, date);
  const isEarly = late === -1 && clock >= DAY_MINUTES - EARLY;
  const isNight = late === 1 && clock < (planDay(day, zone).start ?? MORNING) - EARLY;
  return isEarly || isNight ? day.date : date;
}

/** The date that a day's planned times are read on while it runs: that of its latest sitting. */
export function heldOn(day: Day, run: Run, zone: TimeZone): CalendarDate {
  const latest = latestSitting(day, run);
  return latest ? sittingDate(day, latest.start, zone) : day.date;
}

export function latestSitting(day: Day, run: Run): Sitting | undefined {
  return sittingsOf(day, run).at(-1);
}

/** The sittings of the items that the day has now, without the time that they had on an earlier day. */
export function sittingsOf(day: Day, run: Run): readonly Sitting[] {
  return splitStays(ownStays(day, run));
}

/** The later day whose date it is at `at`, if `day` was held before that. What `day` left is then taken up on that one. */
export function laterDayAt(
  days: readonly Day[],
  day: Day,
  run: Run,
  zone: TimeZone,
  at: Instant,
): Day | undefined {
  const date = sittingDate(day, at, zone);
  if (date <= day.date) return undefined;
  const wasHeld = sittingsOf(day, run).some(({ start }) => {
    const held = sittingDate(day, start, zone);
    return held >= day.date && held < date;
  });
  return wasHeld
    ? days.slice(days.indexOf(day) + 1).find((each) => sittingDate(each, at, zone) === each.date)
    : undefined;
}

/** All sittings in order, each with its day: that of an item in it, preferably the one planned for its date. */
export function sittingsByDay(
  days: readonly Day[],
  { stays }: Run,
  zone: TimeZone,
): readonly (Sitting & { readonly day: Day })[] {
  const dayOf = new Map<ItemId, Day>(
    days.flatMap((day) => agendaItems([day]).map(({ id }) => [id, day] as const)),
  );
  const isDue = (day: Day, at: Instant) => sittingDate(day, at, zone) === day.date;
  const sittings = splitStays(stays, (before, stay) => {
    const [from, to] = [dayOf.get(before.item), dayOf.get(stay.item)];
    return (
      from !== undefined &&
      to !== undefined &&
      from !== to &&
      isDue(to, stay.start) &&
      !isDue(to, before.start)
    );
  });
  return sittings.flatMap((sitting) => {
    const own = sitting.stays.flatMap(({ item }) => dayOf.get(item) ?? []);
    const due = own.find((day) => isDue(day, sitting.start));
    // A day may begin with an item that is resumed from the day before.
    const later =
      !due && own[0] && sitting.end === null
        ? laterDayAt(days, own[0], { stays }, zone, sitting.start)
        : undefined;
    // All its items may have been deleted.
    const day =
      due ??
      later ??
      own[0] ??
      days.findLast((each) => sittingDate(each, sitting.start, zone) >= each.date) ??
      days[0];
    return day ? { ...sitting, day } : [];
  });
}

/** Of the days that have had time. */
export function heldTimes(days: readonly Day[], run: Run, zone: TimeZone): ReadonlyMap<DayId, HeldTimes> {
  const onAgenda = new Set(runOrder(days).flatMap(({ item, round }) => [item.id, round]));
  const held = new Map<DayId, HeldTimes>();
  const byDay = sittingsByDay(days, run, zone);
  for (const day of days) {
    const all = byDay.filter((sitting) => sitting.day === day);
    const sittings = realSittings(all);
    const dates = sittings.map(({ start }) => sittingDate(day, start, zone));
    const date = dates.includes(day.date) ? day.date : dates[0];
    const onDate = sittings.filter((_, index) => dates[index] === date);
    const [first, last] = [onDate[0], onDate.at(-1)];
    if (!date || !first || !last) continue;
    let [paused, removed] = [0, 0];
    for (const { start: opened, stays } of all) {
      for (const [index, { item, start, end, paused: pauses }] of stays.entries()) {
        paused += start - (stays[index - 1]?.end ?? opened) + (end === null ? 0 : pauses);
        if (end !== null && !onAgenda.has(item)) removed += end - start - pauses;
      }
    }
    held.set(day.id, {
      ...{ date, sittings, start: minuteOf(first.start), end: last.end && minuteOf(last.end) },
      ...{ paused: paused as Duration, removed: removed as Duration },
    });
  }
  return held;
}

export function minuteOf(at: Instant): Instant {
  return (Math.floor(at / MINUTE) * MINUTE) as Instant;
}
