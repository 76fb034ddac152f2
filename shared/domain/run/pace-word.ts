// How far a day is from its plan, in words, and from when on that is worth a word. Pure.

import { formatDuration } from '../plan/estimate.ts';
import { type Duration, MINUTE } from '../time.ts';

/** Within this much something is on time. */
const TOLERANCE = MINUTE;

export interface PaceWord {
  readonly text: string;
  readonly tone: 'ok' | 'over' | 'neutral';
}

export function isOnTime(late: number): boolean {
  return Math.abs(late) <= TOLERANCE;
}

/** "8 min behind", "1 h 15 behind", "3 min ahead", "On time". */
export function paceWord(behind: Duration | null): PaceWord {
  return againstPlan(behind, 'behind', 'ahead');
}

/** "12 min late", "5 min early", "On time": an end against its plan. What is over is a length. */
export function endWord(late: Duration | null): PaceWord {
  return againstPlan(late, 'late', 'early');
}

function againstPlan(late: Duration | null, more: string, less: string): PaceWord {
  if (late === null) return { text: 'Not planned', tone: 'neutral' };
  if (isOnTime(late)) return { text: 'On time', tone: 'ok' };
  const length = formatDuration((Math.round(Math.abs(late) / MINUTE) * MINUTE) as Duration);
  return late > 0 ? { text: `${length} ${more}`, tone: 'over' } : { text: `${length} ${less}`, tone: 'ok' };
}
