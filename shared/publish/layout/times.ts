// Dates and times in words.

import { clockElsewhere, momentOf } from '../../domain/calendar/day-clock.ts';
import { formatClockAs } from '../../domain/calendar/display.ts';
import { formatDate, formatDateRange, wallTime, zoneCity, zoneLabel } from '../../domain/calendar/zones.ts';
import type { AgendaItem, Day } from '../../domain/meeting.ts';
import { itemSpans } from '../../domain/run/item-spans.ts';
import { deriveRun, type RunState } from '../../domain/run/run-state.ts';
import { reportedSittings, type Span } from '../../domain/run/sittings.ts';
import { type CalendarDate, DAY_MINUTES, type Instant, MINUTE, type TimeZone } from '../../domain/time.ts';
import { hasMinutes } from '../publish-options.ts';
import { predates } from '../revisions.ts';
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

/** The date on which a day took place, or is to. */
export function dateOf(day: Day, { days }: Context): CalendarDate {
  return days.get(day.id)?.date ?? day.date;
}

/** Whether the copy prints no date for this day. */
export function isUndated({ id }: Day, { days }: Pick<Context, 'days'>): boolean {
  return days.get(id)?.undated === true;
}

/**
 * The status, and when the copy was made. In a copy without a date of its own, that would pass for the meeting's.
 * A confidential copy keeps it, because an import tells the status by it.
 */
export function stampedStatus(context: Context, hours?: Context['hours']): string {
  const { record, status, options, zone, locale, isConfidential } = context;
  const isBare = !isConfidential && record.days.some((day) => isUndated(day, context));
  return isBare ? status : `${status}, ${stampWords(options.now, zone, locale, hours)}`;
}

export function meetingDates(context: Context): string {
  const { record, locale } = context;
  const dates = record.days.flatMap((day) => (isUndated(day, context) ? [] : dateOf(day, context))).sort();
  const [first, last] = [dates[0], dates.at(-1)];
  if (first === undefined || last === undefined) return '';
  return first === last
    ? formatDate(first, 'long', locale)
    : formatDateRange(first, last, locale, context.months);
}

/** "Day 2, Wednesday 11 March"; the date alone in a one-day meeting. */
export function dayName(day: Day, context: Context, style: 'weekday' | 'short'): string {
  const { days, t, locale } = context;
  const date = isUndated(day, context) ? '' : formatDate(dateOf(day, context), style, locale);
  return days.size === 1 ? date : words(', ', t('day', days.get(day.id)?.number ?? 0), date);
}

function weekdayDate(date: CalendarDate, { months, locale }: Context): string {
  return formatDate(date, months === 'long' ? 'weekday' : 'short', locale);
}

/** "11:04", or "Wed 11 Mar 11:04" in a meeting that sat on several dates. */
export function momentWords(at: Instant, zone: TimeZone, context: Context): string {
  const date = context.sittings.length > 1 ? weekdayDate(wallTime(at, zone).date, context) : '';
  return words(' ', date, context.clock(at));
}

/** `time`, after its date where that is not the day's, with the year where that differs too. */
function dated(time: string, date: CalendarDate, day: Day, context: Context): string {
  const own = dateOf(day, context);
  if (time === '' || date === own) return time;
  const hasYear = date.slice(0, 4) !== own.slice(0, 4);
  return `${hasYear ? formatDate(date, 'long', context.locale) : weekdayDate(date, context)} ${time}`;
}

/** "11:04", or "Wed 11 Mar 09:10" in a day that took place on another date. */
export function clockIn(day: Day, at: Instant | null, context: Context): string {
  const { zone, clock } = context;
  return at === null || zone === null ? '' : dated(clock(at), wallTime(at, zone).date, day, context);
}

/** An end on a later date needs no date within this time: "23:45–00:20" is one night. */
const ONE_NIGHT = 12 * 60 * MINUTE;

/** "11:04–11:36", or "from 11:04" while the timer runs. */
function sittingHours({ start, end }: Span, zone: TimeZone, context: Context): string {
  const { clock, t } = context;
  if (end === null) return t('from', clock(start));
  const { date } = wallTime(end, zone);
  return end - start < ONE_NIGHT || date === wallTime(start, zone).date
    ? timeRange(clock(start), clock(end))
    : `${clock(start)}–${weekdayDate(date, context)} ${clock(end)}`;
}

/** "11:04–11:36 (planned 11:00–11:30)", or with several sittings "10:00–10:20, Wed 11 Mar 09:10–09:20 (planned …)". */
function actualAndPlanned(sittings: readonly Span[], planned: string, day: Day, context: Context): string {
  const { options, zone, t } = context;
  if (!options.actualTimes || zone === null || sittings.length === 0) {
    // In minutes, a bare time would read as what happened.
    const isMarked = planned !== '' && hasMinutes(options.what);
    return isMarked ? t('planned', planned) : planned;
  }
  const actual = sittings
    .map((sitting) =>
      dated(sittingHours(sitting, zone, context), wallTime(sitting.start, zone).date, day, context),
    )
    .join(', ');
  const announced = dated(planned, day.date, day, context);
  // Starting without an agenda stores the actual start as the planned one.
  const isOnlyStart = announced === clockIn(day, sittings[0]?.start ?? null, context);
  return actual === announced || isOnlyStart
    ? actual
    : words(' ', actual, inBrackets(announced && t('planned', announced)));
}

/** A round ran while its slots did. Among actual times, a plan is marked as one. */
export function itemTimes(entry: AgendaItem, planned: string, day: Day, context: Context): string {
  const { id, slots } = entry;
  const stays = context.run.stays.filter(({ item }) => item === id || slots.some((slot) => slot.id === item));
  const isHeld = context.options.actualTimes && context.held.get(day.id)?.sittings.length;
  if (stays.length === 0 && isHeld) return planned && context.t('planned', planned);
  const spans = predates('resumedSpans', context)
    ? reportedSittings(stays)
    : itemSpans(entry, runOfSpans(context));
  return actualAndPlanned(spans, planned, day, context);
}

/** Revision 7 left the wait for a skipped item out of the next one's spans, but out of nothing else. */
function runOfSpans(context: Context): RunState {
  const isSpansOnly = predates('skippedItems', context) && !predates('waitApart', context);
  return isSpansOnly ? deriveRun(context.record.run) : context.run;
}

export function dayTimes(day: Day, context: Context): string {
  const plan = context.days.get(day.id)?.plan;
  const sittings = context.held.get(day.id)?.sittings ?? [];
  return actualAndPlanned(sittings, formatSpan(plan?.start, plan?.end, context.hours), day, context);
}

/** The hours with their zone and, before the meeting, the reader's own hours where they differ. */
export function meetingTimes(context: Context): string {
  const { record, options, t } = context;
  const [first] = record.days;
  const zone = record.meta.timeZone;
  const times = common(record.days.map((day) => dayTimes(day, context)));
  if (zone === null || first === undefined) return times && `${times} (${t('noZone')})`;
  const planned = momentOf(first.date, context.days.get(first.id)?.plan.from ?? DAY_MINUTES / 2, zone);
  const at = context.held.get(first.id)?.start ?? planned;
  const last = record.days.at(-1) ?? first;
  const { from, to } = context.days.get(last.id)?.plan ?? {};
  const end =
    context.held.get(last.id)?.sittings.at(-1)?.end ??
    momentOf(last.date, to ?? from ?? DAY_MINUTES / 2, zone);
  // Letters and an offset are true only until the clocks change.
  const label = zoneLabel(zone, at) === zoneLabel(zone, end) ? zoneLabel(zone, at) : zoneCity(zone);
  if (times === '') return t('timesIn', label);
  const own = options.ownZone;
  if (own === undefined || record.run.length > 0 || own === zone || zoneLabel(own, at) === label)
    return `${times} ${label}`;
  // Where summer time begins between two days, no one line is true of both.
  const there = common(record.days.map((day) => ownSpan(day, zone, own, context)));
  return words(', ', `${times} ${label}`, there && t('inCity', there, zoneCity(own)));
}

function common([first = '', ...others]: readonly string[]): string {
  return others.every((text) => text === first) ? first : '';
}

function ownSpan(day: Day, zone: TimeZone, own: TimeZone, { days, t, hours }: Context): string {
  const { from = null, to } = days.get(day.id)?.plan ?? {};
  if (from === null) return '';
  const shown = clockElsewhere(day.date, zone, own);
  const shift = Math.floor(shown(from) / DAY_MINUTES);
  const [start, end] = [from, to ?? from].map((each) => shown(each) - shift * DAY_MINUTES);
  return words(
    ' ',
    formatSpan(start, end, hours),
    shift === 0 ? '' : t(shift > 0 ? 'dayAfter' : 'dayBefore'),
  );
}
