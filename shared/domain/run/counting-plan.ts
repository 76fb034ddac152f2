// The press that first times a day stores its plan. This file decides which press that is, and which stored plan counts.

import type { ItemId } from '../ids.ts';
import type { Day, Meeting } from '../meeting.ts';
import type { StoredPlan } from '../plan/plan-schema.ts';
import { withoutAddedItems, withoutStartNow } from '../plan/stated-plan.ts';
import { storePlan } from '../plan/stored-plan.ts';
import { isStartedNow, wasLeftOver } from '../plan/unplanned.ts';
import { type Instant, MINUTE, type TimeZone } from '../time.ts';
import { ownStays } from './carried-over.ts';
import { sittingDate } from './held-times.ts';
import { deriveRun, type RunState, type Stay } from './run-state.ts';
import { dayOfTurn, runningDay } from './running-day.ts';
import { LONG_GAP, splitStays } from './sittings.ts';

type Timed = Pick<Meeting, 'meta' | 'days' | 'run'>;

/** The plan to store with a press that makes `item` live. `null` unless that press is the real start of a planned day. */
export function planAtStart(meeting: Timed, item: ItemId, now: Instant, zone: TimeZone): StoredPlan | null {
  const run = deriveRun(meeting.run);
  const goesOn = run.item !== null;
  const day = dayOfTurn(meeting.days, run, zone, { item, now, goesOn });
  if (!day || isStartedNow(day) || (goesOn && day === runningDay(meeting.days, run, zone))) return null;
  if (!isRealStart(day, run.stays, countingPlan(day, run, zone), now, zone)) return null;
  // Nobody announced for this day what an earlier one left over.
  return storePlan(withoutAddedItems(day, wasLeftOver(meeting.run)), zone);
}

/** The plan that replaces a wrong one: all of the present agenda. */
export function presentPlan(day: Day, meeting: Pick<Timed, 'meta' | 'run'>, zone: TimeZone): StoredPlan {
  return storePlan(withoutStartNow(day, meeting), zone);
}

/** `null` for a day that was never timed, began with Start now, or was started by a release up to 0.10.0. */
export function countingPlan(
  day: Day,
  run: Pick<RunState, 'plans' | 'stays'>,
  zone: TimeZone | null,
): StoredPlan | null {
  return run.plans.reduce<StoredPlan | null>((current, { plan, at, staysBefore, isChosen }) => {
    if (plan.day !== day.id) return current;
    // A colleague who was offline may start a day that has been held already.
    const counts =
      !current || isChosen || isRealStart(day, run.stays.slice(0, staysBefore), current, at, zone ?? UTC);
    return counts ? plan : current;
  }, null);
}

const UTC = 'UTC' as TimeZone;

/**
 * Whether the day had at most rehearsals before `at`. A rehearsal is a sitting of its own that lasted under a minute, or was on
 * an earlier date than a start that is not late.
 */
export function isRealStart(
  day: Day,
  before: readonly Stay[],
  plan: StoredPlan | null,
  at: Instant,
  zone: TimeZone,
): boolean {
  const own = new Set(ownStays(day, { stays: before }));
  const planned = new Set(
    plan?.items.flatMap((each) => [each, ...(each.slots ?? [])].map(({ item }) => item)),
  );
  const date = sittingDate(day, at, zone);
  return splitStays(before.filter((stay) => own.has(stay) || planned.has(stay.item))).every(
    ({ start, end }) =>
      end !== null &&
      at - end > LONG_GAP &&
      (end - start < MINUTE || (sittingDate(day, start, zone) < date && date <= day.date)),
  );
}
