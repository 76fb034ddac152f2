import { useMemo } from 'react';
import { itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { type Clock, clockAt } from '../../../../shared/domain/run/run-clock.ts';
import type { Duration, Instant } from '../../../../shared/domain/time.ts';
import type { RunFacts } from './use-run-facts.ts';
import { useTick } from './use-tick.ts';

export interface LiveClock extends Clock {
  /** How long the pause lasts already. */
  readonly paused: Duration;
}

type ClockFacts = Pick<RunFacts, 'state' | 'live' | 'limit' | 'next'>;

/** The clock of the live item, or of the one that is to be started. */
export function liveClockAt({ state, live, limit, next }: ClockFacts, now: Instant): LiveClock {
  // An item that was deleted or cancelled while live has no length any more.
  const item = (state.item === null ? next : live)?.item;
  const planned = state.item === null && item ? (itemEstimate(item)?.low ?? null) : limit;
  const paused = state.pausedAt === null ? 0 : Math.max(0, Math.floor((now - state.pausedAt) / 1000) * 1000);
  return { ...clockAt(state, planned, item?.kind ?? 'topic', now), paused: paused as Duration };
}

/** That clock as it is now. Renders once a second. */
export function useClock(facts: ClockFacts): LiveClock {
  const shown = useTick((now) => JSON.stringify(liveClockAt(facts, now)));
  return useMemo(() => JSON.parse(shown) as LiveClock, [shown]);
}
