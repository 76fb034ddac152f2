// What the clock of the live item shows: phase, elapsed, remaining. Derived from the run's state and a moment.

import type { ItemKind } from '../meeting.ts';
import { type Duration, type Instant, MINUTE, minutes } from '../time.ts';
import { elapsedAt, type RunState } from './run-state.ts';

export type ClockPhase =
  | 'before'
  | 'on-time'
  | 'wrap-up'
  | 'last-minute'
  | 'over'
  | 'paused'
  | 'break'
  | 'untimed';

export interface Clock {
  readonly phase: ClockPhase;
  /** Whole seconds, so that elapsed and remaining always add up to the length on screen. */
  readonly elapsed: Duration;
  /** Negative when over; `null` without a planned length. */
  readonly remaining: Duration | null;
  /** Planned length with the minutes added or taken; `null` without one. */
  readonly length: Duration | null;
}

/** Time before the end at which the wrap-up begins: the last 5 min or the last sixth, the smaller. */
export function wrapUpAt(length: Duration): Duration {
  return Math.min(5 * MINUTE, length / 6) as Duration;
}

/** What the clock of the live item shows; `planned` is its planned length without the minutes added on the way. */
export function clockAt(state: RunState, planned: Duration | null, kind: ItemKind, now: Instant): Clock {
  const elapsed = (Math.floor(elapsedAt(state, now) / 1000) * 1000) as Duration;
  const length = lengthOf(state, planned);
  const remaining = length === null ? null : ((length - elapsed) as Duration);
  return { phase: phaseOf(state, kind, length, remaining), elapsed, remaining, length };
}

/** A moment from which the seconds that the clock shows are whole: those of the live item, or of its pause. */
export function secondsFrom(state: RunState): Instant {
  const { item, startedAt, pausedAt, pausedFor } = state;
  if (pausedAt !== null) return pausedAt;
  const earlier = (item !== null && state.done.get(item)?.spent) || 0;
  return ((startedAt ?? 0) + pausedFor - earlier) as Instant;
}

/** A moment that has certainly come, by the clock that pressed; `null` while nothing is live. */
export function latestPress({ startedAt, pausedAt, pausedFor }: RunState): Instant | null {
  return startedAt === null ? null : (pausedAt ?? ((startedAt + pausedFor) as Instant));
}

function lengthOf(state: RunState, planned: Duration | null): Duration | null {
  if (planned === null || planned <= 0) return null;
  const extended = state.item === null ? 0 : (state.extended.get(state.item) ?? 0);
  return Math.max(0, planned + minutes(extended)) as Duration;
}

function phaseOf(
  state: RunState,
  kind: ItemKind,
  length: Duration | null,
  remaining: Duration | null,
): ClockPhase {
  if (state.item === null) return 'before';
  if (state.phase === 'paused') return 'paused';
  if (length === null || remaining === null) return kind === 'break' ? 'break' : 'untimed';
  if (remaining <= 0) return 'over';
  if (kind === 'break') return 'break';
  if (remaining <= MINUTE) return 'last-minute';
  return remaining <= wrapUpAt(length) ? 'wrap-up' : 'on-time';
}

/** `m:ss`, above an hour `h:mm:ss`. Without a sign: what is over is said by the caller. */
export function formatTimer(duration: Duration): string {
  const seconds = Math.floor(Math.abs(duration) / 1000);
  const two = (part: number) => String(part).padStart(2, '0');
  const hours = Math.floor(seconds / 3600);
  const rest = Math.floor((seconds % 3600) / 60);
  return hours > 0 ? `${hours}:${two(rest)}:${two(seconds % 60)}` : `${rest}:${two(seconds % 60)}`;
}
