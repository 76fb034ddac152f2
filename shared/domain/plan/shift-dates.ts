// The days of a meeting moved to other dates.

import { Temporal } from 'temporal-polyfill';
import { addDays, daysBetween } from '../calendar/zones.ts';
import type { CalendarDate } from '../time.ts';

/**
 * The days of a meeting (in their order) moved so that the first is `first`. Days that all lie from Monday to Friday stay
 * as many working days apart, so that none of them comes to lie on a weekend; others keep their distance.
 */
export function shiftDays(dates: readonly CalendarDate[], first: CalendarDate): readonly CalendarDate[] {
  const [from] = dates;
  if (from === undefined) return [];
  if ([first, ...dates].every(isWorkingDay)) {
    const start = workingDay(first);
    return dates.map((date) => dateOfWorkingDay(start + workingDay(date) - workingDay(from)));
  }
  return dates.map((date) => addDays(first, daysBetween(from, date)));
}

/** `count` days from `first` on, as far apart as those of `dates`; further ones follow one another, working days if those are. */
export function spreadDays(
  dates: readonly CalendarDate[],
  first: CalendarDate,
  count: number,
): readonly CalendarDate[] {
  const days = [...shiftDays(dates.length === 0 ? [first] : dates.slice(0, count), first)];
  const next = days.every(isWorkingDay) ? workingDayFrom : (date: CalendarDate) => date;
  while (days.length < count) days.push(next(addDays(days.at(-1) ?? first, 1)));
  return days;
}

export function isWorkingDay(date: CalendarDate): boolean {
  return Temporal.PlainDate.from(date).dayOfWeek <= 5;
}

/** The date itself, or the Monday after a weekend. */
export function workingDayFrom(date: CalendarDate): CalendarDate {
  const day = Temporal.PlainDate.from(date).dayOfWeek;
  return day <= 5 ? date : addDays(date, 8 - day);
}

const MONDAY = '1970-01-05' as CalendarDate;

/** Working days count without gaps, five a week. */
function workingDay(date: CalendarDate): number {
  const day = Temporal.PlainDate.from(date).dayOfWeek - 1;
  return ((daysBetween(MONDAY, date) - day) / 7) * 5 + day;
}

function dateOfWorkingDay(count: number): CalendarDate {
  const week = Math.floor(count / 5);
  return addDays(MONDAY, week * 7 + (count - week * 5));
}
