// When a meeting repeats. Rules work on calendar dates and agendas on wall-clock times, so daylight saving moves nothing.

import { Temporal } from 'temporal-polyfill';
import { type Message, message } from '../../i18n/message.ts';
import { isCalendarDate } from '../../text/rich-text-attrs.ts';
import { addDays, daysBetween } from '../calendar/zones.ts';
import type { CalendarDate } from '../time.ts';

export interface Recurrence {
  /** This meeting's date by the rule. It stays when just this meeting is moved, and it gives the weekday. */
  readonly anchor: CalendarDate;
  readonly kind: 'weekly' | 'monthly';
  /** Weekly: weeks between meetings. Monthly: which of the month's weekdays, 1 to 4 or LAST_WEEK. */
  readonly n: number;
}

export const LAST_WEEK = 5;
export const MAX_WEEKS = 52;

/** Reads the stored form, "2026-10-27/weekly/2"; `null` for anything else. */
export function parseRecurrence(text: unknown): Recurrence | null {
  const [, anchor, kind, count] =
    (typeof text === 'string' && /^([12][\d-]{9})\/(weekly|monthly)\/([1-9]\d?)$/.exec(text)) || [];
  const n = Number(count);
  if (!isCalendarDate(anchor) || n > (kind === 'weekly' ? MAX_WEEKS : LAST_WEEK)) return null;
  return { anchor: anchor as CalendarDate, kind: kind as Recurrence['kind'], n };
}

export function formatRecurrence({ anchor, kind, n }: Recurrence): string {
  return `${anchor}/${kind}/${n}`;
}

/** The rule at its first occurrence after both its anchor and all `dates`. */
export function advance(rule: Recurrence, ...dates: readonly CalendarDate[]): Recurrence {
  const after = [rule.anchor, ...dates].sort().at(-1) ?? rule.anchor;
  if (rule.kind === 'weekly') {
    const period = 7 * rule.n;
    return { ...rule, anchor: addDays(after, period - (daysBetween(rule.anchor, after) % period)) };
  }
  const month = Temporal.PlainDate.from(after).with({ day: 1 });
  const date = inMonth(rule, month);
  return { ...rule, anchor: date > after ? date : inMonth(rule, month.add({ months: 1 })) };
}

function inMonth({ anchor, n }: Recurrence, first: Temporal.PlainDate): CalendarDate {
  const day = 1 + ((Temporal.PlainDate.from(anchor).dayOfWeek - first.dayOfWeek + 7) % 7) + (n - 1) * 7;
  return first.with({ day: day > first.daysInMonth ? day - 7 : day }).toString() as CalendarDate;
}

/** The monthly rules that a date fits: a fourth Tuesday may also be the last. */
export function monthlyRules(anchor: CalendarDate): readonly Recurrence[] {
  const { day, daysInMonth } = Temporal.PlainDate.from(anchor);
  const weeks = new Set([Math.ceil(day / 7), ...(day + 7 > daysInMonth ? [LAST_WEEK] : [])]);
  return [...weeks].map((n) => ({ anchor, kind: 'monthly', n }));
}

export function describeRecurrence({ anchor, kind, n }: Recurrence, locale: string): Message {
  const weekday = new Date(anchor).toLocaleDateString(locale, { weekday: 'long', timeZone: 'UTC' });
  return message(kind === 'weekly' ? 'plan.repeat.weekly' : 'plan.repeat.monthly', { n, weekday });
}
