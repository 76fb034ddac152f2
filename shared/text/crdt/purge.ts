// Erases soft-deleted text for good, so that it is no longer in the document's bytes.

import { conflictsIn } from './conflicts.ts';
import { DELETION, type Deletion, type SharedText } from './model.ts';
import { indexOf, isStrandText } from './read/text-index.ts';
import { eraseChars } from './write/chars.ts';
import { hiddenChars } from './write/deletions.ts';

/** The text reads the same afterwards. Strands with an open conflict keep both readings. To be called in a transaction. */
export function purgeText(text: SharedText, isDue: (deletion: Deletion) => boolean): void {
  const hasDeletions = (child: unknown): boolean =>
    isStrandText(child) && [...child._map].some(([key, item]) => key[0] === DELETION && !item.deleted);
  if (!text.toArray().some(hasDeletions)) return;
  const index = indexOf(text);
  if (index.layout().unknown.length > 0) return;
  for (const strand of index.strands()) {
    const due = strand.deletions.filter(isDue);
    if (due.length === 0 || conflictsIn(index.doc, strand).length > 0) continue;
    for (const deletion of due) {
      eraseChars(index, hiddenChars(strand, deletion));
      for (const holder of strand.texts) holder.removeAttribute(deletion.key);
    }
  }
}
