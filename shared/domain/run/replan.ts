// A new plan for the rest of a running day, to be looked at before it is applied: what the live item gets, and what the
// others give for it. Pinned starts and breaks hold. Pure; says nothing of where an item goes that leaves the day.

import { momentOf } from '../calendar/day-clock.ts';
import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { type DayPlan, hasPlannedLength } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE, type TimeZone } from '../time.ts';
import { addUp, delay, type Term, termsOf } from './day-sum.ts';
import { turnsAhead } from './fixed-starts.ts';
import { heldOn } from './held-times.ts';
import type { LengthChange } from './run-event.ts';
import { restOfLive } from './run-length.ts';
import { placeOf, runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';

export interface RunningDay {
  readonly day: Day;
  readonly plan: DayPlan;
  readonly run: RunState;
  readonly zone: TimeZone;
  readonly now: Instant;
}

export interface Wish {
  /** Minutes more for the live item. */
  readonly extend: number;
  /** The items to come are shortened in proportion until what follows them can start in time. */
  readonly shorten: boolean;
  /** An item to come that leaves the day. */
  readonly without: ItemId | null;
}

export interface ReplannedItem {
  readonly item: AgendaItem;
  /** By the plan; `null` where it has no start. */
  readonly planned: Instant | null;
  readonly start: Instant;
  /** Whole minutes that are still to come of it. */
  readonly minutes: number;
  /** Minutes it gives (negative). */
  readonly change: number;
  /** A pinned start that can still be kept. */
  readonly kept: boolean;
  /** It would begin before the next kept start. */
  readonly reached: boolean;
}

export interface Replan {
  readonly items: readonly ReplannedItem[];
  /** What the press in the log says. */
  readonly changes: readonly LengthChange[];
  /** Where the day is heading then. */
  readonly end: Instant;
  /** How much later that is than announced; `null` without planned times. */
  readonly late: Duration | null;
  /** Minutes that are missing before kept starts, all together. */
  readonly short: number;
  /** Every kept start and the end of the day are met. */
  readonly inTime: boolean;
}

/** Whether it starts at another minute than planned. */
export function isMoved({ planned, start }: ReplannedItem): boolean {
  return planned === null || delay(start, planned) !== 0;
}

/** Nothing is shortened below this many minutes; what is shorter already stays. */
const LEAST = 5;

/** `null` while nothing of the day is live. */
export function replanDay(running: RunningDay, { extend, shorten, without }: Wish): Replan | null {
  const { day, plan, run, zone, now } = running;
  const live = placeOf(runOrder([day]), run.item);
  if (!live) return null;
  const date = heldOn(day, run, zone);
  const at = (elapsed: number | null | undefined) =>
    elapsed === null || elapsed === undefined ? null : momentOf(date, elapsed, zone);

  const { turns, breakEnd } = turnsAhead(live, run, zone, extend);
  const before = termsOf(
    turns.filter(({ item }) => item.id !== without),
    run,
    now,
  );
  const liveEnd = (now + restOfLive(live.item, run, now, extend, breakEnd)) as Instant;
  const dayEnd = hasPlannedLength(day) ? at(plan.to) : null;
  const { terms, end } = addUp(liveEnd, shorten ? shortened(liveEnd, before, dayEnd) : before);
  const items = terms.map(
    ({ item, start, minutes, kept, reached }, index): ReplannedItem => ({
      ...{ item, start, minutes, kept, reached },
      change: minutes - (before[index]?.minutes ?? minutes),
      planned: at(plan.slots.get(item.id)?.from),
    }),
  );
  const short = terms.reduce((sum, term) => sum + term.short, 0);
  const given = items.flatMap(({ item, change }) => (change === 0 ? [] : { item: item.id, minutes: change }));
  const changes = [
    ...(extend === 0 ? [] : [{ item: live.item.id, minutes: extend }]),
    ...given,
    ...takeOut(day, plan, without),
  ];
  const late = dayEnd && delay(end, dayEnd);
  return { items, changes, end, late, short, inTime: short === 0 && (late ?? 0) < MINUTE };
}

/** What leaves the day gives its time and what was free before it. A slot gives it to its round, and an item without a planned time gives none. */
export function takeOut(day: Day, { slots }: DayPlan, without: ItemId | null): readonly LengthChange[] {
  const items = day.blocks.flatMap((block) => block.items);
  const after = items[items.findIndex(({ id }) => id === without) - 1]?.id;
  if (after === undefined || without === null) return [];
  const { from = 0, to = 0, gap = 0, overlap = 0 } = slots.get(without) ?? {};
  return from === null || to === null ? [] : [{ item: without, minutes: from - to - gap + overlap, after }];
}

/** Each stretch gives what it lacks before the kept start that follows it, and the last one before the day's planned end. */
function shortened(liveEnd: Instant, all: readonly Term[], dayEnd: Instant | null): readonly Term[] {
  const { terms, end } = addUp(liveEnd, all);
  const result: Term[] = [];
  let stretch: Term[] = [];
  for (const term of terms) {
    if (term.kept) {
      result.push(...shortenBy(stretch, term.short));
      stretch = [];
    }
    stretch.push(term);
  }
  return [...result, ...shortenBy(stretch, dayEnd ? delay(end, dayEnd) / MINUTE : 0)];
}

/** Minute by minute from the item that has kept the most of its length, so that all give in proportion. */
function shortenBy(stretch: readonly Term[], minutes: number): readonly Term[] {
  const parts = stretch.map((term) => ({ term, left: term.minutes }));
  const share = ({ term, left }: (typeof parts)[number]): number => left / term.minutes;
  for (let lacking = minutes; lacking > 0; lacking -= 1) {
    const givers = parts.filter(({ term, left }) => term.item.kind !== 'break' && left > LEAST);
    if (givers.length === 0) break;
    givers.reduce((giver, part) => (share(part) > share(giver) ? part : giver)).left -= 1;
  }
  return parts.map(({ term, left }) => ({ ...term, minutes: left }));
}
