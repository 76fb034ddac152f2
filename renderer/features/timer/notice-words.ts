// What is said when a phase begins and when somebody's turn is near. Pure.

import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import type { Clock } from '../../../shared/domain/run/run-clock.ts';
import { type Instant, MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Told } from '../../session/meeting/run/calls.ts';

/** `null` for phases that nobody has to hear of. */
export function phaseNotice({ phase, remaining }: Clock, kind: AgendaItem['kind']): string | null {
  switch (phase) {
    case 'wrap-up':
      return t('timer.wrapUpLeft', { count: Math.ceil((remaining ?? 0) / MINUTE) });
    case 'last-minute':
      return t('timer.lastMinute');
    case 'over':
      return kind === 'break' ? t('timer.breakOver') : t('timer.timeUp');
    default:
      return null;
  }
}

/** Reminds a presenter of their item. */
export function callWords(title: string, { start, isPutOff }: Told, now: Instant, times: TimeFormat): string {
  const time = times.time(start);
  if (isPutOff) return t('timer.reminder.later', { title, time });
  const minutes = Math.round((start - now) / MINUTE);
  return minutes < 1
    ? t('timer.reminder.now', { title })
    : t('timer.reminder.soon', { title, minutes, time });
}
