import { useMemo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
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

let last: { readonly args: Parameters<typeof projectDay>; readonly projection: DayProjection } | undefined;

/** Every coming item's section asks for the same projection. */
function projectOnce(...args: Parameters<typeof projectDay>): DayProjection {
  if (!last || !shallow(last.args, args)) last = { args, projection: projectDay(...args) };
  return last.projection;
}

/** Where a day is heading; empty for a day on which nothing is live. */
export function useProjection(
  { state, live, plans, zone }: Pick<RunFacts, 'state' | 'live' | 'plans' | 'zone'>,
  day: Day,
): DayProjection {
  const at = useProjectionTime();
  const plan = plans.get(day.id);
  return useMemo(
    () => (live?.day.id === day.id && plan ? projectOnce(live.day, plan, state, zone, at) : NO_PROJECTION),
    [day.id, live, plan, state, zone, at],
  );
}
