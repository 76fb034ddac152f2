import type { ItemId } from '../ids.ts';
import type { AgendaItem, Block, Day } from '../meeting.ts';

export interface FoundItem {
  readonly item: AgendaItem;
  readonly block: Block;
  readonly day: Day;
}

/** An item by its id, sub-slots of rounds among them; `null` when it is gone. */
export function findItem(days: readonly Day[], id: ItemId | null): FoundItem | null {
  for (const day of days) {
    for (const block of day.blocks) {
      const item = agendaLines(block).find((line) => line.id === id);
      if (item) return { item, block, day };
    }
  }
  return null;
}

const listed = new WeakMap<object, readonly AgendaItem[]>();

/** All items of a block as they are listed: each, then its sub-slots. Every view asks for them at every change. */
export function agendaLines<T extends AgendaItem>(block: Block<T>): readonly T[] {
  const known = listed.get(block) as readonly T[] | undefined;
  if (known) return known;
  const withSlots = (item: T): readonly T[] => [item, ...item.slots.flatMap(withSlots)];
  const lines = block.items.flatMap(withSlots);
  listed.set(block, lines);
  return lines;
}

/** Every item of these days in agenda order, the sub-slots of a round right after it. */
export function agendaItems<T extends AgendaItem>(days: readonly Day<T>[]): readonly T[] {
  return days.flatMap(({ blocks }) => blocks.flatMap((block) => agendaLines(block)));
}

/** The item's title, or an English stand-in. The interface uses `shownTitle`. */
export function titleOf({ title, kind }: Pick<AgendaItem, 'title' | 'kind'>): string {
  return title || { break: 'Break', close: 'Close', topic: 'Untitled item', round: 'Untitled item' }[kind];
}
