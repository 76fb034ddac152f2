import type { CalendarDate, Instant } from '../domain/time.ts';
import { isCalendarDate } from '../text/rich-text-attrs.ts';

export function text(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

export function textOrNull(value: unknown): string | null {
  return typeof value === 'string' ? value : null;
}

export function oneOf<T extends string>(value: unknown, options: readonly [T, ...T[]]): T {
  return options.find((option) => option === value) ?? options[0];
}

export function whole(value: unknown): number | null {
  return Number.isSafeInteger(value) && Number(value) >= 0 ? Number(value) : null;
}

/** The last millisecond of the year 9999: what comes later has no date that anybody could read. */
const LAST_INSTANT = 253_402_300_799_999;

export function instant(value: unknown): Instant | null {
  const at = whole(value);
  return at !== null && at <= LAST_INSTANT ? (at as Instant) : null;
}

export function calendarDate(value: unknown): CalendarDate | null {
  return isCalendarDate(value) ? (value as CalendarDate) : null;
}
