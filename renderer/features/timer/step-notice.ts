// How somebody learns of what a colleague did to the timer.

import type { User } from '../../../shared/domain/people/known-people.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { isOwnEntry, type TimerEntry } from '../../session/meeting/run/timer-history.ts';

/** Yesterday's chair may only be reading today. */
const WORKED_WITHIN = 12 * 60 * MINUTE;
/** The presses whose effect screen readers hear from `announceRun`. */
const ANNOUNCED: readonly string[] = ['start', 'next', 'back', 'pause', 'resume', 'end'];

export interface StepNotice {
  /** A toast with Undo is shown. */
  readonly isShown: boolean;
  /** Screen readers are told. */
  readonly isSpoken: boolean;
}

/** Picking the chair or the note taker is in the timer's log, but moves nothing. */
function worksTimer(entry: TimerEntry): boolean {
  return !('presses' in entry) || entry.presses.some(({ type }) => type !== 'hand-over');
}

/**
 * Only somebody who has the controls (`runs`) and has used them gets a toast. Everybody else sees the new state.
 * `log` has all steps and take-overs, also those that were undone.
 */
export function stepNotice(
  entry: TimerEntry,
  log: readonly TimerEntry[],
  me: User,
  runs: boolean,
): StepNotice {
  if (isOwnEntry(entry, me)) return { isShown: false, isSpoken: false };
  const hasWorked = log.some(
    (each) => isOwnEntry(each, me) && worksTimer(each) && entry.at - each.at < WORKED_WITHIN,
  );
  return {
    isShown: runs && hasWorked && worksTimer(entry),
    isSpoken: !('presses' in entry) || (runs && !entry.presses.every(({ type }) => ANNOUNCED.includes(type))),
  };
}
