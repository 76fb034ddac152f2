// Whom a comment concerns: those it mentions, and those who took part in its thread before it.

import type { CommentId, ItemId, PersonId, ProposalId } from '../ids.ts';
import type { Comment } from './comment.ts';
import { threadsOf } from './threads.ts';

/** Characters of a comment that lists show. */
const EXCERPT = 200;

export interface CommentLine extends Pick<Comment, 'id' | 'by' | 'at' | 'text' | 'author'> {
  readonly thread: CommentId;
  readonly on: { readonly item: ItemId } | { readonly proposal: ProposalId };
  readonly mentions: readonly PersonId[];
  /** Who wrote, or was mentioned, earlier in the thread. */
  readonly followers: readonly PersonId[];
}

/** Of a record's open threads, the comments that concern somebody. */
export function commentLines(comments: readonly Comment[]): CommentLine[] {
  return threadsOf(comments).flatMap(({ id: thread, first, rest, state }) => {
    const { passage, proposal } = first;
    const on = passage ? { item: passage.item } : proposal && { proposal };
    if (!on || state !== 'open') return [];
    const earlier = new Set<PersonId>();
    return [first, ...rest].flatMap(({ id, by, at, text, author, mentions = [] }) => {
      const followers = [...earlier];
      for (const person of author ? [author, ...mentions] : mentions) earlier.add(person);
      if (text === '' || mentions.length + followers.length === 0) return [];
      return {
        id,
        by,
        at,
        text: text.slice(0, EXCERPT),
        ...(author && { author }),
        thread,
        on,
        mentions,
        followers,
      };
    });
  });
}

/** Why it is shown to a person; never for their own words. */
export function reasonOf(
  { author, mentions, followers }: CommentLine,
  isMe: (ids: readonly PersonId[]) => boolean,
): 'mention' | 'reply' | null {
  if (author && isMe([author])) return null;
  if (isMe(mentions)) return 'mention';
  return isMe(followers) ? 'reply' : null;
}
