// Calendar dates and clock times in the user's regional formats. It knows no zones: views show moments and the days of a
// meeting through time-format.ts. Stored text and data exports use the fixed formats of zones.ts and plan-times.ts.

import { formatClock as format24Hours, parseClock } from '../plan/plan-times.ts';
import { type CalendarDate, DAY_MINUTES, type TimeOfDay, timeOfDay } from '../time.ts';
import { currentRegion, displayLanguage, type Region } from './region.ts';
import { addDays, formatDate as formatDateIn, formatDateRange as formatRangeIn } from './zones.ts';

/** The locale for `Intl` dates. Of the interface languages, only English can put a month's name before the day. */
export function dateLocale(): string {
  if (displayLanguage() !== 'en') return displayLanguage();
  return currentRegion().dateOrder === 'month-first' ? 'en-US' : 'en-GB';
}

export function formatDate(date: CalendarDate, style: Parameters<typeof formatDateIn>[1]): string {
  return formatDateIn(date, style, dateLocale());
}

export function formatDateRange(first: CalendarDate, last: CalendarDate): string {
  return formatRangeIn(first, last, dateLocale());
}

/** "Tue 10". */
export function formatDayOfMonth(date: CalendarDate): string {
  return `${formatDate(date, 'day')} ${Number(date.slice(8))}`;
}

/** "Tue 10 Mar", with the year unless it is the current one. */
export function formatNearDate(date: CalendarDate, today: CalendarDate): string {
  return formatDate(date, date.slice(0, 4) === today.slice(0, 4) ? 'short' : 'shortWithYear');
}

/** `medium` is "10 Mar 2026", `dayOfMonth` "Tue 10", and `near` leaves out the year of that date. */
export type DateStyle =
  | Parameters<typeof formatDateIn>[1]
  | 'medium'
  | 'dayOfMonth'
  | { readonly near: CalendarDate };

export function formatDateAs(date: CalendarDate, style: DateStyle): string {
  if (typeof style === 'object') return formatNearDate(date, style.near);
  if (style === 'medium') return formatDateRange(date, date);
  return style === 'dayOfMonth' ? formatDayOfMonth(date) : formatDate(date, style);
}

/** "13:30" or "1:30pm", with "+1" on the following day. */
export function formatClock(minutes: number): string {
  return formatClockAs(minutes, currentRegion().clock);
}

export function formatClockAs(minutes: number, clock: Region['clock']): string {
  const text = format24Hours(minutes);
  if (clock === '24') return text;
  const hour = Number(text.slice(0, 2));
  return `${hour % 12 || 12}${text.slice(2, 5)}${hour < 12 ? 'am' : 'pm'}${text.slice(5)}`;
}

/** "09:00–09:10" or "9:00–9:10am": a suffix that both ends share is written once. */
export function formatClockRange(start: number, end: number): string {
  const share = (span: number): boolean => Math.floor(start / span) === Math.floor(end / span);
  const from = formatClock(share(DAY_MINUTES) ? timeOfDay(start) : start);
  return `${share(DAY_MINUTES / 2) ? from.replace(/[ap]m$/, '') : from}–${formatClock(end)}`;
}

/** A range, or one time for what has no length. */
export function formatSlot(start: number, end: number | null): string {
  return end === null || end === start ? formatClock(start) : formatClockRange(start, end);
}

/** A time as the user types it. With a 12-hour clock, a bare 1:00 to 6:59 is in the afternoon. */
export function parseTypedClock(text: string): TimeOfDay | null {
  const isAfternoon = currentRegion().clock === '12' && /^[1-6](?:[:.]\d\d)?$/.test(text.trim());
  return parseClock(isAfternoon ? `${text.trim()}pm` : text);
}

const WEEKDAY_NUMBERS = { sunday: 0, monday: 1, saturday: 6 } as const;

export function startOfWeek(date: CalendarDate): CalendarDate {
  return addDays(
    date,
    -((new Date(date).getUTCDay() - WEEKDAY_NUMBERS[currentRegion().firstWeekday] + 7) % 7),
  );
}
