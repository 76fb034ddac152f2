import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import { conflictsIn } from '../text/crdt/conflicts.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { closedLines } from './moved-lines.ts';
import { entityOf, textFieldsOf } from './schema.ts';
import { fragment } from './texts.ts';

/** How many unresolved conflicts an item's notes and minutes have. A withheld line is a doubt (late-doubts.ts), and no conflict. */
export function countConflicts(doc: Y.Doc, item: ItemId): number {
  const entity = entityOf(doc, 'items', item);
  const texts = entity ? textFieldsOf('items', entity).map((field) => fragment(entity.get(field))) : [];
  return texts
    .flatMap((text) => {
      if (!text?.length) return [];
      const closed = closedLines(text);
      return layoutOf(text).lines.map((line, i) => (closed.has(i) ? 0 : conflictsIn(doc, line).length));
    })
    .reduce((sum, count) => sum + count, 0);
}
