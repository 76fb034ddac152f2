// Comments as threads. Resolving, reopening, accepting and rejecting are entries of a thread too, so that what people do
// apart all stays, and a thread's state is derived from them.

import { compare } from '../../base/sorted.ts';
import type { CommentId, ProposalId } from '../ids.ts';
import type { MeetingRecord } from '../meeting.ts';
import type { Comment, Passage } from './comment.ts';

export type ThreadState = 'open' | 'resolved' | 'accepted' | 'rejected';

export interface Thread {
  readonly id: CommentId;
  /** Blank where it was deleted and replies are left. */
  readonly first: Comment;
  /** Replies and actions, oldest first. */
  readonly rest: readonly Comment[];
  readonly state: ThreadState;
}

/** A thread with what it is about. */
export interface PlacedThread extends Thread {
  /** `null` on a proposal. */
  readonly passage: Passage | null;
  /** The words that were commented on; '' once they are erased. */
  readonly quote: string;
  /** Its item's or proposal's. */
  readonly title: string;
  readonly isConfidential: boolean;
  readonly isItemDeleted: boolean;
}

/** It has something to read. */
export function isWritten({ text, replacement }: Comment): boolean {
  return text !== '' || replacement !== undefined;
}

/** Neither accepted nor rejected, on an item that is shown. */
export function isOpenSuggestion({ first, state, isItemDeleted }: PlacedThread): boolean {
  return first.replacement !== undefined && state === 'open' && !isItemDeleted;
}

/** Oldest first. Threads in which nothing is left to read are left out. */
export function threadsOf(comments: readonly Comment[]): Thread[] {
  const sorted = comments.toSorted((a, b) => a.at - b.at || compare(a.id, b.id));
  const replies = new Map<CommentId | undefined, Comment[]>();
  for (const comment of sorted.filter((each) => isWritten(each) || each.action))
    if (!replies.get(comment.parent)?.push(comment)) replies.set(comment.parent, [comment]);
  return sorted.flatMap((first) => {
    const rest = replies.get(first.id) ?? [];
    const isShown = first.parent === undefined && [first, ...rest].some(isWritten);
    return isShown ? { id: first.id, first, rest, state: stateOf(rest) } : [];
  });
}

/** Accepting has changed the text, so it outweighs all else. A reply reopens. */
function stateOf(rest: readonly Comment[]): ThreadState {
  if (rest.some(({ action }) => action === 'accept')) return 'accepted';
  const last = rest.at(-1)?.action;
  if (last === 'reject') return 'rejected';
  return last === 'resolve' ? 'resolved' : 'open';
}

/** What people wrote about a proposal, replies included. */
export function commentsOn({ comments }: Pick<MeetingRecord, 'comments'>, proposal: ProposalId): Comment[] {
  return comments.filter((comment) => comment.proposal === proposal && comment.text !== '');
}
