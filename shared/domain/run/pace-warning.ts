// Decides when to warn the chair about a running day's schedule. One warning at most, and none while nothing has to be done. The
// time is passed in.

import { momentOf } from '../calendar/day-clock.ts';
import type { ItemId } from '../ids.ts';
import { type DayPlan, hasPlannedLength } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE } from '../time.ts';
import { shiftOf } from './announced-plan.ts';
import { heldOn, latestSitting, minuteOf } from './held-times.ts';
import type { DayProjection } from './project-day.ts';
import type { RunningDay } from './replan.ts';
import { sittingFrom } from './sittings.ts';

export type PaceWarning =
  /** It began `minutes` later than planned, or earlier: the planned times say nothing until they are moved or kept. */
  | { readonly kind: 'off-plan'; readonly minutes: number }
  /** At least one of the two is set. */
  | { readonly kind: 'late'; readonly behind: Duration | null; readonly missed: FixedStart | null };

/** A fixed start that will not be met, or was not. */
export interface FixedStart {
  readonly item: ItemId;
  readonly at: Instant;
  readonly hasPassed: boolean;
}

/** A start this many minutes off is another time, not a delay. */
const OFF_PLAN = 30;
/** A fixed start that the plan itself overruns is left to Plan until it is this near. */
const NEAR = 15 * MINUTE;

export function paceWarning(
  running: RunningDay,
  { behind, intended, dayOver, items }: DayProjection,
): PaceWarning | null {
  const { day, plan, run, now } = running;
  if (!hasPlannedLength(day) || dayOver === null) return null;
  const minutes = shiftOf(day, run) === null ? startOffset(running) : 0;
  if (Math.abs(minutes) >= OFF_PLAN) return { kind: 'off-plan', minutes };

  const tolerance = toleranceOf(plan);
  const [missed = null] = [...items].flatMap(([item, { pin, kept, short, start }]): FixedStart[] =>
    pin !== null && (kept ? short * MINUTE : start.at - pin) >= tolerance
      ? [{ item, at: pin, hasPassed: !kept }]
      : [],
  );
  // Time that was added on purpose asks for nothing, and a delay that free time absorbs costs nothing.
  if (behind !== null && behind - intended >= tolerance && (missed || dayOver >= tolerance))
    return { kind: 'late', behind, missed };
  return missed && missed.at - now <= NEAR ? { kind: 'late', behind: null, missed } : null;
}

/** A tenth of the day, from two to five minutes: what nobody notices in a workshop matters in a stand-up. */
function toleranceOf({ from, to }: DayPlan): number {
  return Math.min(5, Math.max(2, ((to ?? 0) - (from ?? 0)) / 10)) * MINUTE;
}

/** The expected and the planned end of a day that is heading past its plan; `null` for any other day. */
export function lateEnd(
  { day, plan, run, zone }: Omit<RunningDay, 'now'>,
  { end }: DayProjection,
): { readonly expected: Instant; readonly planned: Instant } | null {
  if (!end || plan.to === null) return null;
  const planned = momentOf(heldOn(day, run, zone), plan.to, zone);
  return end.at - planned >= toleranceOf(plan) ? { expected: end.at, planned } : null;
}

/** Minutes by which a day that kept its times could still be moved; `null` for any other day. */
export function keptOffset(running: Omit<RunningDay, 'now'>): number | null {
  const minutes = shiftOf(running.day, running.run) === 0 ? startOffset(running) : 0;
  return Math.abs(minutes) >= OFF_PLAN ? minutes : null;
}

/**
 * Minutes from the planned to the real start of the item that the sitting began with. A day that began on time with a later item,
 * as when its first was skipped, is not early.
 */
function startOffset({ day, plan, run, zone }: Omit<RunningDay, 'now'>): number {
  const [first] = latestSitting(day, run)?.stays ?? [];
  const from = (first && plan.slots.get(first.item)?.from) ?? null;
  if (!first || from === null) return 0;
  const since = (planned: number): number =>
    Math.round((minuteOf(sittingFrom(first)) - momentOf(heldOn(day, run, zone), planned, zone)) / MINUTE);
  return since(from) < 0 && Math.abs(since(plan.from ?? from)) < OFF_PLAN ? 0 : since(from);
}
