// The days as they would be after a move, a cancellation or with a new item, to know the times before it is made. A day
// that stays as it is keeps its identity.

import type { BlockPlace, Place } from '../../../../shared/doc/commands/item-places.ts';
import { BLANK_ITEM } from '../../../../shared/domain/fields/tables.ts';
import type { BlockId, ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Block, Day } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import type { PinChange } from './pins-after-move.ts';

export function withMove(days: readonly Day[], moving: readonly ItemId[], to: Place): readonly Day[] {
  const moved = moving.flatMap((id) => findItem(days, id)?.item ?? []);
  return moved.length === 0 ? days : withItemsAt(days, moved, to);
}

/** With items at a place, wherever they were: of another day, or new. */
export function withItemsAt(days: readonly Day[], items: readonly AgendaItem[], to: Place): readonly Day[] {
  const ids = items.map(({ id }) => id);
  return replaced(days, ids, to, items);
}

export function withoutItems(days: readonly Day[], gone: readonly ItemId[]): readonly Day[] {
  return replaced(days, gone, null, []);
}

/** With `cancelled` as the reason, or `null` where items are restored. */
export function withCancelled(
  days: readonly Day[],
  items: readonly ItemId[],
  cancelled: string | null,
): readonly Day[] {
  const mark = (item: AgendaItem): AgendaItem => (items.includes(item.id) ? { ...item, cancelled } : item);
  return withLists(days, ({ items }) => mapKept(items, mark));
}

/** With starts that are pinned, or not any more. */
export function withStarts(days: readonly Day[], pins: readonly PinChange[]): readonly Day[] {
  const starts = new Map(pins.map(({ item, start }) => [item, start]));
  const pin = (item: AgendaItem): AgendaItem => {
    const [start = item.start, slots] = [starts.get(item.id), mapKept(item.slots, pin)];
    return start === item.start && slots === item.slots ? item : { ...item, start, slots };
  };
  return withLists(days, ({ items }) => mapKept(items, pin));
}

/** With a block at another index of its day, or, for `null`, without it. */
export function withBlockAt(days: readonly Day[], id: BlockId, index: number | null): readonly Day[] {
  return days.map((day) => {
    const block = day.blocks.find((each) => each.id === id);
    if (!block) return day;
    const others = day.blocks.filter((each) => each !== block);
    return { ...day, blocks: index === null ? others : others.toSpliced(index, 0, block) };
  });
}

function replaced(
  days: readonly Day[],
  gone: readonly ItemId[],
  to: Place | null,
  added: readonly AgendaItem[],
): readonly Day[] {
  const put = (list: readonly AgendaItem[], isHere: boolean) => {
    const others = list.some(({ id }) => gone.includes(id))
      ? list.filter(({ id }) => !gone.includes(id))
      : list;
    return to && isHere ? others.toSpliced(to.index, 0, ...added) : others;
  };
  return withLists(days, (block) =>
    mapKept(put(block.items, to !== null && 'block' in to && to.block === block.id), (item) => {
      const slots = put(item.slots, to !== null && 'round' in to && to.round === item.id);
      return slots === item.slots ? item : { ...item, slots };
    }),
  );
}

function withLists(days: readonly Day[], itemsOf: (block: Block) => readonly AgendaItem[]): readonly Day[] {
  return days.map((day) => {
    const blocks = mapKept(day.blocks, (block) => {
      const items = itemsOf(block);
      return items === block.items ? block : { ...block, items };
    });
    return blocks === day.blocks ? day : { ...day, blocks };
  });
}

/** The list itself where nothing of it changes. */
function mapKept<T>(list: readonly T[], change: (entry: T) => T): readonly T[] {
  const changed = list.map(change);
  return changed.every((entry, at) => entry === list[at]) ? list : changed;
}

export function withInsert(days: readonly Day[], place: BlockPlace, id: ItemId): readonly Day[] {
  return withItemsAt(days, [newItem(id)], place);
}

export function newItem(id: ItemId): AgendaItem {
  return { id, ...BLANK_ITEM };
}
