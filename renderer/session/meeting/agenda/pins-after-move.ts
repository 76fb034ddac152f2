// What a move (a removal, a cancellation) does to pinned starts. A day keeps beginning when it began, whichever item is now first; and
// an item that is put where its own pinned start cannot be any more flows from there.

import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day } from '../../../../shared/domain/meeting.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import { dayPlan } from './day-plan.ts';

export interface PinChange {
  readonly item: ItemId;
  readonly start: TimeOfDay | null;
}

/**
 * `moved` are the items that came to where they are; the others keep their starts, but for the first of a day. A day that
 * is the same object in both is one where nothing happened.
 */
export function pinsAfterMove(
  before: readonly Day[],
  after: readonly Day[],
  moved: readonly ItemId[],
): readonly PinChange[] {
  const changes = new Map<ItemId, TimeOfDay | null>();
  const pinnedAt = pinnedMinutes(before.filter((day, index) => day !== after[index]));
  for (const [index, day] of after.entries()) {
    if (day === before[index]) continue;
    const items = itemsOf(day);
    const pins = items.map(({ id, start }) => (start === null ? null : (pinnedAt.get(id) ?? start)));
    for (const [at, item] of items.entries()) {
      if (moved.includes(item.id) && isOutOfOrder(pins, at)) changes.set(item.id, null);
      // The slots of a round follow one another.
      for (const slot of item.slots)
        if (moved.includes(slot.id) && slot.start !== null) changes.set(slot.id, null);
    }
    for (const { item, start } of pinsAfterBreaks(before[index], items)) changes.set(item, start);
    const wasFirst = itemsOf(before[index])[0];
    const first = items[0];
    if (!wasFirst || !first || first.id === wasFirst.id || wasFirst.start === null) continue;
    if (first.start !== null && !changes.has(first.id)) continue;
    changes.set(first.id, wasFirst.start);
    // One that was cancelled gives its start away too, and finds its place again when it is restored.
    if (day.blocks.some((block) => block.items.some(({ id }) => id === wasFirst.id)))
      changes.set(wasFirst.id, null);
  }
  return [...changes].map(([item, start]) => ({ item, start }));
}

/** A start that is pinned to a break's end passes to the item that has been put in front of its own. */
function pinsAfterBreaks(before: Day | undefined, items: readonly AgendaItem[]): readonly PinChange[] {
  const old = itemsOf(before);
  const slots = before && dayPlan(before, null).slots;
  return items.flatMap(({ id, kind }, at) => {
    const was = old.findIndex((each) => each.id === id);
    const [pinned, next] = [old[was + 1], items[at + 1]];
    if (kind !== 'break' || was < 0 || !pinned || next?.start !== null) return [];
    const isDisplaced = items.slice(at + 1).find(({ start }) => start !== null)?.id === pinned.id;
    const isAtEnd = slots?.get(pinned.id)?.from === slots?.get(id)?.to;
    return isDisplaced && isAtEnd && pinned.kind !== 'break' && pinned.kind !== 'close'
      ? [
          { item: next.id, start: pinned.start },
          { item: pinned.id, start: null },
        ]
      : [];
  });
}

/** Items that take part in the order of time; cancelled ones stand outside of it. */
function itemsOf(day: Day | undefined): readonly AgendaItem[] {
  return day?.blocks.flatMap((block) => block.items).filter((item) => item.cancelled === null) ?? [];
}

/**
 * Minutes since midnight at which pinned items began: one at 00:30 after another at 23:00 is the later one. The order is
 * the same in every zone.
 */
function pinnedMinutes(days: readonly Day[]): ReadonlyMap<ItemId, number> {
  const minutes = new Map<ItemId, number>();
  for (const day of days)
    for (const [id, { from, pinned }] of dayPlan(day, null).slots)
      if (pinned && from !== null) minutes.set(id, from);
  return minutes;
}

function isOutOfOrder(pins: readonly (number | null)[], at: number): boolean {
  const start = pins[at] ?? null;
  if (start === null) return false;
  const isPinned = (pin: number | null) => pin !== null;
  const before = pins.slice(0, at).findLast(isPinned) ?? null;
  const behind = pins.slice(at + 1).find(isPinned) ?? null;
  return (before !== null && before >= start) || (behind !== null && behind <= start);
}
