// The run of a meeting for whatever shows it, in whichever window: what is live, what comes next, how the days were
// planned. All of it is derived from the meeting; knows neither presses nor what is on screen.

import { useMemo } from 'react';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { liveLength } from '../../../../shared/domain/run/fixed-starts.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import { promisedPlan } from '../../../../shared/domain/run/promised-plan.ts';
import { placeOf, type RunItem, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun, type RunState } from '../../../../shared/domain/run/run-state.ts';
import { daysAsRun } from '../../../../shared/domain/run/running-day.ts';
import type { Duration, Instant, TimeZone } from '../../../../shared/domain/time.ts';

export interface RunFacts {
  readonly state: RunState;
  readonly days: Meeting['days'];
  /** Each day's plan as it was when the day began, and as Move agenda to now shifted it. Added items are not in it. */
  readonly plans: ReadonlyMap<string, DayPlan>;
  /** In the day that is running, whichever it was planned for. `null` also when it was cancelled or removed. */
  readonly live: RunItem | null;
  /** What the live item's timer counts down from, without added minutes; `null` if it has no time limit. */
  readonly limit: Duration | null;
  /** What *Next* (or *Start*) would make live: of the live day, or of the one that is due. */
  readonly next: RunItem | null;
  /** `next` is the item in which this person is already taking minutes, rather than the first. */
  readonly startsMidway?: boolean;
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
  const clocks = times.meetingZone ?? times.ownZone;
  const asRun = useMemo(() => daysAsRun(days, state, clocks), [days, state, clocks]);
  const order = useMemo(() => runOrder(asRun), [asRun]);
  const plans = useMemo(
    () => new Map(days.map((day) => [day.id, promisedPlan(day, state, events, clocks)])),
    [days, state, events, clocks],
  );
  const live = useMemo(() => placeOf(order, state.item), [order, state.item]);
  const limit = useMemo(() => live && liveLength(days, state, clocks), [live, days, state, clocks]);
  const today = wallTime(now(), clocks).date;
  const next = useMemo(() => nextItem(order, state, today), [order, state, today]);
  return useMemo(
    () => ({
      state,
      days,
      plans,
      live,
      limit,
      next,
      zone: clocks,
      floating: times.meetingZone === null,
      times,
    }),
    [state, days, plans, live, limit, next, clocks, times],
  );
}
