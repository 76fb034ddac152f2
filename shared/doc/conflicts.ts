import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { entityOf, textFieldsOf } from './schema.ts';
import { fragment } from './texts.ts';

/** How many unresolved conflicts an item's notes and minutes have. */
export function countConflicts(doc: Y.Doc, item: ItemId): number {
  const entity = entityOf(doc, 'items', item);
  const texts = entity ? textFieldsOf('items', entity).map((field) => fragment(entity.get(field))) : [];
  return texts
    .flatMap((text) => (text?.length ? layoutOf(text).lines : []))
    .flatMap((line) => conflictsIn(doc, line)).length;
}
