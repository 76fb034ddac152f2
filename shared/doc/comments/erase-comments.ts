import type * as Y from 'yjs';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { readMeeting } from '../read-meeting.ts';
import { isRemoved } from '../removal.ts';
import { entityOf, rootOf } from '../schema.ts';
import { findPassage } from './anchors.ts';

/**
 * Takes out the words of deleted comments, and each quotation that the text no longer has as it stands. To be called in a
 * transaction. It only deletes, so it brings back nothing that somebody else has removed.
 */
export function eraseCommentCopies(doc: Y.Doc): void {
  const items = new Set(agendaItems(readMeeting(doc).days).map(({ id }) => id));
  for (const id of rootOf(doc, 'comments').keys()) {
    const comment = entityOf(doc, 'comments', id);
    if (!comment) continue;
    if (isRemoved(comment)) for (const field of ['text', 'replacement', 'mentions']) comment.delete(field);
    const passage = findPassage(doc, comment, (item) => items.has(item));
    if (!passage || passage.isChanged || !items.has(passage.item)) comment.delete('quote');
  }
}
