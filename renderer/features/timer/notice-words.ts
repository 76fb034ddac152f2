// What is said when a phase begins and when somebody's turn is near. Pure.

import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import type { Clock } from '../../../shared/domain/run/run-clock.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Told } from '../../session/meeting/run/calls.ts';
import { clockOf } from '../../session/meeting/run/pace-words.ts';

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

/** Reminds a presenter of their item, in their own time zone. */
export function callWords(title: string, { start, isPutOff }: Told, now: Instant, ownZone: TimeZone): string {
  const time = clockOf(start, ownZone);
  if (isPutOff) return t('timer.reminder.later', { title, time });
  const minutes = Math.round((start - now) / MINUTE);
  return minutes < 1
    ? t('timer.reminder.now', { title })
    : t('timer.reminder.soon', { title, minutes, time });
}
