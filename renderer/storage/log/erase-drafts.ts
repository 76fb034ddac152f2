// An unsent comment has copies of the words that it is about: its quotation, and the replacement that began as one.
// It is in localStorage, which no worker can reach.

import type * as Y from 'yjs';
import { parseSelected } from '../../../shared/doc/comments/anchors.ts';
import { standingWords } from '../../../shared/doc/comments/erase-comments.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { GAP } from '../../../shared/domain/versions/passages.ts';
import { listEntries, readEntry, UNANSWERED_OFFER, writeEntry } from '../kept-entries.ts';

const WORD = /[\p{L}\p{N}]+/gu;

/** Takes out the copies of words that the meeting no longer has. What the user typed stays. */
export function eraseFromDrafts(meeting: MeetingId, doc: Y.Doc): void {
  // The offer has the plan's earlier wording.
  writeEntry(meeting, UNANSWERED_OFFER, []);
  for (const field of listEntries(meeting).filter((each) => each.endsWith('-words'))) {
    const selected = parseSelected(readEntry(meeting, field)[0] ?? '');
    const standing = selected ? standingWords(doc, selected.anchor) : '';
    // An empty quotation may be another window's work, which this window's fields have yet to hear of.
    if (!selected || (standing !== '' && standing === selected.quote)) continue;
    const gone = new Set(selected.quote.match(WORD));
    for (const word of standing.match(WORD) ?? []) gone.delete(word);
    const replacement = field.replace(/words$/, 'replacement');
    const cut = (line: string): string => line.replace(WORD, (word) => (gone.has(word) ? GAP : word));
    writeEntry(meeting, replacement, readEntry(meeting, replacement).map(cut));
    writeEntry(meeting, field, [JSON.stringify({ ...selected, quote: '' })]);
  }
}
