// Where an item goes: the fields that put it at an index of a block or a round.

import type * as Y from 'yjs';
import type { BlockId, ItemId } from '../../domain/ids.ts';
import { arrangeItems, itemsOfBlock, type PlacedItem } from '../arrange-items.ts';
import { aliasesOf, canonicalId, isSame } from '../duplicates/copies.ts';
import { findEntity, orderKeyAt } from '../locate.ts';
import { readItemPlaces } from '../read-item-places.ts';
import type { ItemPlace } from '../rows.ts';
import type { Entity } from '../schema.ts';
import { fieldOf } from '../values.ts';

/** Before the item that is at `index` once those that move are taken out; the end is the length of the list. */
export interface BlockPlace {
  readonly block: BlockId;
  readonly index: number;
}
export interface RoundPlace {
  readonly round: ItemId;
  readonly index: number;
}
export type Place = BlockPlace | RoundPlace;

/** Without an index it is the end, whatever stands there by then. */
export type PlaceOrEnd = WithoutIndex<BlockPlace> | WithoutIndex<RoundPlace>;
type WithoutIndex<P extends Place> = Omit<P, 'index'> & { readonly index?: number | undefined };

export interface PlaceFields {
  readonly block: string;
  readonly parent: string | null;
  readonly order: string;
}

/**
 * `null` if there is no such place (any more), or if a round was to go into a round. `shown` are the ids that stand there
 * now, in order: who knows them saves, for a block, a look at all items of the meeting.
 */
export function placeItem(
  doc: Y.Doc,
  id: ItemId,
  to: PlaceOrEnd,
  shown?: readonly string[],
): PlaceFields | null {
  return 'block' in to
    ? placeInBlock(doc, id, to.block, shown ?? itemsAt(doc, to), to.index)
    : placeInRound(doc, id, to.round, shown, to.index);
}

/** What is shown at a place, in order. */
export function itemsAt(doc: Y.Doc, to: PlaceOrEnd): readonly string[] {
  const places = readItemPlaces(doc);
  if ('block' in to)
    return itemsOfBlock(places, canonicalId(doc, 'blocks', to.block)).map(({ row }) => row.id);
  return findPlaced(arrangeItems(places), to.round)?.slots.map(({ id }) => id) ?? [];
}

type Placed = PlacedItem<ItemPlace>;

function findPlaced(
  blocks: ReadonlyMap<string, readonly Placed[]>,
  id: ItemId,
): (Placed & { readonly block: string }) | null {
  for (const [block, items] of blocks) {
    const placed = items.find(({ row }) => row.id === id);
    if (placed) return { ...placed, block };
  }
  return null;
}

function placeInBlock(
  doc: Y.Doc,
  id: ItemId,
  block: BlockId,
  shown: readonly string[],
  index?: number,
): PlaceFields | null {
  if (!findEntity(doc, 'blocks', block)) return null;
  const aliases = aliasesOf(doc, 'blocks');
  const belongs = (item: Entity) =>
    isSame(aliases, fieldOf(item, 'block'), block) && !fieldOf(item, 'parent');
  return { block, parent: null, order: orderKeyAt(doc, 'items', shown, { id, index }, belongs) };
}

function placeInRound(
  doc: Y.Doc,
  id: ItemId,
  round: ItemId,
  shown?: readonly string[],
  index?: number,
): PlaceFields | null {
  const blocks = arrangeItems(readItemPlaces(doc));
  const holder = findPlaced(blocks, round);
  if (holder?.row.value.kind !== 'round' || round === id || findPlaced(blocks, id)?.slots.length) return null;
  const belongs = (slot: Entity) => fieldOf(slot, 'parent') === round;
  // The block is kept as the place to fall back to, should the round never arrive at a peer.
  return {
    block: holder.block,
    parent: round,
    order: orderKeyAt(doc, 'items', shown ?? holder.slots.map((slot) => slot.id), { id, index }, belongs),
  };
}
