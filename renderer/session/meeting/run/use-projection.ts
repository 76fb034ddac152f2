import { useMemo } from 'react';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { type DayProjection, NO_PROJECTION, projectDay } from '../../../../shared/domain/run/project-day.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { RunFacts } from './use-run-facts.ts';
import { useTick } from './use-tick.ts';

/** Projections are read to the minute: looking again this often is enough. */
const LOOK_EVERY = 15_000;

/** The present, as often as a projection is worth making anew. */
export function useProjectionTime(): Instant {
  return useTick((now) => Math.floor(now / LOOK_EVERY) * LOOK_EVERY) as Instant;
}

/** Where a day is heading; empty for a day on which nothing is live. */
export function useProjection(
  { state, live, plans, zone }: Pick<RunFacts, 'state' | 'live' | 'plans' | 'zone'>,
  day: Day,
): DayProjection {
  const at = useProjectionTime();
  const plan = plans.get(day.id);
  return useMemo(
    () => (live?.day.id === day.id && plan ? projectDay(live.day, plan, state, zone, at) : NO_PROJECTION),
    [day.id, live, plan, state, zone, at],
  );
}
