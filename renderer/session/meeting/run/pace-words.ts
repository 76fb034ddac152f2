// How a run compares with its plan, in words. Pure.

import { formatDuration } from '../../../../shared/domain/plan/estimate.ts';
import { isOnTime } from '../../../../shared/domain/run/on-time.ts';
import { type Duration, MINUTE } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';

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
