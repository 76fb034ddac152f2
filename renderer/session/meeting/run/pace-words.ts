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
import { t } from '../../../../shared/i18n/translate.ts';

/** "11:04" by the clocks of `zone`; with "+1" when that is the day after `date`. */
export function clockOf(instant: Instant, zone: TimeZone, date?: CalendarDate): string {
  const wall = wallTime(instant, zone);
  return formatClock(wall.minutes + (date ? DAY_MINUTES * daysBetween(date, wall.date) : 0));
}

/** The one time that is shown of what is to come: the planned one while that holds, else the likeliest. */
export function expectedAt({ likely }: Expected, planned: Instant | null): Instant {
  return planned !== null && isOnTime(likely - planned) ? planned : likely;
}

export interface PaceWord {
  readonly text: string;
  readonly tone: 'ok' | 'over';
}

/** "12 min late", "5 min early", "On time": an end time compared with the plan. */
export function endWord(late: Duration): PaceWord {
  if (isOnTime(late)) return { text: t('run.pace.onTime'), tone: 'ok' };
  const duration = minutesWord(late);
  return late > 0
    ? { text: t('run.pace.late', { duration }), tone: 'over' }
    : { text: t('run.pace.early', { duration }), tone: 'ok' };
}

/** "8 min", "1 h 15", without a sign. */
export function minutesWord(length: number): string {
  return formatDuration((Math.round(Math.abs(length) / MINUTE) * MINUTE) as Duration);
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
