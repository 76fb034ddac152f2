// The run of a meeting for whatever shows it, in whichever window: what is live, what comes next, how the days were
// planned. All of it is derived from the meeting; knows neither presses nor what is on screen.

import { useMemo } from 'react';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { announcedPlan } from '../../../../shared/domain/run/announced-plan.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import { placeOf, type RunItem, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun, type RunState } from '../../../../shared/domain/run/run-state.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';

export interface RunFacts {
  readonly state: RunState;
  readonly days: Meeting['days'];
  /** As they were announced: without what re-planning did to them. */
  readonly plans: ReadonlyMap<string, DayPlan>;
  /** `null` also when what is live was cancelled or removed. */
  readonly live: RunItem | null;
  /** What *Next* (or *Start*) would make live: of the live day, or of the one that is due. */
  readonly next: RunItem | null;
  /** Zone that planned times are read in: the meeting's, or where it has none this computer's. */
  readonly zone: TimeZone;
  readonly floating: boolean;
  /** For showing times; `zone` is only for calculating. */
  readonly times: TimeFormat;
}

export function useRunFacts(
  days: Meeting['days'],
  events: Meeting['run'],
  times: TimeFormat,
  now: () => Instant,
): RunFacts {
  const state = useMemo(() => deriveRun(events), [events]);
  const order = useMemo(() => runOrder(days), [days]);
  const clocks = times.meetingZone ?? times.ownZone;
  const plans = useMemo(
    () => new Map(days.map((day) => [day.id, announcedPlan(day, state, clocks)])),
    [days, state, clocks],
  );
  const live = useMemo(() => placeOf(order, state.item), [order, state.item]);
  const today = wallTime(now(), clocks).date;
  const next = useMemo(() => nextItem(order, state, today), [order, state, today]);
  return useMemo(
    () => ({ state, days, plans, live, next, zone: clocks, floating: times.meetingZone === null, times }),
    [state, days, plans, live, next, clocks, times],
  );
}
