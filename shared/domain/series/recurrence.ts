// When a meeting repeats. Rules work on calendar dates and agendas on wall-clock times, so daylight saving moves nothing.

import { Temporal } from 'temporal-polyfill';
import { type Message, message } from '../../i18n/message.ts';
import { isCalendarDate } from '../../text/rich-text-attrs.ts';
import { addDays, daysBetween } from '../calendar/zones.ts';
import type { CalendarDate } from '../time.ts';

export interface Recurrence {
  /** This meeting's date by the rule. It stays when just this meeting is moved, and it gives the weekday. */
  readonly anchor: CalendarDate;
  readonly kind: 'weekly' | 'monthly' | 'monthday';
  /**
   * Weekly: weeks between meetings. Monthly: which of the month's weekdays, 1 to 4 or LAST_WEEK. Monthday: the day of the
   * month, or its last where it is shorter.
   */
  readonly n: number;
  /** Weekly, on two or more days: their indexes in WEEKDAYS, ascending. */
  readonly days?: readonly number[];
}

export const LAST_WEEK = 5;
export const LAST_DAY = 31;
export const MAX_WEEKS = 52;
export const WEEKDAYS: readonly string[] = ['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'];
export const EVERY_DAY: readonly number[] = [0, 1, 2, 3, 4, 5, 6];
export const WORKING_DAYS: readonly number[] = [0, 1, 2, 3, 4];

const MOST = { weekly: MAX_WEEKS, monthly: LAST_WEEK, monthday: LAST_DAY } as const;
const STORED = /^([12][\d-]{9})\/(weekly|monthly|monthday)\/([1-9]\d?)(?:\/([A-Z,]+))?$/;

/** Reads the stored form, "2026-10-27/weekly/2" or "2026-10-27/weekly/1/TU,TH"; `null` for anything else. */
export function parseRecurrence(text: unknown): Recurrence | null {
  const [, anchor, kind, count, names] = (typeof text === 'string' && STORED.exec(text)) || [];
  const rule = { anchor, kind, n: Number(count) } as Recurrence;
  if (!isCalendarDate(anchor) || rule.n > MOST[rule.kind]) return null;
  if (!names) return kind !== 'monthday' || inMonth(rule, monthOf(rule.anchor)) === anchor ? rule : null;
  const days = EVERY_DAY.filter((day) => names.includes(WEEKDAYS[day] ?? ''));
  const read = weeklyOn(rule.anchor, days, rule.n);
  return formatRecurrence(read) === text ? read : null;
}

export function formatRecurrence({ anchor, kind, n, days }: Recurrence): string {
  return `${anchor}/${kind}/${n}${days ? `/${days.map((day) => WEEKDAYS[day])}` : ''}`;
}

/** Whether the rule has a day of the month, or several weekdays. */
export function isNewRule(rule: Recurrence | null): boolean {
  return rule?.kind === 'monthday' || rule?.days !== undefined;
}

export function weekdayOf(date: CalendarDate): number {
  return Temporal.PlainDate.from(date).dayOfWeek - 1;
}

/** On these days of every `n`th week, beginning with the first of them from `date` on. */
export function weeklyOn(date: CalendarDate, days: readonly number[], n = 1): Recurrence {
  const ahead = EVERY_DAY.find((by) => days.includes((weekdayOf(date) + by) % 7)) ?? 0;
  return { anchor: addDays(date, ahead), kind: 'weekly', n, ...(days.length > 1 && { days }) };
}

/** The rule at its first occurrence after both its anchor and all `dates`. */
export function advance(rule: Recurrence, ...dates: readonly CalendarDate[]): Recurrence {
  const after = [rule.anchor, ...dates].sort().at(-1) ?? rule.anchor;
  if (rule.kind === 'weekly') {
    const [period, weekday] = [7 * rule.n, weekdayOf(rule.anchor)];
    const position = (weekday + daysBetween(rule.anchor, after)) % period;
    const gaps = (rule.days ?? [weekday]).map((day) => (day - position + period) % period || period);
    return { ...rule, anchor: addDays(after, Math.min(...gaps)) };
  }
  const month = monthOf(after);
  const date = inMonth(rule, month);
  return { ...rule, anchor: date > after ? date : inMonth(rule, month.add({ months: 1 })) };
}

function monthOf(date: CalendarDate): Temporal.PlainDate {
  return Temporal.PlainDate.from(date).with({ day: 1 });
}

function inMonth({ anchor, kind, n }: Recurrence, first: Temporal.PlainDate): CalendarDate {
  if (kind === 'monthday')
    return first.with({ day: n }, { overflow: 'constrain' }).toString() as CalendarDate;
  const day = 1 + ((weekdayOf(anchor) - first.dayOfWeek + 8) % 7) + (n - 1) * 7;
  return first.with({ day: day > first.daysInMonth ? day - 7 : day }).toString() as CalendarDate;
}

/** The monthly rules that a date fits: a fourth Tuesday may also be the last. */
export function monthlyRules(anchor: CalendarDate): readonly Recurrence[] {
  const { day, daysInMonth } = Temporal.PlainDate.from(anchor);
  const weeks = new Set([Math.ceil(day / 7), ...(day + 7 > daysInMonth ? [LAST_WEEK] : [])]);
  return [...weeks].map((n) => ({ anchor, kind: 'monthly', n }));
}

/** The same by the day of the month: the 30th may also be the last. */
export function monthdayRules(anchor: CalendarDate): readonly Recurrence[] {
  const { day, daysInMonth } = Temporal.PlainDate.from(anchor);
  const days = new Set([day, ...(day === daysInMonth ? [LAST_DAY] : [])]);
  return [...days].map((n) => ({ anchor, kind: 'monthday', n }));
}

/** The rule of the same kind for a meeting on `date`. Several days of a week stay those days. */
export function movedRule(rule: Recurrence, date: CalendarDate): Recurrence {
  if (rule.kind === 'weekly') return weeklyOn(date, rule.days ?? [weekdayOf(date)], rule.n);
  const fitting = rule.kind === 'monthly' ? monthlyRules(date) : monthdayRules(date);
  return fitting.find(({ n }) => n === rule.n) ?? fitting[0] ?? rule;
}

export function weekdayName(day: number, locale: string): string {
  // That year began on a Monday.
  return new Date(Date.UTC(2024, 0, 1 + day)).toLocaleDateString(locale, {
    weekday: 'long',
    timeZone: 'UTC',
  });
}

export function describeRecurrence(
  { anchor, kind, n, days = [weekdayOf(anchor)] }: Recurrence,
  locale: string,
): Message {
  if (kind === 'monthday') return message('plan.repeat.monthday', { n });
  if (n === 1 && days.join() === EVERY_DAY.join()) return message('plan.repeat.daily');
  if (n === 1 && days.join() === WORKING_DAYS.join()) return message('plan.repeat.weekdays');
  const weekday = new Intl.ListFormat(locale).format(days.map((day) => weekdayName(day, locale)));
  return message(kind === 'weekly' ? 'plan.repeat.weekly' : 'plan.repeat.monthly', { n, weekday });
}
