import { useMemo } from 'react';
import { itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { type Clock, clockAt } from '../../../../shared/domain/run/run-clock.ts';
import type { Duration } from '../../../../shared/domain/time.ts';
import type { RunFacts } from './use-run-facts.ts';
import { useTick } from './use-tick.ts';

export interface LiveClock extends Clock {
  /** How long the pause lasts already. */
  readonly paused: Duration;
}

/** The clock of the live item, or of the one that is to be started. Renders once a second. */
export function useClock({
  state,
  live,
  limit,
  next,
}: Pick<RunFacts, 'state' | 'live' | 'limit' | 'next'>): LiveClock {
  // An item that was deleted or cancelled while live has no length any more.
  const item = (state.item === null ? next : live)?.item;
  const planned = state.item === null && item ? (itemEstimate(item)?.low ?? null) : limit;
  const kind = item?.kind ?? 'topic';
  const shown = useTick((now) => {
    const clock = clockAt(state, planned, kind, now);
    const paused =
      state.pausedAt === null ? 0 : Math.max(0, Math.floor((now - state.pausedAt) / 1000) * 1000);
    return JSON.stringify({ ...clock, paused });
  });
  return useMemo(() => JSON.parse(shown) as LiveClock, [shown]);
}
