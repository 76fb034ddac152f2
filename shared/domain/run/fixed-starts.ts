// The fixed starts that are still ahead of a running day. The timer, the agenda and the warning all read them here, so
// that they tell one schedule. A start is fixed, or *pinned*, if the agenda gives its time.
//
// A break lasts until the fixed start that follows it. A break that has a fixed start itself, and begins early, lasts until its planned end.

import { momentOf } from '../calendar/day-clock.ts';
import type { Day } from '../meeting.ts';
import { findItem } from '../plan/find-item.ts';
import { type DayPlan, itemEstimate, planDay } from '../plan/plan-times.ts';
import { type Duration, type Instant, minutes, type TimeZone } from '../time.ts';
import { shifted } from './announced-plan.ts';
import { heldOn } from './held-times.ts';
import { skippedTurns, type Turn, turnsToCome } from './next-item.ts';
import { isDayEnd, placeOf, type RunItem, runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';
import { daysAsRun } from './running-day.ts';

export interface FixedTurn extends Turn {
  /** The item's fixed start as announced, even if that time has passed. */
  readonly announced: Instant | null;
  /** The fixed start, moved by the minutes added to the preceding break. */
  readonly pin: Instant | null;
}

export interface TurnsAhead {
  readonly turns: readonly FixedTurn[];
  /** When the live break ends. `null` for any other item, and for a break that keeps its own length. */
  readonly breakEnd: Instant | null;
}

/** What is still to come after `live`, if that gets `more` minutes. Skipped items are expected last. */
export function turnsAhead(live: RunItem, run: RunState, zone: TimeZone, more = 0): TurnsAhead {
  const date = heldOn(live.day, run, zone);
  // The timer keeps to the pinned starts of the present agenda, whatever was planned.
  const plan = shifted(planDay(live.day, zone), live.day, run, zone);
  const order = runOrder([live.day]);
  const toCome = [...turnsToCome(order, live, run), ...skippedTurns(order, run)];
  const turns = toCome
    .sort((a, b) => Number(isDayEnd(a)) - Number(isDayEnd(b)))
    .map((turn): FixedTurn => {
      // The slots of the round that is running have no fixed start from that round.
      const from = fixedFrom(turn.round === live.item.id ? { ...turn, round: null } : turn, plan);
      const announced = from === null ? null : momentOf(date, from, zone);
      return { ...turn, announced, pin: announced };
    });
  const [next] = turns;
  if (live.item.kind !== 'break' || run.startedAt === null) return { turns, breakEnd: null };
  const added = minutes((run.extended.get(live.item.id) ?? 0) + more);
  if (next?.announced && next.announced > run.startedAt) {
    const pin = (next.announced + added) as Instant;
    return { turns: turns.with(0, { ...next, pin }), breakEnd: pin };
  }
  const { pinned = false, from = null, to = null } = plan.slots.get(live.item.id) ?? {};
  const isEarly =
    pinned && from !== null && to !== null && to > from && run.startedAt < momentOf(date, from, zone);
  return { turns, breakEnd: isEarly ? ((momentOf(date, to, zone) + added) as Instant) : null };
}

/**
 * A turn's fixed start, from the planned times by item (`DayPlan.slots`). One that was jumped over (`isLate`) has none.
 * A round's first speaker has the round's fixed start, unless the round has begun without them.
 */
function fixedFrom({ item, round, block, isLate }: Turn, { slots }: DayPlan): number | null {
  const own = slots.get(item.id);
  const first = block.items.find(({ id }) => id === round)?.slots.find(({ cancelled }) => cancelled === null);
  const slot = !own?.pinned && round !== null && first === item ? slots.get(round) : own;
  return slot?.pinned && !isLate ? slot.from : null;
}

/** The live item in the day that is running. `null` also if it was cancelled or removed. */
export function liveItem(days: readonly Day[], run: RunState, zone: TimeZone): RunItem | null {
  return placeOf(runOrder(daysAsRun(days, run, zone)), run.item);
}

const SECOND = 1000;

/** The length that the live item's timer counts down from, without the minutes that were added on the way. */
export function liveLength(days: readonly Day[], run: RunState, zone: TimeZone): Duration | null {
  const item = findItem(days, run.item)?.item;
  const live = item?.kind === 'break' ? liveItem(days, run, zone) : null;
  const end = live && turnsAhead(live, { ...run, extended: new Map() }, zone).breakEnd;
  if (!item || !end || run.startedAt === null) return (item && itemEstimate(item)?.low) ?? null;
  const length = end - run.startedAt - run.pausedFor + (run.done.get(item.id)?.spent ?? 0);
  return (Math.max(1, Math.ceil(length / SECOND)) * SECOND) as Duration;
}
