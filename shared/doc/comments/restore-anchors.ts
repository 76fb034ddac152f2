// A restore writes the words that it brings back as new characters. Their comments get a new anchor on them.

import type * as Y from 'yjs';
import type { Passage } from '../../domain/comments/comment.ts';
import type { IdRange } from '../../text/crdt/char-ids.ts';
import { findPlace, idsIn, type LineRange, wordsIn } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { textOf } from '../../text/runs.ts';
import { type Entity, entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';
import type { Clocks } from '../written-since.ts';
import { addAnchor, anchorsOf, findPassage } from './anchors.ts';
import { readThreads } from './read-threads.ts';

type Found = Omit<Passage, 'isChanged'>;

/** To be called in a transaction, once the `restored` texts read as in `version`. `known` are the clocks from before. */
export function restoreAnchors(
  doc: Y.Doc,
  version: Y.Doc,
  restored: readonly Y.XmlFragment[],
  known: Clocks,
): void {
  const isNew = ([client, clock, length]: IdRange): boolean => clock + length > (known.get(client) ?? 0);
  const isRestored = (place: Found | null): place is Found => {
    const text = place && itemText(doc, place.item, place.field);
    if (!text || !restored.includes(text)) return false;
    const layout = layoutOf(text);
    return wordsIn(layout, place.ranges) === place.words && idsIn(layout, place.ranges).some(isNew);
  };
  for (const { id, passage, quote } of readThreads(doc)) {
    if (!passage?.isChanged) continue;
    const comment = entityOf(doc, 'comments', id) as Entity;
    const then = findPassage(version, comment, () => true);
    const found = [then?.isChanged ? findQuote(doc, comment, quote) : null, then].find(isRestored);
    if (found) addAnchor(doc, comment, found);
  }
}

/**
 * For a comment on characters that the version does not have, such as those of an earlier restore: its quotation, where that
 * stands once in its line, or else once in its text.
 */
function findQuote(doc: Y.Doc, comment: Entity, quote: string): Found | null {
  const [anchor] = anchorsOf(comment);
  const text = anchor && itemText(doc, anchor[0], anchor[1]);
  if (!text?.length || !anchor || quote === '') return null;
  const [item, field, ids] = anchor;
  const all = layoutOf(text).lines.flatMap(({ spans }, line) => {
    const [said, found] = [textOf(spans), [] as LineRange[]];
    for (let at = said.indexOf(quote); at >= 0; at = said.indexOf(quote, at + 1))
      found.push([line, at, at + quote.length]);
    return found;
  });
  const own = findPlace(text, ids)?.line;
  const ranges = [all.filter(([line]) => line === own), all].find(({ length }) => length === 1);
  return ranges ? { item, field, ranges, words: quote } : null;
}
