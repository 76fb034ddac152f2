// A closed session's notes on which of its characters is the copy of which character of the open meeting (copied-lines.ts).

import type * as Y from 'yjs';
import {
  type CharId,
  type IdRange,
  idInRanges,
  indexInRanges,
  isTuples,
  keyOf,
  toRanges,
} from '../../text/crdt/char-ids.ts';
import type { Char } from '../../text/crdt/model.ts';
import { closedNotesOf, NOTE } from './closed-items.ts';

/** Returns a function that lists the copies that a session has made of a character. */
export function copiesIn(doc: Y.Doc): (char: CharId) => readonly CharId[] {
  const notes = [...closedNotesOf(doc)].flatMap(([key, value]) => {
    const { from, to } = Object(value);
    const isValid = key.startsWith(NOTE.copied('')) && isTuples(from, 3) && isTuples(to, 3);
    return isValid ? { from: from as IdRange[], to: to as IdRange[] } : [];
  });
  return (char) => notes.flatMap(({ from, to }) => idInRanges(to, indexInRanges(from, char)) ?? []);
}

export function noteCopies(
  doc: Y.Doc,
  pairs: readonly (readonly [from: Char, to: Char | undefined])[],
): void {
  const real = pairs.flatMap(([from, to]) => (to && !from.ghost ? { from, to } : []));
  const [from, to] = [toRanges(real.map((pair) => pair.from)), toRanges(real.map((pair) => pair.to))];
  if (real[0]) closedNotesOf(doc).set(NOTE.copied(keyOf(real[0].to)), { from, to });
}
