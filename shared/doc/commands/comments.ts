import type * as Y from 'yjs';
import type { CommentAction } from '../../domain/comments/comment.ts';
import { isOpenSuggestion, type Thread } from '../../domain/comments/threads.ts';
import type { CommentId, NewId, PersonId, ProposalId } from '../../domain/ids.ts';
import type { Comment } from '../../domain/meeting.ts';
import type { Instant } from '../../domain/time.ts';
import { replaceRange } from '../../text/crdt/passages.ts';
import { editEntity, removeEntity } from '../change.ts';
import type { Selected } from '../comments/anchors.ts';
import { isOnShown, listThreads, readThreads } from '../comments/read-threads.ts';
import { writeComment } from '../comments/write-comment.ts';
import { command } from '../entity.ts';
import { findEntity } from '../locate.ts';
import { readMeeting } from '../read-meeting.ts';
import { keepSeeded } from '../removal.ts';
import { readRow } from '../rows.ts';
import { entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';

/** Who does it, and when. */
export type Signature = Pick<Comment, 'by' | 'at' | 'author'>;
export type Written = Signature & Pick<Comment, 'text' | 'mentions'>;

/** `null` when the proposal is gone. */
export function addComment(
  doc: Y.Doc,
  newId: NewId,
  proposal: ProposalId,
  fields: Written,
): CommentId | null {
  return findEntity(doc, 'proposals', proposal) ? add(doc, newId, { proposal, ...fields }) : null;
}

/** With a `replacement` it is a suggestion; '' suggests deleting the words. It is kept even if the item is gone. */
export function commentOnPassage(
  doc: Y.Doc,
  newId: NewId,
  { anchor, quote }: Selected,
  fields: Written & Pick<Comment, 'replacement'>,
): CommentId {
  return command(doc, () => {
    const id = add(doc, newId, { proposal: null, ...fields });
    const comment = entityOf(doc, 'comments', id);
    comment?.set('anchor', JSON.stringify([anchor]));
    comment?.set('quote', quote);
    keepSeeded(entityOf(doc, 'items', anchor[0]));
    return id;
  });
}

/** Also to a comment that was deleted. `null` when its proposal is gone. */
export function addReply(doc: Y.Doc, newId: NewId, thread: CommentId, fields: Written): CommentId | null {
  return append(doc, newId, thread, fields);
}

/** Resolves, reopens or rejects; false when the thread is gone. */
export function markThread(
  doc: Y.Doc,
  newId: NewId,
  thread: CommentId,
  action: Exclude<CommentAction, 'accept' | 'edit'>,
  signature: Signature,
): boolean {
  return append(doc, newId, thread, { ...signature, text: '', action }) !== null;
}

/** `changed`: the words are not those that the suggestion was made for. `gone`: they, or the open suggestion, are not there. */
export type Acceptance = 'accepted' | 'changed' | 'gone';

/** One step to undo. Words that have changed since are never replaced. */
export function acceptSuggestion(doc: Y.Doc, newId: NewId, id: CommentId, signature: Signature): Acceptance {
  const thread = readThreads(doc).find((each) => each.id === id);
  const passage = thread && isOpenSuggestion(thread) ? thread.passage : null;
  const [text, range] = [passage && itemText(doc, passage.item, passage.field), passage?.ranges[0]];
  if (!passage || !text || !range) return 'gone';
  if (passage.isChanged || passage.ranges.length > 1) return 'changed';
  command(doc, () => {
    replaceRange(text, range, thread?.first.replacement ?? '');
    append(doc, newId, id, { ...signature, text: '', action: 'accept' });
  });
  return 'accepted';
}

/** With an `editor`, an open thread notes the edit, so that it stays open if somebody closes it without seeing that. */
export function editComment(
  doc: Y.Doc,
  id: CommentId,
  text: string,
  mentions?: readonly PersonId[],
  editor?: { readonly newId: NewId; readonly signature: Signature },
): boolean {
  return command(doc, () => {
    if (!editEntity(doc, 'comments', id, { text, mentions: mentions?.join(' ') })) return false;
    const thread = threadWith(doc, id);
    if (editor && thread?.state === 'open')
      append(doc, editor.newId, thread.id, { ...editor.signature, text: '', action: 'edit' });
    return true;
  });
}

/** Its replies stay. */
export function removeComment(doc: Y.Doc, id: CommentId): boolean {
  return removeEntity(doc, 'comments', id);
}

function add(doc: Y.Doc, newId: NewId, fields: Omit<Comment, 'id'>): CommentId {
  const id = newId() as CommentId;
  command(doc, () => writeComment(doc, { id, ...fields }));
  return id;
}

function threadWith(doc: Y.Doc, entry: CommentId): Thread | undefined {
  return listThreads(doc, readMeeting(doc)).find(({ first, rest }) =>
    [first, ...rest].some(({ id }) => id === entry),
  );
}

function append(
  doc: Y.Doc,
  newId: NewId,
  parent: CommentId,
  fields: Written & Pick<Comment, 'action'>,
): CommentId | null {
  const meeting = readMeeting(doc);
  const shown = listThreads(doc, meeting).find(({ id }) => id === parent);
  const first = shown?.first ?? (fields.action ? undefined : readRow(doc, 'comments', parent)?.value);
  if (!first || first.parent || !isOnShown(doc, meeting, first)) return null;
  const rest = shown?.rest ?? [];
  // After all that its writer has seen, whatever the clocks say.
  const at = Math.max(fields.at, ...[first, ...rest].map((entry) => entry.at + 1)) as Instant;
  const seen = fields.action && fields.action !== 'edit' && { seen: rest.map(({ id }) => id) };
  return add(doc, newId, { ...fields, ...seen, at, parent, proposal: first.proposal });
}
