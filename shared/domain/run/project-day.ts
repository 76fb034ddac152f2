// Where a running day is heading by its sum (day-sum.ts): when the coming items start, how far behind it is, and when it ends.
// The time is passed in.

import { momentOf } from '../calendar/day-clock.ts';
import type { ItemId } from '../ids.ts';
import type { Day } from '../meeting.ts';
import { isOpenEnded } from '../plan/open-ended.ts';
import { type DayPlan, hasPlannedLength, itemEstimate } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE, minutes, type TimeZone } from '../time.ts';
import { addUp, delay, type Term, termsOf } from './day-sum.ts';
import { turnsAhead } from './fixed-starts.ts';
import { heldOn } from './held-times.ts';
import { restOfLive } from './run-length.ts';
import { placeOf, type RunItem, runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';

export interface Expected {
  readonly at: Instant;
  /** An item without a duration comes before it, and is counted as taking no more time. */
  readonly isRough?: true;
}

export interface ProjectedItem {
  readonly start: Expected;
  /** A pinned start that can still be kept. */
  readonly kept: boolean;
  /** Its fixed start, also when that has passed. */
  readonly pin: Instant | null;
  /** It waits for a live item that may take any time, so that it is too early to call its presenters. */
  readonly isOpenEnded: boolean;
  /** Minutes that are missing before a kept start for all that stands before it. */
  readonly short: number;
  /** Its turn would come only after a pinned start that follows it. */
  readonly reached: boolean;
}

/** A pinned break: the promise that one stops for it. */
export interface BreakAhead {
  readonly at: Instant;
  /** Minutes that are missing before it for all that stands before it. */
  readonly short: number;
}

export interface DayProjection {
  /** Items to come after the live one. */
  readonly items: ReadonlyMap<ItemId, ProjectedItem>;
  /** How late the day reaches its next fixed start, or else its planned end. `null` if there is neither. */
  readonly behind: Duration | null;
  /** The part of `behind` that somebody chose: time added to coming items, and an overlap in the plan itself. */
  readonly intended: Duration;
  /** How much later than planned the day ends. */
  readonly dayOver: Duration | null;
  /** `null` also for a day that has no durations to go by. */
  readonly end: Expected | null;
  /** The next one whose start is pinned, also when that has passed. */
  readonly stop: BreakAhead | null;
}

export const NO_PROJECTION: DayProjection = {
  items: new Map(),
  behind: null,
  intended: minutes(0),
  dayOver: null,
  end: null,
  stop: null,
};

export function projectDay(
  day: Day,
  plan: DayPlan,
  run: RunState,
  zone: TimeZone,
  now: Instant,
): DayProjection {
  const order = runOrder([day]);
  const live = placeOf(order, run.item);
  if (!live) return NO_PROJECTION;
  const { turns, breakEnd } = turnsAhead(live, run, zone);
  const liveEnd = (now + restOfLive(live.item, run, now, 0, breakEnd)) as Instant;
  const sum = addUp(liveEnd, termsOf(turns, run, now));

  const isTimed = breakEnd !== null || itemEstimate(live.item) !== null;
  let isRough = !isTimed && live.item.kind !== 'close';
  let waits = !isTimed && isOpenEnded(live.item);
  const expected = (at: Instant): Expected => (isRough ? { at, isRough } : { at });
  const items = new Map<ItemId, ProjectedItem>();
  for (const { item, start, kept, pin, short, reached } of sum.terms) {
    if (kept && !(item.kind === 'close' && short > 0)) isRough = waits = false;
    items.set(item.id, { start: expected(start), kept, pin, isOpenEnded: waits, short, reached });
    isRough ||= isOpenEnded(item);
  }

  // By real minutes: in the night in which clocks go back, what they show is no moment.
  const due = plan.to === null ? null : momentOf(heldOn(day, run, zone), plan.to, zone);
  const excused = untimed(order, live, plan, run);
  const behind = isTimed ? lateness(liveEnd, sum.terms, due, excused) : null;
  const asPlanned = sum.terms.map((term) => withPlannedTime(term, plan, run));
  const unintended = isTimed ? lateness(liveEnd, asPlanned, due, excused) : null;
  const stop = sum.terms.find(({ item, pin }) => pin !== null && item.kind === 'break');
  return {
    items,
    behind,
    intended: ((behind ?? 0) - (unintended ?? 0)) as Duration,
    dayOver: due && delay(sum.end, due),
    end: isRough && !hasPlannedLength(day) ? null : expected(sum.end),
    stop: stop?.pin ? { at: stop.pin, short: stop.short } : null,
  };
}

/** Free time before a fixed start absorbs a delay, but not the items that were put off until after it. */
function lateness(
  liveEnd: Instant,
  all: readonly Term[],
  due: Instant | null,
  excused: number,
): Duration | null {
  const { terms, end } = addUp(liveEnd, all);
  const late = (at: Instant, limit: Instant): Duration => {
    const whole = delay(at, limit);
    return Math.min(whole, Math.max(0, delay((at - excused) as Instant, limit))) as Duration;
  };
  const index = terms.findIndex(({ announced }) => announced !== null);
  const fixed = terms[index];
  if (!fixed?.announced) return due && late(end, due);
  const putOff = terms.slice(index).reduce((sum, term) => sum + (term.isLate ? term.minutes : 0), 0);
  return (Math.max(0, late(fixed.arrival, fixed.announced)) + minutes(putOff)) as Duration;
}

/** The term with no more time than its plan gave it, and with a fixed start that allows for the plan's own overlap. */
function withPlannedTime(term: Term, { slots }: DayPlan, run: RunState): Term {
  const { from = 0, to = 0, overlap = 0 } = slots.get(term.item.id) ?? {};
  if (from === null || to === null) return term;
  const had = Math.round((run.done.get(term.item.id)?.spent ?? 0) / MINUTE);
  return {
    ...term,
    minutes: Math.min(term.minutes, Math.max(0, to - from - had)),
    announced: term.announced && ((term.announced + minutes(overlap)) as Instant),
  };
}

/** What items without a time limit took since the last fixed start: nobody is behind for that. */
function untimed(order: readonly RunItem[], live: RunItem, plan: DayPlan, run: RunState): number {
  const soFar = order.slice(0, order.indexOf(live) + 1);
  const fixed = soFar.findLastIndex(({ item }) => plan.slots.get(item.id)?.pinned);
  const hasLimit = ({ item, round, block }: RunItem) =>
    itemEstimate(item) !== null || block.items.some(({ id, duration }) => id === round && duration !== '');
  return soFar
    .slice(Math.max(0, fixed))
    .reduce((sum, each) => sum + (hasLimit(each) ? 0 : (run.done.get(each.item.id)?.spent ?? 0)), 0);
}
