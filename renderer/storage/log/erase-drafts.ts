// An unsent comment has copies of the words that it is about: its quotation, and the replacement that began as one.
// It is in localStorage, which no worker can reach.

import type * as Y from 'yjs';
import { parseSelected } from '../../../shared/doc/comments/anchors.ts';
import { standingWords } from '../../../shared/doc/comments/erase-comments.ts';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { GAP } from '../../../shared/domain/versions/passages.ts';
import {
  listEntries,
  readEntry,
  readEntryErasures,
  UNANSWERED_OFFER,
  writeEntry,
  writeEntryErasures,
} from '../kept-entries.ts';
import type { LibraryDb } from '../library-db.ts';
import { loadMeeting } from './load-meeting.ts';

const WORD = /[\p{L}\p{N}]+/gu;

/** Takes out the copies of words that the meeting no longer has. What the user typed stays. */
export async function eraseFromDrafts(db: LibraryDb, meeting: MeetingId, doc: Y.Doc): Promise<void> {
  cutCopies(meeting, doc);
  const drafts = { erasures: erasuresOf(doc).length, fields: listEntries(meeting) };
  await db.meetings.update(meeting, {
    drafts: writeEntryErasures(meeting, drafts.erasures) ? drafts : undefined,
  });
}

/**
 * A crash can set localStorage back to before an erasure. That brings back the copies, and also the draft of a comment that was
 * then sent, deleted and erased. Call this at the start, before anything new is typed.
 */
export async function eraseAgainFromDrafts(db: LibraryDb): Promise<void> {
  const setBack = (await db.meetings.toArray()).filter(
    ({ id, drafts }) => drafts && readEntryErasures(id) < drafts.erasures,
  );
  for (const { id, drafts } of setBack)
    for (const field of listEntries(id)) if (!drafts?.fields.includes(field)) writeEntry(id, field, []);
  for (const { id } of setBack) {
    const loaded = await loadMeeting(db, id);
    if (loaded) await eraseFromDrafts(db, id, loaded.doc);
  }
}

function cutCopies(meeting: MeetingId, doc: Y.Doc): void {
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
