// Decides for each item where it is shown: which list it is in, and what stands inside it. Every item that is not
// removed is shown exactly once, whatever peers did to its round or block at the same time (RULES.md D20-D24).

import { compare } from '../base/sorted.ts';
import type { ItemPlace, ItemRow } from './rows.ts';
import { isEntityId } from './schema.ts';

export interface PlacedItem<R extends ItemPlace = ItemRow> {
  readonly row: R;
  readonly slots: readonly R[];
}

const NONE: readonly never[] = [];

/** Where items go whose place has never arrived. */
export const UNPLACED = 'unplaced';

/** The items of each block, in order; slots inside their round. */
export function arrangeItems<R extends ItemPlace>(
  items: ReadonlyMap<string, R>,
): Map<string, PlacedItem<R>[]> {
  const { heads, below } = standing(items);
  const blocks = new Map<string, PlacedItem<R>[]>();
  for (const [block, rows] of heads) {
    const shown = arrangeBlock(rows, below);
    if (shown.length > 0) blocks.set(block, shown);
  }
  return blocks;
}

/** The same for one block. */
export function itemsOfBlock<R extends ItemPlace>(
  items: ReadonlyMap<string, R>,
  block: string,
): PlacedItem<R>[] {
  const { heads, below } = standing(items);
  return arrangeBlock(heads.get(block) ?? [], below);
}

/** What stands in each block, and what below another item; both as they come. */
function standing<R extends ItemPlace>(items: ReadonlyMap<string, R>) {
  const tops = headsOf(items);
  const heads = new Map<string, R[]>();
  const below = new Map<string, R[]>();
  for (const row of items.values()) {
    if ((tops.get(row.id) ?? row.id) !== row.id) push(below, row.parent, row);
    else push(heads, isEntityId(row.block) ? row.block : UNPLACED, row);
  }
  return { heads, below };
}

function arrangeBlock<R extends ItemPlace>(
  heads: readonly R[],
  below: ReadonlyMap<string, R[]>,
): PlacedItem<R>[] {
  const placed: PlacedItem<R>[] = [];
  for (const row of heads.toSorted(inOrder)) {
    const inside = below.has(row.id) ? shownBelow(row, below) : NONE;
    const isRound = row.value.kind === 'round';
    if (!row.removed || (isRound && inside.length > 0)) placed.push({ row, slots: isRound ? inside : NONE });
    if (!isRound) for (const slot of inside) placed.push({ row: slot, slots: NONE });
  }
  return placed;
}

export function inOrder(
  a: { readonly order: string; readonly id: string },
  b: { readonly order: string; readonly id: string },
): number {
  return compare(a.order, b.order) || compare(a.id, b.id);
}

export function push<K, V>(lists: Map<K, V[]>, key: K, value: V): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}

/**
 * For each item that has a parent the one at the top of its chain; where the chain is a circle, the least id of it. Others
 * are their own, and need not be in it.
 */
function headsOf(items: ReadonlyMap<string, ItemPlace>): Map<string, string> {
  const heads = new Map<string, string>();
  for (const { id: start, parent } of items.values()) {
    // Nearly all: they stand in no round.
    if (!items.has(parent)) continue;
    const path = new Set<string>();
    let id = start;
    while (!heads.has(id) && !path.has(id)) {
      path.add(id);
      const parent = items.get(id)?.parent ?? '';
      if (!items.has(parent)) heads.set(id, id);
      else id = parent;
    }
    const climbed = [...path];
    const circle = heads.has(id) ? [] : climbed.slice(climbed.indexOf(id));
    const head = heads.get(id) ?? circle.toSorted()[0] ?? id;
    for (const member of path) heads.set(member, heads.get(member) ?? head);
  }
  return heads;
}

/** What is under an item, however deep, in one list; a removed one makes room for what it held. */
function shownBelow<R extends ItemPlace>(head: R, below: ReadonlyMap<string, R[]>): R[] {
  const shown: R[] = [];
  const stack = (below.get(head.id) ?? []).toSorted(inOrder).reverse();
  for (let row = stack.pop(); row; row = stack.pop()) {
    if (!row.removed) shown.push(row);
    stack.push(...(below.get(row.id) ?? []).toSorted(inOrder).reverse());
  }
  return shown;
}
