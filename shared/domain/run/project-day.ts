// Where a running day is heading: when the items to come will start at this pace, how far behind it is, what will not be
// reached. A range, because lengths are guesses; a pinned start holds and absorbs what is late before it. Knows no clock.

import { momentOf } from '../calendar/day-clock.ts';
import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { isOpenEnded } from '../plan/open-ended.ts';
import { type DayPlan, hasPlannedLength, itemEstimate } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE, type TimeZone } from '../time.ts';
import { type FixedTurn, turnsAhead } from './fixed-starts.ts';
import { heldOn } from './held-times.ts';
import { passedOver, skippedTurns } from './next-item.ts';
import type { PromisedPlan } from './promised-plan.ts';
import { lengthInRun, restOfLive } from './run-length.ts';
import { placeOf, type RunItem, runOrder } from './run-order.ts';
import { isOpen, type RunState } from './run-state.ts';
import type { UsualPace } from './usual-pace.ts';

/** When something is likely to be, and between which moments. */
export interface Expected {
  readonly low: Instant;
  readonly likely: Instant;
  readonly high: Instant;
  /** An item without a duration comes before it, and is counted as taking no more time. */
  readonly isRough?: true;
}

export interface ProjectedItem {
  readonly start: Expected;
  readonly end: Expected;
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
  /** Positive is behind; `null` where nothing was planned to compare with. So is the next. */
  readonly behind: Duration | null;
  readonly dayOver: Duration | null;
  /** `null` also for a day that has no durations to go by. */
  readonly end: Expected | null;
  readonly notReached: number;
  /** The next one whose start is pinned, also when that has passed. */
  readonly stop: BreakAhead | null;
}

export const NO_PROJECTION: DayProjection = {
  items: new Map(),
  behind: null,
  dayOver: null,
  end: null,
  notReached: 0,
  stop: null,
};

/** Closer ends than this are one time. */
const ONE_TIME = 2 * MINUTE;

export function projectDay(
  day: Day,
  plan: PromisedPlan,
  run: RunState,
  zone: TimeZone,
  now: Instant,
  pace: UsualPace,
): DayProjection {
  const order = runOrder([day]);
  const current = placeOf(order, run.item);
  if (!current) return NO_PROJECTION;
  const date = heldOn(day, run, zone);
  // By real minutes: in the night in which clocks go back, what they show is no moment.
  const at = (elapsed: number | null | undefined) =>
    elapsed === null || elapsed === undefined ? null : momentOf(date, elapsed, zone);
  const late = (end: Instant, planned: number | null | undefined) => {
    const due = at(planned);
    return due === null ? null : ((end - due) as Duration);
  };

  const { turns, breakEnd } = turnsAhead(current, plan, run, zone);
  const rest = restOfLive(current.item, run, now, 0, breakEnd);
  const ends = (length: Duration) => (now + length) as Instant;
  let cursor: Expected = { low: ends(rest.low), likely: ends(rest.low), high: ends(rest.high) };
  const isTimed = breakEnd !== null || itemEstimate(current.item) !== null;
  if (!isTimed && current.item.kind !== 'close') cursor = { ...cursor, isRough: true };
  let waits = !isTimed && isOpenEnded(current.item);
  let stop: BreakAhead | null = null;
  const behind = isTimed
    ? late(cursor.likely, plan.added?.get(current.item.id) ?? plan.slots.get(current.item.id)?.to)
    : null;
  const most = mostBehind(turns, cursor.likely, run);
  const items = new Map<ItemId, ProjectedItem>();
  let waiting: { readonly id: ItemId; readonly start: Instant }[] = [];
  /** A pinned Close stops nobody: the day ends when the items before it do. */
  let pastClose: Expected | null = null;
  for (const { item, pin } of turns) {
    const kept = pin !== null && pin >= now;
    const short = kept ? Math.max(0, Math.round((cursor.likely - pin) / MINUTE)) : 0;
    if (pin !== null && item.kind === 'break') stop ??= { at: pin, short };
    pastClose = item.kind === 'close' && short > 0 ? after(cursor, item, run, pace) : null;
    if (kept) {
      for (const { id, start } of waiting) {
        const before = items.get(id);
        if (before && start >= pin) items.set(id, { ...before, reached: false });
      }
      waiting = [];
      waits = false;
      cursor = { low: pin, likely: pin, high: pin };
    } else {
      waiting.push({ id: item.id, start: cursor.likely });
    }
    const start = joined(cursor);
    cursor = after(cursor, item, run, pace);
    items.set(item.id, { start, end: joined(cursor), kept, pin, isOpenEnded: waits, short, reached: true });
  }
  return {
    items,
    behind:
      behind === null
        ? null
        : wholeMinutes(
            Math.min(
              most,
              behind + outOfTurn(order, current, plan, run) - untimed(order, current, plan, run),
            ),
          ),
    dayOver: late(cursor.likely, plan.to),
    end: cursor.isRough && !hasPlannedLength(day) ? null : joined(pastClose ?? cursor),
    notReached: [...items.values()].filter((item) => !item.reached).length,
    stop,
  };
}

/** Free time absorbs a delay: a day is no more behind than it will be at its next fixed start, plus what was jumped over. */
function mostBehind(turns: readonly FixedTurn[], liveEnd: Instant, run: RunState): number {
  const index = turns.findIndex(({ announced }) => announced !== null);
  const due = turns[index]?.announced;
  if (!due) return Infinity;
  const lengthOf = (some: readonly FixedTurn[]): number =>
    some.reduce(
      (sum, { item }) => sum + Math.max(0, lengthInRun(item, run).low - (run.done.get(item.id)?.spent ?? 0)),
      0,
    );
  const jumped = turns.slice(index).filter(({ isLate }) => isLate);
  return Math.max(0, liveEnd + lengthOf(turns.slice(0, index)) - due) + lengthOf(jumped);
}

/** Clocks drop their seconds, so a delay does too: it is then the difference of the times on screen. */
function wholeMinutes(length: number): Duration {
  return (Math.floor(length / MINUTE) * MINUTE) as Duration;
}

/**
 * Planned time by which the live item's place in the plan misleads: what stands before it and is still to come is behind,
 * what stands after it and had its turn is ahead.
 */
function outOfTurn(order: readonly RunItem[], live: RunItem, plan: PromisedPlan, run: RunState): number {
  const isLive = ({ item, round }: RunItem) => item.id === live.item.id || round === live.item.id;
  const place = order.findIndex(isLive);
  const passed = new Set(passedOver([live.day], run));
  for (const { item } of skippedTurns(order, run)) passed.delete(item.id);
  return order.reduce((sum, each, i) => {
    const { id } = each.item;
    if (id === live.item.id || passed.has(id)) return sum;
    const planned = itemEstimate(each.item)?.low ?? 0;
    const had = run.done.get(id)?.spent ?? 0;
    const rest = isOpen(run, id) ? Math.max(0, planned - had) : 0;
    if (i < place || isLive(each)) return sum + rest;
    return plan.added?.has(id) ? sum : sum + rest - planned;
  }, 0);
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

function after(start: Expected, item: AgendaItem, run: RunState, pace: UsualPace): Expected {
  const { low, high } = lengthInRun(item, run);
  // Of an item that was left by going back, the rest is to come.
  const had = run.done.get(item.id)?.spent ?? 0;
  const end = (from: Instant, length: Duration, part: number) =>
    (from + Math.max(0, Math.round(length * (item.kind === 'break' ? 1 : part)) - had)) as Instant;
  return {
    low: end(start.low, low, pace.low),
    likely: end(start.likely, low, pace.likely),
    high: end(start.high, high, pace.high),
    ...((start.isRough || isOpenEnded(item)) && { isRough: true }),
  };
}

function joined(expected: Expected): Expected {
  const { low, likely, high } = expected;
  return high - low >= ONE_TIME ? expected : { ...expected, low: likely, high: likely };
}
