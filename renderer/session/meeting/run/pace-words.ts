// Times of day as the run says them, also for people in two zones. Pure.

import { formatClock } from '../../../../shared/domain/calendar/display.ts';
import { daysBetween, instantOf, wallTime, zoneLetters } from '../../../../shared/domain/calendar/zones.ts';
import { formatDuration } from '../../../../shared/domain/plan/estimate.ts';
import { isOnTime } from '../../../../shared/domain/run/on-time.ts';
import type { Expected } from '../../../../shared/domain/run/project-day.ts';
import {
  type CalendarDate,
  DAY_MINUTES,
  type Duration,
  type Instant,
  MINUTE,
  type TimeZone,
} from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';

/** "11:04" by the clocks of `zone`; with "+1" when that is the day after `date`. */
export function clockOf(instant: Instant, zone: TimeZone, date?: CalendarDate): string {
  const wall = wallTime(instant, zone);
  return formatClock(wall.minutes + (date ? DAY_MINUTES * daysBetween(date, wall.date) : 0));
}

/**
 * "11:38–11:43", or one time; `null` where it is as planned, by the same measure as "On time". A range around the planned
 * time would not say whether it is late, which stands beside it in minutes: then the likeliest time does.
 */
export function expectedWord(
  { low, likely, high }: Expected,
  planned: Instant | null,
  zone: TimeZone,
  date: CalendarDate,
): string | null {
  if (planned !== null && isOnTime(likely - planned)) return null;
  const isAround = planned !== null && low <= planned && planned <= high;
  const times = (isAround ? [likely] : [low, high]).map((at) => clockOf(nearestMinute(at), zone, date));
  return [...new Set(times)].join('–');
}

/** For what is yet to come: minutes late are rounded as well, and both are to add up. */
export function nearestMinute(at: Instant): Instant {
  return (Math.round(at / MINUTE) * MINUTE) as Instant;
}

export interface PaceWord {
  readonly text: string;
  readonly tone: 'ok' | 'over' | 'neutral';
}

/** "8 min behind", "3 min ahead", "On time". */
export function paceWord(behind: Duration | null): PaceWord {
  return againstPlan(behind, 'run.pace.behind', 'run.pace.ahead');
}

/** "12 min late", "5 min early", "On time": an end time compared with the plan. */
export function endWord(late: Duration | null): PaceWord {
  return againstPlan(late, 'run.pace.late', 'run.pace.early');
}

function againstPlan(late: Duration | null, more: MessageKey, less: MessageKey): PaceWord {
  if (late === null) return { text: t('run.pace.notPlanned'), tone: 'neutral' };
  if (isOnTime(late)) return { text: t('run.pace.onTime'), tone: 'ok' };
  const duration = formatDuration((Math.round(Math.abs(late) / MINUTE) * MINUTE) as Duration);
  return { text: t(late > 0 ? more : less, { duration }), tone: late > 0 ? 'over' : 'ok' };
}

export interface PlannedTimes {
  readonly start: number | null;
  readonly end: number | null;
}

/** "11:00–11:30 MST, 19:00 your time"; a meeting without a zone has only its own times. */
export function plannedWord(
  slot: PlannedTimes,
  date: CalendarDate,
  zone: TimeZone | null,
  own: TimeZone,
): string | null {
  if (slot.start === null) return null;
  const ends = slot.end !== null && slot.end > slot.start ? `–${formatClock(slot.end)}` : '';
  const here = `${formatClock(slot.start)}${ends}`;
  if (zone === null) return here;
  const at = instantOf(date, slot.start, zone);
  const letters = zoneLetters(zone, at);
  const named = letters ? `${here} ${letters}` : here;
  const mine = clockOf(at, own, date);
  return mine === formatClock(slot.start) ? named : t('timer.yourTime', { time: named, local: mine });
}
