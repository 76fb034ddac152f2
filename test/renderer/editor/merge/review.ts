// Comments and suggestions in the random merges.
import { expect } from 'vitest';
import { openSuggestions, readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import type { CommentId } from '../../../../shared/domain/ids.ts';
import type { Pick } from '../at-random/hands.ts';
import { accept, comment, suggest } from '../comments/steps.ts';
import { type Edit, viewOf } from './intent.ts';
import type { Peer } from './peer.ts';
import { perform } from './perform.ts';

export class Review {
  readonly #words = new Map<CommentId, string>();

  /** Comments on a word, suggests another for it, or accepts a suggestion, which is an edit. */
  step(peer: Peer, newWord: () => string, pick: Pick): Edit[] {
    const open = openSuggestions(peer.doc).find(({ passage }) => passage?.isChanged === false);
    if (open && pick(2) === 0) {
      const run = () => expect(accept(peer, open.id)).toBe('accepted');
      return [
        perform(peer.select(open.quote), { weight: 0, inline: true, deletes: true, run }, newWord, pick),
      ];
    }
    const words = viewOf(peer.content).lines.flat();
    const word = words[pick(words.length || 1)];
    if (word)
      this.#words.set(
        pick(2) === 0 ? comment(peer.select(word)) : suggest(peer.select(word), newWord()),
        word,
      );
    return [];
  }

  /** No thread is lost, everybody has the same ones, and none has strayed to other words. */
  check(peers: readonly Peer[], reloaded: Peer): void {
    const threads = readThreads(reloaded.doc);
    expect(new Map(threads.map(({ id, quote }) => [id, quote]))).toEqual(this.#words);
    for (const peer of peers) expect(readThreads(peer.doc)).toEqual(threads);
    const shown = viewOf(reloaded.content).lines.flat();
    for (const { quote, passage } of threads.filter(({ state }) => state === 'open'))
      if (shown.includes(quote)) expect(passage?.words).toContain(quote.trim());
  }
}
