// Words that move to another text are copied, and get new ids. Their comments get a second anchor there.

import type * as Y from 'yjs';
import type { Passage } from '../../domain/comments/comment.ts';
import { charsOf, type Layout } from '../../text/crdt/model.ts';
import { findIds, idsIn, type LineRange, wordsIn } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { textOf } from '../../text/runs.ts';
import { findSecrets } from '../confidential.ts';
import { isRemoved } from '../removal.ts';
import { readRows } from '../rows.ts';
import { type Entity, entityOf } from '../schema.ts';
import { allTexts, itemText } from '../texts.ts';
import { clocksOf } from '../written-since.ts';
import { addAnchor, anchorsOf, placeOfText } from './anchors.ts';
import { readThreads } from './read-threads.ts';

/**
 * To be called before words are taken out. The result is to be called in a transaction, once they stand elsewhere, and again
 * after each further paste. A comment does not follow from a confidential item to a public one.
 */
export function followWords(doc: Y.Doc): () => void {
  const known = clocksOf(doc);
  const before = readThreads(doc).flatMap(({ id, passage, isConfidential }) => {
    const text = passage?.words && itemText(doc, passage.item, passage.field);
    return text ? { id, passage, isConfidential, text, layout: layoutOf(text) } : [];
  });
  const isNew = ({ lines }: Layout, [line, from, to]: LineRange): boolean =>
    charsOf(lines[line]?.spans ?? [], from, to).every(
      ({ client, clock }) => clock >= (known.get(client) ?? 0),
    );
  return () => {
    const lost = before.filter(({ id }) => {
      const comment = entityOf(doc, 'comments', id);
      return comment && !isStanding(doc, comment);
    });
    if (lost.length === 0) return;
    const secrets = findSecrets(readRows(doc)).items;
    for (const { id, passage, isConfidential, text, layout } of lost) {
      const comment = entityOf(doc, 'comments', id);
      const pieces = passage.ranges.map((range) => removedAround(layout, layoutOf(text), range));
      const [found] = allTexts(doc).flatMap(
        ({ entity, text: other }): Omit<Passage, 'words' | 'isChanged'>[] => {
          const place = other.length > 0 && !isRemoved(entity) && placeOfText(other);
          if (!place || (isConfidential && !secrets.has(place.item))) return [];
          const ranges = pieces.flatMap((piece) => findCopy(layoutOf(other), piece, isNew));
          return ranges.length > 0 ? [{ ...place, ranges }] : [];
        },
      );
      if (comment && found && !isRemoved(comment)) addAnchor(doc, comment, found);
    }
  };
}

function isStanding(doc: Y.Doc, comment: Entity): boolean {
  return anchorsOf(comment).some(([item, field, ids]) => {
    const text = itemText(doc, item, field);
    return text?.length && findIds(layoutOf(text), ids).length > 0;
  });
}

interface Piece {
  /** All that was taken out of the line there. */
  readonly words: string;
  /** The part of it that has the comment. */
  readonly from: number;
  readonly to: number;
}

function removedAround(before: Layout, now: Layout, [line, from, to]: LineRange): Piece {
  const { length } = textOf(before.lines[line]?.spans ?? []);
  const isGone = (at: number): boolean => findIds(now, idsIn(before, [[line, at, at + 1]])).length === 0;
  let [start, end] = [from, to];
  while (start > 0 && isGone(start - 1)) start -= 1;
  while (end < length && isGone(end)) end += 1;
  // The clipboard may drop the spaces at its ends.
  const spaces = wordsIn(before, [[line, start, end]]).search(/\S|$/);
  const words = wordsIn(before, [[line, start, end]]).trim();
  return { words, from: Math.max(0, from - start - spaces), to: Math.min(words.length, to - start - spaces) };
}

function findCopy(
  layout: Layout,
  { words, from, to }: Piece,
  isNew: (layout: Layout, range: LineRange) => boolean,
): LineRange[] {
  for (const [line, { spans }] of from < to ? layout.lines.entries() : []) {
    const said = textOf(spans);
    for (let at = said.indexOf(words); at >= 0; at = said.indexOf(words, at + 1))
      if (isNew(layout, [line, at, at + words.length])) return [[line, at + from, at + to]];
  }
  return [];
}
