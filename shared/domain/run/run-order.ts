import type { ItemId } from '../ids.ts';
import type { AgendaItem, Block, Day } from '../meeting.ts';
import { agendaLines } from '../plan/find-item.ts';
import { itemEstimate } from '../plan/plan-times.ts';

export interface RunItem<I extends AgendaItem = AgendaItem> {
  readonly item: I;
  readonly day: Day<I>;
  readonly block: Block<I>;
  /** The round whose sub-slot it is. */
  readonly round: ItemId | null;
}

/** What can be live, in order: every item that is not cancelled; a round with sub-slots is run slot by slot. */
export function runOrder<I extends AgendaItem>(days: readonly Day<I>[]): readonly RunItem<I>[] {
  return days.flatMap((day) =>
    day.blocks.flatMap((block) => leaves(block.items, null).map((leaf) => ({ ...leaf, day, block }))),
  );
}

/**
 * Where an item stands that is or was live; `null` once it is cancelled or removed. A round that got its first sub-slots
 * while it was live is still what is live, though only they are in the order.
 */
export function placeOf(order: readonly RunItem[], id: ItemId | null): RunItem | null {
  const place = order.find(({ item, round }) => item.id === id || round === id);
  if (!place || place.item.id === id) return place ?? null;
  const round = agendaLines(place.block).find((line) => line.id === id);
  return round ? { ...place, item: round, round: null } : null;
}

/** Whether this is a Close without a duration after the rest of its day. It marks the end, and is not timed. */
export function isDayEnd({ item, day }: Pick<RunItem, 'item' | 'day'>): boolean {
  const isMark = (each: AgendaItem): boolean => each.kind === 'close' && !itemEstimate(each)?.low;
  if (!isMark(item)) return false;
  const items = runOrder([day]).map((each) => each.item);
  const index = items.findIndex(({ id }) => id === item.id);
  return index > 0 && items.slice(index).every(isMark);
}

function leaves<I extends AgendaItem>(
  items: readonly I[],
  round: ItemId | null,
): readonly { readonly item: I; readonly round: ItemId | null }[] {
  return items.flatMap((item) => {
    if (item.cancelled !== null) return [];
    const slots = leaves(item.slots, item.id);
    return slots.length > 0 ? slots : [{ item, round }];
  });
}
