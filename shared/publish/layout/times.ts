// Dates and times in words.

import { clockElsewhere, momentOf } from '../../domain/calendar/day-clock.ts';
import { formatClockAs } from '../../domain/calendar/display.ts';
import { formatDate, formatDateRange, wallTime, zoneCity, zoneLabel } from '../../domain/calendar/zones.ts';
import type { Day } from '../../domain/meeting.ts';
import { heldTimes } from '../../domain/run/held-times.ts';
import { DAY_MINUTES, type Instant, type TimeZone } from '../../domain/time.ts';
import { inBrackets, words } from './blocks.ts';
import type { Context } from './context.ts';

/** A start alone where there is no length. */
export function formatSpan(
  start: number | null = null,
  end: number | null = null,
  hours: Context['hours'] = '24',
): string {
  return start === null ? '' : timeRange(formatClockAs(start, hours), formatClockAs(end ?? start, hours));
}

/** "09:00–09:10" or "9:00–9:10am": a suffix that both ends share is written once. */
function timeRange(from: string, to: string): string {
  if (to === '' || to === from) return from;
  return `${from.replace(/[ap]m$/, (suffix) => (to.endsWith(suffix) ? '' : suffix))}–${to}`;
}

/** Without a zone, the date alone: in UTC it may be off by one, but the hour would simply be wrong. */
export function stampWords(
  now: Instant,
  zone: TimeZone | null,
  locale?: string,
  hours: Context['hours'] = '24',
): string {
  const { date, minutes } = wallTime(now, zone ?? ('UTC' as TimeZone));
  return words(' ', formatDate(date, 'long', locale), zone === null ? '' : formatClockAs(minutes, hours));
}

export function meetingDates({ record, locale }: Context): string {
  const dates = record.days.map((day) => day.date).sort();
  const [first, last] = [dates[0], dates.at(-1)];
  if (first === undefined || last === undefined) return '';
  return first === last ? formatDate(first, 'long', locale) : formatDateRange(first, last, locale);
}

/** "Day 2, Wednesday 11 March"; the date alone in a one-day meeting. */
export function dayName(day: Day, { days, t, locale }: Context, style: 'weekday' | 'short'): string {
  const date = formatDate(day.date, style, locale);
  return days.size === 1 ? date : `${t('day', days.get(day.id)?.number ?? 0)}, ${date}`;
}

/** "11:04–11:36 (planned 11:00–11:30)". */
export function actualAndPlanned(
  held: { readonly start: Instant; readonly end: Instant | null } | null | undefined,
  planned: string,
  { clock, options, t }: Context,
): string {
  const actual = held && options.actualTimes ? timeRange(clock(held.start), clock(held.end)) : '';
  if (actual === '' || actual === planned) return planned;
  return words(' ', actual, inBrackets(planned && t('planned', planned)));
}

export function dayTimes(day: Day, context: Context): string {
  const { run, zone, days } = context;
  const plan = days.get(day.id)?.plan;
  // A one-day meeting lasted from its first press to its last, whichever items this copy shows.
  const [first, last] = [run.stays[0], run.stays.at(-1)];
  const held =
    days.size === 1 && !context.hasAllItems
      ? first && last && { start: first.start, end: last.end }
      : zone && heldTimes(day, run, zone);
  return actualAndPlanned(held, formatSpan(plan?.start, plan?.end, context.hours), context);
}

/** The hours with their zone and, before the meeting, the reader's own hours where they differ. */
export function meetingTimes(context: Context): string {
  const { record, options, t } = context;
  const [first] = record.days;
  const zone = record.meta.timeZone;
  const times = common(record.days.map((day) => dayTimes(day, context)));
  if (zone === null || first === undefined) return times && `${times} (${t('noZone')})`;
  const at = momentOf(first.date, context.days.get(first.id)?.plan.from ?? DAY_MINUTES / 2, zone);
  const label = zoneLabel(zone, at);
  if (times === '') return t('timesIn', label);
  const own = options.ownZone;
  if (own === undefined || record.run.length > 0 || zoneLabel(own, at) === label) return `${times} ${label}`;
  // Where summer time begins between two days, no one line is true of both.
  const there = common(record.days.map((day) => ownSpan(day, zone, own, context)));
  return words(', ', `${times} ${label}`, there && t('inCity', there, zoneCity(own)));
}

function common([first = '', ...others]: readonly string[]): string {
  return others.every((text) => text === first) ? first : '';
}

function ownSpan(day: Day, zone: TimeZone, own: TimeZone, { days, t, hours }: Context): string {
  const { from = null, to = null } = days.get(day.id)?.plan ?? {};
  if (from === null || to === null) return '';
  const shown = clockElsewhere(day.date, zone, own);
  const shift = Math.floor(shown(from) / DAY_MINUTES);
  const [start, end] = [from, to].map((each) => shown(each) - shift * DAY_MINUTES);
  return words(
    ' ',
    formatSpan(start, end, hours),
    shift === 0 ? '' : t(shift > 0 ? 'dayAfter' : 'dayBefore'),
  );
}
