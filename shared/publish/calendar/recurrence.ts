import { Temporal } from 'temporal-polyfill';
import { LAST_WEEK, parseRecurrence } from '../../domain/series/recurrence.ts';
import type { Copy } from '../redact.ts';

const WEEKDAYS = ['MO', 'TU', 'WE', 'TH', 'FR', 'SA', 'SU'];

/**
 * The RRULE of a repeating meeting. There is none for a meeting that was moved off its rule, whose date would shift the whole
 * series, nor for a monthly one of several days: "the day after the second Tuesday" is no weekday rule.
 */
export function recurrenceRule({ record, options, days }: Copy): string | null {
  const rule = parseRecurrence(record.meta.repeat);
  if (rule === null || options.recurring === false || record.days[0]?.date !== rule.anchor) return null;
  if (rule.kind === 'weekly') return `FREQ=WEEKLY;INTERVAL=${rule.n}`;
  const weekday = WEEKDAYS[Temporal.PlainDate.from(rule.anchor).dayOfWeek - 1];
  return days.size > 1 ? null : `FREQ=MONTHLY;BYDAY=${rule.n === LAST_WEEK ? -1 : rule.n}${weekday}`;
}
