import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { itemText } from './texts.ts';

/** How many unresolved conflicts an item's notes and minutes have. */
export function countConflicts(doc: Y.Doc, item: ItemId): number {
  const texts = [itemText(doc, item, 'prep'), itemText(doc, item, 'minutes')];
  return texts
    .flatMap((text) => (text?.length ? layoutOf(text).lines : []))
    .flatMap((line) => conflictsIn(doc, line)).length;
}
