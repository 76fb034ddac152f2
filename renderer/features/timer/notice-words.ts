// What is said when a phase begins and when somebody's turn is near. Pure.

import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import type { Clock } from '../../../shared/domain/run/run-clock.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import type { Told } from '../../session/run/calls.ts';
import { clockOf } from '../../session/run/pace-words.ts';

/** `null` for phases that nobody has to hear of. */
export function phaseNotice({ phase, remaining }: Clock, kind: AgendaItem['kind']): string | null {
  switch (phase) {
    case 'wrap-up':
      return `Wrap up, ${Math.ceil((remaining ?? 0) / MINUTE)} min left`;
    case 'last-minute':
      return 'Last minute';
    case 'over':
      return kind === 'break' ? 'The break is over' : 'Time is up';
    default:
      return null;
  }
}

/** "Your item starts in about 5 min, at 19:38", by the clocks of the one who is called; `item` is the first two words. */
export function callWords(item: string, { start, isPutOff }: Told, now: Instant, ownZone: TimeZone): string {
  const time = clockOf(start, ownZone);
  if (isPutOff) return `${item} starts later, at about ${time}`;
  const minutes = Math.round((start - now) / MINUTE);
  return minutes < 1 ? `${item} is next, in a moment` : `${item} starts in about ${minutes} min, at ${time}`;
}
