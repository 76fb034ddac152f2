import type * as Y from 'yjs';
import { filesInTexts } from '../../domain/files/text-files.ts';
import { shownLines } from '../../text/crdt/deletion.ts';
import { indexOf, layoutOf } from '../../text/crdt/read/text-index.ts';
import { undelete } from '../../text/crdt/write/undelete.ts';
import { restoreAttachments } from '../commands/attachments.ts';
import { findSecrets } from '../confidential.ts';
import { command } from '../entity.ts';
import { readRecord } from '../record.ts';
import { clearMark } from '../removal.ts';
import { readRows } from '../rows.ts';
import { entityOf, largeDeletionsOf } from '../schema.ts';
import { allTexts } from '../texts.ts';
import { type DeletionNote, DISTINCTIVE, lossOf, readNote, removedItems, textOfNote } from './read.ts';

/** Brings back what a large deletion took, and keeps all that was written since. False if it is back already, or erased. */
export function restoreDeletion(doc: Y.Doc, id: string): boolean {
  const note = readNote(doc, id);
  if (!note || !lossOf(doc, note)) return false;
  const shown = filesInTexts(readRecord(doc));
  command(doc, () => {
    largeDeletionsOf(doc).delete(id);
    restoreLines(doc, note);
    restoreAttachments(
      doc,
      [...filesInTexts(readRecord(doc))].filter((file) => !shown.has(file)),
    );
  });
  return true;
}

function restoreLines(doc: Y.Doc, note: DeletionNote): void {
  for (const entity of removedItems(doc, note).flatMap((id) => entityOf(doc, 'items', id) ?? []))
    clearMark(entity);
  const [{ place, wasConfidential }, text] = [note, textOfNote(doc, note)];
  if (!place || !text) return;
  const secrets = findSecrets(readRows(doc));
  const isPublic = place.root === 'meta' || !secrets[place.root].has(place.id);
  // The lines may have been deleted so that the rest could be published, or because they belong in a confidential item.
  if (isPublic && wasConfidential && place.root !== 'meta')
    entityOf(doc, place.root, place.id)?.set('confidential', true);
  const secretTexts = allTexts(doc).filter((each) => secrets.items.has(each.id));
  const moved = new Set(secretTexts.flatMap((each) => shownLines(layoutOf(each.text))));
  undelete(
    indexOf(text),
    note,
    (words) => isPublic && !wasConfidential && words.length >= DISTINCTIVE && moved.has(words),
  );
}
