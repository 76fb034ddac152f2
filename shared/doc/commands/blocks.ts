import type * as Y from 'yjs';
import { storedDefaults } from '../../domain/fields/field.ts';
import { BLOCK } from '../../domain/fields/tables.ts';
import type { BlockId, DayId, NewId } from '../../domain/ids.ts';
import type { Block } from '../../domain/meeting.ts';
import { change, editEntity } from '../change.ts';
import { additionFields, aliasesOf, canonicalId, editCopies, isSame } from '../duplicates/copies.ts';
import { addEntity, command, replaceFields } from '../entity.ts';
import { findBlock, findDay, findEntity, orderKeyAt } from '../locate.ts';
import { text } from '../read-fields.ts';
import { readMeeting } from '../read-meeting.ts';
import { markRemoved } from '../removal.ts';
import { entityOf } from '../schema.ts';
import { fieldOf } from '../values.ts';
import { markItemRemoved } from './items.ts';

type BlockPatch = Partial<Omit<Block, 'id' | 'moderators' | 'items'>>;

/** `null` if a peer removed the day. Without `index` the block comes last. */
export function addBlock(
  doc: Y.Doc,
  newId: NewId,
  day: DayId,
  fields: BlockPatch = {},
  index?: number,
): BlockId | null {
  if (!findEntity(doc, 'days', day)) return null;
  const id = newId() as BlockId;
  command(doc, () => {
    const order = orderKeyInDay(doc, day, id, index);
    // Only a day's first block merges: it comes with the day, while further ones are added on purpose.
    const addedAs =
      blocksOf(doc, day).length > 0 ? '' : text(entityOf(doc, 'days', day)?.get('addedAs')) || day;
    addEntity(doc, 'blocks', id, {
      ...storedDefaults(BLOCK),
      ...fields,
      day,
      order,
      ...additionFields(doc, 'blocks', addedAs),
    });
  });
  return id;
}

export function editBlock(doc: Y.Doc, id: BlockId, patch: BlockPatch): boolean {
  return editEntity(doc, 'blocks', id, patch);
}

/** `index` counts the blocks of the day without this one. */
export function moveBlock(
  doc: Y.Doc,
  id: BlockId,
  to: { readonly day: DayId; readonly index: number },
): boolean {
  if (!findEntity(doc, 'days', to.day)) return false;
  return change(doc, 'blocks', id, (block) => {
    replaceFields(block, { day: to.day, order: orderKeyInDay(doc, to.day, id, to.index) });
  });
}

/** Removes the block with all that is shown in it. */
export function removeBlock(doc: Y.Doc, id: BlockId): boolean {
  if (!findEntity(doc, 'blocks', id)) return false;
  const block = findBlock(readMeeting(doc), canonicalId(doc, 'blocks', id));
  if (!block) return false;
  command(doc, () => markBlockRemoved(doc, block));
  return true;
}

export function markBlockRemoved(doc: Y.Doc, block: Block): void {
  for (const item of block.items) markItemRemoved(doc, item);
  editCopies(doc, 'blocks', block.id, markRemoved);
}

function orderKeyInDay(doc: Y.Doc, day: DayId, id: BlockId, index?: number): string {
  const days = aliasesOf(doc, 'days');
  return orderKeyAt(doc, 'blocks', blocksOf(doc, day), { id, index }, (block) =>
    isSame(days, fieldOf(block, 'day'), day),
  );
}

function blocksOf(doc: Y.Doc, day: DayId): readonly BlockId[] {
  return findDay(readMeeting(doc), canonicalId(doc, 'days', day))?.blocks.map((block) => block.id) ?? [];
}
