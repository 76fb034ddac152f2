// An unsent comment has copies of the words that it is about: its quotation, and the replacement that began as one.
// It is in localStorage, which no worker can reach.

import type * as Y from 'yjs';
import { parseSelected } from '../../../shared/doc/comments/anchors.ts';
import { standingWords } from '../../../shared/doc/comments/erase-comments.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { GAP } from '../../../shared/domain/versions/passages.ts';
import { listEntries, readEntry, UNANSWERED_OFFER, writeEntry } from '../kept-entries.ts';
import type { LibraryDb } from '../library-db.ts';
import { createSettings } from '../settings.ts';
import { entriesKey, storeEntries } from '../stored-entries.ts';

const WORD = /[\p{L}\p{N}]+/gu;

/** Every window follows a new erasure, for its own fields. A repeated one leaves what was typed since. */
export async function eraseFromEntries(
  db: LibraryDb,
  id: MeetingId,
  doc: Y.Doc,
  isNew: boolean,
): Promise<void> {
  const count = erasuresOf(doc).length;
  if (!isNew && (await createSettings(db).get(entriesKey(id))).erasures >= count) return;
  eraseFromDrafts(id, doc);
  await storeEntries(db, id, count);
}

/** Takes out the copies of words that the meeting no longer has. What the user typed stays. */
function eraseFromDrafts(meeting: MeetingId, doc: Y.Doc): void {
  const stored = listEntries(meeting);
  const rewrite = (field: string, lines: readonly string[]): void => {
    if (!writeEntry(meeting, field, lines) && stored.includes(field))
      throw new Error('An unsent entry was not rewritten');
  };
  // The offer has the plan's earlier wording.
  rewrite(UNANSWERED_OFFER, []);
  for (const field of stored.filter((each) => each.endsWith('-words'))) {
    const selected = parseSelected(readEntry(meeting, field)[0] ?? '');
    const standing = selected ? standingWords(doc, selected.anchor) : '';
    // An empty quotation may be another window's work, which this window's fields have yet to hear of.
    if (!selected || (standing !== '' && standing === selected.quote)) continue;
    const gone = new Set(selected.quote.match(WORD));
    for (const word of standing.match(WORD) ?? []) gone.delete(word);
    const replacement = field.replace(/words$/, 'replacement');
    const cut = (line: string): string => line.replace(WORD, (word) => (gone.has(word) ? GAP : word));
    rewrite(replacement, readEntry(meeting, replacement).map(cut));
    rewrite(field, [JSON.stringify({ ...selected, quote: '' })]);
  }
}
