// What comes next in a run: for the press that moves on, and for whoever is called to speak. Knows no clock.

import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { itemEstimate } from '../plan/plan-times.ts';
import type { CalendarDate } from '../time.ts';
import { carriedItems, ownStays } from './carried-over.ts';
import type { RunItem } from './run-order.ts';
import { isDayEnd, placeOf } from './run-order.ts';
import { isOpen, type RunState, type Stay } from './run-state.ts';
import { sinceStart } from './running-day.ts';

/** An item whose turn is still to come. */
export interface Turn extends RunItem {
  /** It was jumped over or interrupted, so its planned start holds no more. */
  readonly isLate: boolean;
}

/**
 * What *Next* or *Start* would make live. While a day runs, that is of this day; once it was ended, of a later one, that of
 * `today` before all others, though something was left of it. What was left comes when no later day has anything, and what was passed over when nothing else
 * is left at all. After the last day, that is nothing of the days held before it.
 * The Close that marks a day's end never comes next. While a day runs, `order` is that of `daysAsRun`.
 */
export function nextItem(
  order: readonly RunItem[],
  state: RunState,
  today: CalendarDate | null = null,
): RunItem | null {
  const { stays } = state;
  const here = state.item === null ? null : lastPlace(order, sinceStart(state));
  if (here) return turnsToCome(order, here, state).find((turn) => !isDayEnd(turn)) ?? null;
  // A day may have ended with an item that was resumed from an earlier one.
  const days = [...new Set(order.map(({ day }) => day))];
  const carried = carriedItems(days.slice(1), state);
  const latest = new Set(
    sinceStart(state).map(({ item }) => (carried.has(item) ? undefined : placeOf(order, item)?.day.id)),
  );
  const day = (order.findLast((each) => latest.has(each.day.id)) ?? lastPlace(order, stays))?.day.id;
  const later = order.slice(order.findLastIndex((each) => each.day.id === day) + 1);
  const passed = passedOver(days, state);
  const isNext = (each: RunItem) =>
    (isOpen(state, each.item.id) || carried.has(each.item.id)) &&
    !passed.has(each.item.id) &&
    !isDayEnd(each);
  // A break or a Close is over with its day.
  // Once the last day has ended, so is what the days held before it have left.
  const isHeldEarlier = (each: Day): boolean =>
    later.length === 0 && each.id !== day && ownStays(each, state).length > 0;
  const past = new Set(days.filter(isHeldEarlier));
  const left = order.filter(
    ({ item, day }) => item.kind !== 'break' && item.kind !== 'close' && !past.has(day),
  );
  const due = later.find((each) => each.day.date === today && isNext(each));
  return (
    due ?? later.find(isNext) ?? left.find(isNext) ?? left.find(({ item }) => isOpen(state, item.id)) ?? null
  );
}

/**
 * What comes only when somebody picks it, while a day runs: items that were skipped, and on a day that was begun further
 * down those that stand before all that had time.
 */
export function passedOver(
  days: readonly Day[],
  run: Pick<RunState, 'item' | 'done' | 'skipped' | 'stays'>,
): ReadonlySet<ItemId> {
  const { item, done, skipped } = run;
  const carried = carriedItems(days, run);
  const before = days.flatMap((day) => {
    const lines = agendaItems([day]);
    const first = lines.findIndex(({ id }) => id === item || (done.has(id) && !carried.has(id)));
    const hasFirst = (round: AgendaItem) => round.slots.some(({ id }) => id === lines[first]?.id);
    return lines.slice(0, Math.max(0, first)).filter((line) => !hasFirst(line));
  });
  return new Set([...skipped.keys(), ...before.map(({ id }) => id)]);
}

/** Where the run stands, or stood: what was live last may have been cancelled or removed since. */
function lastPlace(order: readonly RunItem[], stays: readonly Stay[]): RunItem | null {
  const last = stays.findLast(({ item }) => placeOf(order, item) !== null);
  return last ? placeOf(order, last.item) : null;
}

/**
 * What is still to come on the day of `from`, in the order in which *Next* takes it: all that follows, then what was jumped
 * over, but for breaks, and last its end. A round that is live itself is followed by its first sub-slot. A break that
 * interrupts an item is followed by that item, and the day goes on from there.
 */
export function turnsToCome(
  order: readonly RunItem[],
  from: RunItem,
  run: Pick<RunState, 'item' | 'done' | 'waiting' | 'interrupted' | 'skipped' | 'stays'>,
): readonly Turn[] {
  const today = order.filter(({ day }) => day.id === from.day.id);
  const index = today.findIndex(({ item }) => item.id === from.item.id);
  const after = index < 0 ? today.findIndex(({ round }) => round === from.item.id) : index + 1;
  const resumed = today.findIndex(({ item }) => item.id === run.interrupted);
  const start = resumed < 0 ? after : resumed;
  const passed = passedOver([from.day], run);
  const carried = carriedItems([from.day], run);
  const jumped = today.slice(0, start).filter(({ item }) => item.kind !== 'break');
  return [
    ...today.slice(start).map((each) => ({ ...each, isLate: each.item.id === run.interrupted })),
    ...jumped.map((each) => ({ ...each, isLate: true })),
  ]
    .filter(({ item }) => (isOpen(run, item.id) || carried.has(item.id)) && !passed.has(item.id))
    .sort((a, b) => Number(isDayEnd(a)) - Number(isDayEnd(b)));
}

/**
 * What takes the place of the live item if that is skipped for now: `next`, or else the item before it. `null` if there is none,
 * or the live item has had time before.
 */
export function itemAfterSkip(run: RunState, next: ItemId | null): ItemId | null {
  if (run.item === null || run.done.has(run.item)) return null;
  return next ?? sinceStart(run).at(-2)?.item ?? null;
}

/** The day's skipped items that will take time once they are taken up. A skipped break is over. */
export function skippedTurns(
  order: readonly RunItem[],
  { skipped }: Pick<RunState, 'skipped'>,
): readonly Turn[] {
  return order
    .filter(({ item }) => skipped.has(item.id) && item.kind !== 'break' && itemEstimate(item) !== null)
    .map((each) => ({ ...each, isLate: true }));
}

/** What *Back* returns to: of the live day, the item that was left last, other than by going back itself. */
export function previousItem(
  order: readonly RunItem[],
  live: RunItem | null,
  { item, done, waiting, interrupted }: RunState,
): RunItem | null {
  const endOf = (each: RunItem) => done.get(each.item.id)?.end ?? 0;
  return order
    .filter(
      ({ item: { id }, day }) =>
        day.id === live?.day.id && id !== item && done.has(id) && (!waiting.has(id) || id === interrupted),
    )
    .reduce<RunItem | null>((last, each) => (last && endOf(last) >= endOf(each) ? last : each), null);
}
