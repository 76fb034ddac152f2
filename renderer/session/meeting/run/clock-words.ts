// The clock in words: what stands over the numerals, in the chip, and what is said aloud. Pure.

import { type Clock, formatTimer } from '../../../../shared/domain/run/run-clock.ts';
import type { Duration } from '../../../../shared/domain/time.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';

export type ClockTone = 'neutral' | 'accent' | 'ok' | 'warn' | 'over';
/** What the numerals count; over always counts what is over. */
export type Counting = 'remaining' | 'elapsed';

const TONES: Readonly<Record<Clock['phase'], ClockTone>> = {
  before: 'neutral',
  'on-time': 'accent',
  'wrap-up': 'warn',
  'last-minute': 'warn',
  over: 'over',
  paused: 'neutral',
  break: 'ok',
  untimed: 'accent',
};

export function clockTone(clock: Clock): ClockTone {
  return TONES[clock.phase];
}

/** "4:36"; "+2:10" when over. Before the start the whole length. */
export function numerals(clock: Clock, counting: Counting): string {
  const { remaining, elapsed, length } = clock;
  if (clock.phase === 'before') return formatTimer(length ?? (0 as Duration));
  if (remaining === null || (counting === 'elapsed' && remaining > 0)) return formatTimer(elapsed);
  return remaining > 0 ? formatTimer(remaining) : `+${formatTimer(remaining)}`;
}

/** What the numerals are; '' where the chip says it. */
export function countingWord(clock: Clock, counting: Counting): string {
  if (clock.phase === 'before') return t('run.planned');
  if (clock.remaining === null) return t('timer.elapsed');
  if (clock.remaining <= 0) return clock.phase === 'over' ? '' : t('timer.over');
  return counting === 'elapsed' ? t('timer.elapsed') : t('timer.remaining');
}

/** The phase in a chip; `null` where the word over the numerals says all. `until` is the planned end of a break. */
export function phaseWord(clock: Clock, paused: Duration, until: string | null): string | null {
  switch (clock.phase) {
    case 'wrap-up':
      return t('timer.wrapUp');
    case 'last-minute':
      return t('timer.lastMinute');
    case 'over':
      return t('timer.overTime');
    case 'paused':
      return t('timer.paused', { time: formatTimer(paused) });
    case 'break':
      return until === null ? t('common.kind.break') : t('timer.breakUntil', { time: until });
    default:
      return null;
  }
}

/** The timer's name for those who hear it: whole minutes, so that it does not change every second. */
export function timerName(clock: Clock): string {
  const { phase, remaining, elapsed, length } = clock;
  if (phase === 'before') return t('timer.notStarted');
  if (remaining === null || length === null)
    return t('timer.spoken.elapsed', { count: Math.floor(elapsed / MINUTE) });

  if (remaining <= 0)
    return t('timer.spoken.overBy', { count: Math.floor(Math.abs(remaining) / MINUTE), phase });
  return t('timer.spoken.leftOf', { count: minutesUp(remaining), total: Math.round(length / MINUTE), phase });
}

/** What is said when a phase begins; '' for those that are not said. */
export function spokenPhase(clock: Clock): string {
  const left = minutesUp(clock.remaining);
  switch (clock.phase) {
    case 'wrap-up':
      return t('timer.spoken.left', { count: left });
    case 'last-minute':
      return t('timer.spoken.left', { count: 1 });
    case 'over':
      return t('timer.spoken.over');
    default:
      return '';
  }
}

function minutesUp(remaining: Duration | null): number {
  return Math.ceil((remaining ?? 0) / MINUTE);
}
