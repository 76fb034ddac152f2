// The items that the chair left for later and whose time has come. Next never goes to them. Knows no clock.

import type { ItemId } from '../ids.ts';
import type { AgendaItem, Day } from '../meeting.ts';
import { isTopic } from './left-over.ts';
import { passedOver } from './next-item.ts';
import { placeOf, type RunItem, runOrder } from './run-order.ts';
import { isOpen, type RunState } from './run-state.ts';
import { sinceStart } from './running-day.ts';

/** The item that the live one cut short. A break does so if it was added or is out of turn, and another item if it is both. */
export function interruptedItem(live: RunItem, run: RunState, isAdded: boolean): RunItem | null {
  const order = runOrder([live.day]);
  const before = sinceStart(run)
    .slice(0, -1)
    .map(({ item }) => placeOf(order, item))
    .findLast((each) => each?.item.kind !== 'break');
  if (!before || before.item.id === live.item.id || isOpen(run, before.item.id)) return null;
  const [from, to] = [order.indexOf(before), order.findIndex(({ item }) => item.id === live.item.id)];
  const isOutOfTurn =
    to < from ||
    order.slice(from + 1, to).some(({ item }) => isOpen(run, item.id) && !run.skipped.has(item.id));
  const cutsIn =
    live.item.kind === 'break'
      ? isAdded || isOutOfTurn
      : isAdded && isOutOfTurn && !run.done.has(live.item.id);
  return cutsIn ? before : null;
}

export interface ItemFacts {
  hasMinutes(item: ItemId): boolean;
  /** Whether it was added while its day ran. */
  isAdded(item: AgendaItem): boolean;
}

/** Whether an item that the timer passed over was discussed all the same: before a late Start, or as a part of another one. */
export function wasDiscussed(item: AgendaItem, run: RunState, { hasMinutes, isAdded }: ItemFacts): boolean {
  return (!run.skipped.has(item.id) || isAdded(item)) && hasMinutes(item.id);
}

/** The day's skipped items, then those above its first timed item, unless they were discussed. */
export function skippedItems(day: Day, run: RunState, facts: ItemFacts): readonly RunItem[] {
  const passed = passedOver([day], run);
  return runOrder([day])
    .filter(({ item }) => isTopic(item) && passed.has(item.id) && !wasDiscussed(item, run, facts))
    .sort((a, b) => Number(run.skipped.has(b.item.id)) - Number(run.skipped.has(a.item.id)));
}
