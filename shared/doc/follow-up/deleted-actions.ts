import type * as Y from 'yjs';
import type { ActionLine } from '../../domain/registers/register-lines.ts';
import { indexOf } from '../../text/crdt/read/text-index.ts';
import { findSecrets } from '../confidential.ts';
import { readRows } from '../rows.ts';
import { movedLinesOf } from '../schema.ts';
import { allTexts } from '../texts.ts';

/**
 * The ids of the action items that were public when their lines were deleted. A line that was cut or moved does not count,
 * because it may live on in a closed session.
 */
export function deletedActions(doc: Y.Doc, present: readonly ActionLine[]): readonly string[] {
  const kept = new Set<unknown>(present.map(({ id }) => id));
  const gone = allTexts(doc).flatMap(({ root, id: item, text }) =>
    (root === 'items' && text.length > 0 ? indexOf(text).strands() : []).flatMap(({ segments, edits }) =>
      segments.flatMap(({ id: segment, fields: { id, type } }) => {
        if (typeof id !== 'string' || type === 'decision' || type === 'motion' || kept.has(id)) return [];
        const hasLeft = Boolean(movedLinesOf(doc).get(segment)) || edits.some(({ kind }) => kind === 'cut');
        return { id, item, hasLeft };
      }),
    ),
  );
  if (gone.length === 0) return [];
  const { items } = findSecrets(readRows(doc));
  const doubtful = gone.flatMap(({ id, item, hasLeft }) => (items.has(item) || hasLeft ? id : []));
  return [...new Set(gone.map(({ id }) => id))].filter((id) => !doubtful.includes(id)).sort();
}
