// A new plan for the rest of a running day, to be looked at before it is applied: what the live item gets, and what the
// others give for it. Pinned starts and breaks hold. Pure; says nothing of where an item goes that leaves the day.

import { momentOf } from '../calendar/day-clock.ts';
import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { hasPlannedLength } from '../plan/plan-times.ts';
import { type Duration, type Instant, MINUTE, type TimeZone } from '../time.ts';
import { turnsAhead } from './fixed-starts.ts';
import { heldOn } from './held-times.ts';
import type { PromisedPlan } from './promised-plan.ts';
import type { LengthChange } from './run-event.ts';
import { lengthInRun, restOfLive } from './run-length.ts';
import { placeOf, runOrder } from './run-order.ts';
import type { RunState } from './run-state.ts';
import type { UsualPace } from './usual-pace.ts';

export interface RunningDay {
  readonly day: Day;
  readonly plan: PromisedPlan;
  readonly run: RunState;
  readonly zone: TimeZone;
  readonly now: Instant;
  readonly pace: UsualPace;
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
  /** Where the day is heading then, at this meeting's own pace. */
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
  return planned === null || Math.abs(start - planned) >= MINUTE;
}

/** Nothing is shortened below this many minutes; what is shorter already stays. */
const LEAST = 5;

interface Part {
  readonly item: AgendaItem;
  readonly pin: Instant | null;
  readonly was: number;
  minutes: number;
}

/** `null` while nothing of the day is live. */
export function replanDay(running: RunningDay, { extend, shorten, without }: Wish): Replan | null {
  const { day, plan, run, zone, now, pace } = running;
  const live = placeOf(runOrder([day]), run.item);
  if (!live) return null;
  const date = heldOn(day, run, zone);
  const at = (elapsed: number | null | undefined) =>
    elapsed === null || elapsed === undefined ? null : momentOf(date, elapsed, zone);

  const { turns, breakEnd } = turnsAhead(live, plan, run, zone, extend);
  const toCome = turns.filter(({ item }) => item.id !== without);
  const parts = toCome.map(({ item, pin }): Part => {
    const rest = lengthInRun(item, run).low - (run.done.get(item.id)?.spent ?? 0);
    const was = Math.max(0, Math.round(rest / MINUTE));
    return { item, pin: pin !== null && pin >= now ? pin : null, was, minutes: was };
  });
  const liveEnd = (now + restOfLive(live.item, run, now, extend, breakEnd).low) as Instant;

  const lasts = ({ item, minutes }: Part) =>
    Math.round(minutes * MINUTE * (item.kind === 'break' ? 1 : pace.likely));

  let cursor = liveEnd;
  let short = 0;
  const items: ReplannedItem[] = [];
  const dayEnd = hasPlannedLength(day) ? at(plan.to) : null;
  for (const { stretch, limit } of stretchesOf(parts, dayEnd)) {
    cursor = stretch[0]?.pin ?? cursor;
    const need = stretch.reduce((sum, part) => sum + lasts(part), 0);
    const tooLong = cursor + need - (limit?.at ?? Infinity);
    // Clocks drop their seconds, and so does the delay on screen.
    if (shorten) shortenBy(stretch, Math.ceil(Math.floor(tooLong / MINUTE) / pace.likely));
    for (const part of stretch) {
      const { item, pin, was, minutes } = part;
      items.push({
        ...{ item, start: cursor, minutes, change: minutes - was, kept: pin !== null },
        planned: at(plan.slots.get(item.id)?.from),
        reached: !limit?.isPin || cursor < limit.at,
      });
      cursor = (cursor + lasts(part)) as Instant;
    }
    if (limit?.isPin) short += Math.max(0, Math.floor((cursor - limit.at) / MINUTE));
  }
  const given = items.flatMap(({ item, change }) => (change === 0 ? [] : { item: item.id, minutes: change }));
  const changes = [
    ...(extend === 0 ? [] : [{ item: live.item.id, minutes: extend }]),
    ...given,
    ...takeOut(day, plan, without),
  ];
  const late = dayEnd === null ? null : ((cursor - dayEnd) as Duration);
  return { items, changes, end: cursor, late, short, inTime: short === 0 && (late ?? 0) < MINUTE };
}

/** What leaves the day gives its time and what was free before it. A slot gives it to its round. */
export function takeOut(
  day: Day,
  { slots, added }: PromisedPlan,
  without: ItemId | null,
): readonly LengthChange[] {
  const items = day.blocks.flatMap((block) => block.items);
  const after = items[items.findIndex(({ id }) => id === without) - 1]?.id;
  const slot = without === null ? null : slots.get(without);
  if (after === undefined || !slot || slot.from === null || slot.to === null || without === null) return [];
  return [
    {
      item: without,
      minutes: added?.has(without) ? 0 : slot.from - slot.to - slot.gap + slot.overlap,
      after,
    },
  ];
}

interface Limit {
  readonly at: Instant;
  readonly isPin: boolean;
}

/** What flows together: from one kept start to the next; the last stretch is to end when the day was to end. */
function stretchesOf(
  parts: readonly Part[],
  dayEnd: Instant | null,
): readonly { readonly stretch: readonly Part[]; readonly limit: Limit | null }[] {
  const stretches: Part[][] = [[]];
  for (const part of parts) {
    if (part.pin !== null) stretches.push([]);
    stretches.at(-1)?.push(part);
  }
  return stretches.map((stretch, i) => {
    const pin = stretches[i + 1]?.[0]?.pin ?? null;
    if (pin !== null) return { stretch, limit: { at: pin, isPin: true } };
    return { stretch, limit: dayEnd === null ? null : { at: dayEnd, isPin: false } };
  });
}

/** Minute by minute from the item that has kept the most of its length, so that all give in proportion. */
function shortenBy(stretch: readonly Part[], minutes: number): void {
  const canGive = stretch.filter(({ item }) => item.kind !== 'break');
  for (let left = minutes; left > 0; left -= 1) {
    let giver: Part | null = null;
    for (const part of canGive) {
      if (part.minutes <= LEAST) continue;
      if (!giver || part.minutes / part.was > giver.minutes / giver.was) giver = part;
    }
    if (!giver) return;
    giver.minutes -= 1;
  }
}
