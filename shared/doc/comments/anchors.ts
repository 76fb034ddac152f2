// What ties a comment to its words: the ids of their characters, kept with the comment (RULES.md, D160).

import type * as Y from 'yjs';
import { keyOfType } from '../../crdt/internals.ts';
import { MAX_COMMENT, type Passage } from '../../domain/comments/comment.ts';
import type { ItemId } from '../../domain/ids.ts';
import { type IdRange, isTuples } from '../../text/crdt/char-ids.ts';
import { findIds, findRetyped, idsIn, type LineRange, wordsIn } from '../../text/crdt/passages.ts';
import { layoutOf } from '../../text/crdt/read/text-index.ts';
import { MAX_FIELD } from '../check-document.ts';
import * as read from '../read-fields.ts';
import { type Entity, entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';

export type Anchor = readonly [item: ItemId, field: Passage['field'], ids: readonly IdRange[]];
export type PassagePlace = Pick<Passage, 'item' | 'field' | 'ranges'>;

/** The latest first. Words that were moved to another text keep their earlier anchor, for when that is undone. */
export function anchorsOf(comment: Entity): readonly Anchor[] {
  try {
    const anchors: unknown = JSON.parse(read.text(comment.get('anchor')) || '[]');
    return Array.isArray(anchors) ? anchors.filter(isAnchor) : [];
  } catch {
    return [];
  }
}

function isAnchor(value: unknown): value is Anchor {
  const [item, field, ids] = Array.isArray(value) ? value : [];
  return typeof item === 'string' && (field === 'prep' || field === 'minutes') && isTuples(ids, 3);
}

export function addAnchor(doc: Y.Doc, comment: Entity, { item, field, ranges }: PassagePlace): void {
  const text = itemText(doc, item, field);
  const anchors = [[item, field, text ? idsIn(layoutOf(text), ranges) : []], ...anchorsOf(comment)];
  while (JSON.stringify(anchors).length > MAX_FIELD) anchors.pop();
  comment.set('anchor', JSON.stringify(anchors));
}

/** Where a comment's words stand now; `null` for a comment that is not on a passage. */
export function findPassage(doc: Y.Doc, comment: Entity, isShown: (item: ItemId) => boolean): Passage | null {
  const quote = read.text(comment.get('quote'));
  const passages = anchorsOf(comment).map(([item, field, ids]): Passage => {
    const text = itemText(doc, item, field);
    if (!text?.length) return { item, field, ranges: [], words: '', isChanged: true };
    const own = findIds(layoutOf(text), ids);
    // Equal words nearby may be the very ones that a suggestion to delete a repetition means to keep.
    const ranges = own.length > 0 || comment.has('replacement') ? own : findRetyped(text, ids, quote);
    const words = wordsIn(layoutOf(text), ranges);
    // Only a space that was selected with the words is left. Without it they count as changed, so nothing is overwritten.
    const retyped = /^\s+$/.test(words) ? findRetyped(text, ids, quote.trim()) : [];
    if (retyped.length > 0) return { item, field, ranges: retyped, words: quote.trim(), isChanged: true };
    return { item, field, ranges, words, isChanged: words === '' || words !== quote };
  });
  const shown = passages.filter(({ item }) => isShown(item));
  return shown.find(({ words }) => words !== '') ?? passages[0] ?? null;
}

/** Words as they were when somebody selected them. They may change while the comment is being written. */
export interface Selected {
  readonly anchor: Anchor;
  readonly quote: string;
}

/** From its JSON; `null` for anything else. */
export function parseSelected(json: string): Selected | null {
  try {
    const { anchor, quote } = JSON.parse(json);
    return isAnchor(anchor) && typeof quote === 'string' ? { anchor, quote } : null;
  } catch {
    return null;
  }
}

/** As much of `ranges` as a comment can be about. `null` where they have no words, or the text is not an item's. */
export function selectWords(text: Y.XmlFragment, ranges: Passage['ranges']): Selected | null {
  const [place, layout] = [placeOfText(text), layoutOf(text)];
  let left = MAX_COMMENT;
  const taken = ranges.flatMap(([line, from, to]): LineRange[] => {
    const length = Math.min(to - from, left);
    left -= length;
    return length > 0 ? [[line, from, from + length]] : [];
  });
  const ids = idsIn(layout, taken);
  const quote = wordsIn(layout, findIds(layout, ids));
  return place && quote.trim() !== '' ? { anchor: [place.item, place.field, ids], quote } : null;
}

/** The item and field of a text; `null` for any other text. */
export function placeOfText(text: Y.XmlFragment): Pick<Passage, 'item' | 'field'> | null {
  const field = keyOfType(text);
  const item = keyOfType(text.parent);
  const isOfItem = text.doc && item && entityOf(text.doc, 'items', item) === text.parent;
  return isOfItem && (field === 'prep' || field === 'minutes') ? { item: item as ItemId, field } : null;
}
