// Inserts, formats and erases characters, and splits a strand between two of them. Characters are named by id.

import * as Y from 'yjs';
import { findItem } from '../../../crdt/internals.ts';
import { sameValue } from '../../flatten.ts';
import { type Formats, type Run, textOf } from '../../runs.ts';
import { type CharId, keyOf, sameId, toRanges } from '../char-ids.ts';
import { storedId } from '../legacy/overlay.ts';
import { runsTogether } from '../merge/words.ts';
import { type Char, charsOf, isVisible, offsetOf, type Segment } from '../model.ts';
import { indexInText } from '../read/spans.ts';
import type { TextIndex } from '../read/text-index.ts';
import { isTyping, noteContext } from './context.ts';
import { addOverlay, writableText } from './strands.ts';

/** The character after which to insert, or the segment at whose start to insert. */
export type InsertionPoint = Char | Segment;

/** Gives the last character inserted. For `isLocal`, see `Touch`. */
export function insertRuns(
  index: TextIndex,
  point: InsertionPoint,
  runs: readonly Run[],
  isLocal = false,
): CharId | null {
  if (runs.length === 0) return null;
  const place = 'spans' in point ? (point.marker ?? index.strand(point.strand).spans[0]) : point;
  noteContext(index, point.strand, { chars: place ? [place] : [], isLocal });
  return insertAfter(index, point, runs);
}

/** Inserts without noting what was seen since the last edit. */
export function insertAfter(index: TextIndex, point: InsertionPoint, runs: readonly Run[]): CharId {
  const { segment, offset: asked } = resolve(index, point);
  const offset = replacedAt(index.doc, segment, asked);
  const [next] = charsOf(segment.spans, offset, offset + 1);
  // A replacement goes inside what it replaces, so that what others add on either side stays on that side.
  const [deletion, ...others] = next?.hiddenBy ?? [];
  const first = deletion && segment.spans.find(({ hiddenBy }) => hiddenBy.includes(deletion));
  const isInside =
    !('spans' in point) && deletion && point.client === deletion.client && point.clock > deletion.clock;
  const replaces =
    !isInside &&
    next &&
    first &&
    sameId(first, next) &&
    others.length === 0 &&
    deletion.client === index.doc.clientID;
  const [previous] = charsOf(segment.spans, offset - 1, offset);
  const rest = deletion
    ? segment.spans.slice(segment.spans.findIndex((span) => sameId(span, next as Char)))
    : [];
  // A new word goes behind all that somebody else is typing or retyping there.
  const startsWord =
    isTyping(index) &&
    !replaces &&
    previous?.client !== index.doc.clientID &&
    !previous?.hiddenBy.length &&
    !runsTogether(previous?.text ?? '', textOf(runs));
  const end = rest.findIndex(
    (span) => isVisible(span) || span.hiddenBy.some(({ client }) => client === index.doc.clientID),
  );
  const retyped = textOf(rest.slice(0, end < 0 ? undefined : end)).length;
  const inside = replaces ? (/[\uD800-\uDBFF]/.test(next.text) ? 2 : 1) : 0;
  let { text, at } = locate(index, segment, offset + (startsWord ? retyped : inside));
  // Among overlays, another one's text may be woven in before a tombstone.
  const isWoven = index.source(segment.strand).texts.length > 1;
  for (const run of runs) {
    if (isWoven || isTyping(index)) insertRun(text, at, run, startsWord && !isWoven, isWoven);
    else text.insert(at, run.text, { ...run.formats });
    at += run.text.length;
  }
  return Y.createRelativePositionFromTypeIndex(text, at, -1).item as CharId;
}

/**
 * Where the hidden characters begin that an insertion at `offset` replaces: those of the writer's last deletion, if they have
 * typed nothing here since. Those of earlier deletions may come first.
 */
function replacedAt({ clientID }: Y.Doc, { spans }: Segment, offset: number): number {
  const typed = spans.reduce((last, span) => Math.max(last, span.client === clientID ? span.clock : -1), -1);
  let latest = { start: offset, clock: -1 };
  let at = 0;
  /** Of a word that is deleted letter by letter. */
  let start: number | null = null;
  for (const { text, hiddenBy } of spans) {
    const [edit, other] = hiddenBy;
    if (at + text.length > offset && !edit) break;
    const isOwn = at >= offset && !other && edit?.client === clientID && edit.kind === 'delete';
    const isReplaced = isOwn && edit.clock > typed;
    if (isReplaced && edit.clock > latest.clock) latest = { start: start ?? at, clock: edit.clock };
    start = isReplaced && /^\S$/.test(text) ? (start ?? at) : null;
    at += text.length;
  }
  return latest.start;
}

/**
 * A typist writes in front of a tombstone of their own, and somebody else's new word goes behind it. So the letters that are
 * still on their way stay with their word, where Yjs would order them by client id.
 */
function insertRun(text: Y.Text, at: number, run: Run, isBehind: boolean, isWoven: boolean): void {
  const doc = text.doc as Y.Doc;
  const transaction = doc._transaction as Y.Transaction;
  const previous = at > 0 ? Y.createRelativePositionFromTypeIndex(text, at, -1).item : null;
  let left = previous && Y.getItemCleanEnd(transaction, doc.store, previous);
  const right = (): Y.Item | null => (left ? left.right : text._start);
  const insert = (content: Y.Item['content']): void => {
    const id = Y.createID(doc.clientID, Y.getState(doc.store, doc.clientID));
    new Y.Item(id, left, left?.lastId ?? null, right(), right()?.id ?? null, text, null, content).integrate(
      transaction,
      0,
    );
  };
  while (isBehind && right()?.deleted) left = right();
  const inherited: Record<string, unknown> = {};
  for (let item = text._start, end = right(); item && item !== end; item = item.right)
    if (!item.deleted && item.content instanceof Y.ContentFormat)
      inherited[item.content.key] = item.content.value;
  const changes = Object.keys({ ...inherited, ...run.formats }).filter(
    (name) => !sameValue(inherited[name], run.formats[name]),
  );
  if (changes.length > 0 && !isWoven) {
    text.insert(at, run.text, { ...run.formats });
    return;
  }
  if (!right()?.deleted) insert(new Y.ContentDeleted(1));
  insert(new Y.ContentString(run.text));
  text._searchMarker?.splice(0);
  for (const name of changes) text.format(at, run.text.length, { [name]: run.formats[name] ?? null });
}

/** Inserts a space in front of a word, in the word's own overlay: the word before it may still be growing. */
export function spaceBefore(index: TextIndex, char: Char): void {
  noteContext(index, char.strand, { chars: [char] });
  const placeIn = (text: Y.Text): number => indexInText(text, storedId(text, char));
  const text =
    index.source(char.strand).texts.findLast((one) => placeIn(one) >= 0) ?? addOverlay(index, char.strand);
  text.insert(placeIn(text), ' ', { ...char.formats });
  index.invalidate(char.strand);
}

export function splitBefore(index: TextIndex, char: Char): void {
  noteContext(index, char.strand, { chars: [char] });
  const { segment, offset } = resolve(index, char);
  const taken = new Set(index.strand(char.strand).segments.map(({ marker }) => marker?.marker));
  let split = keyOf(char);
  for (let n = 1; taken.has(split); n += 1) split = `${keyOf(char)}+${n}`;
  const { text, at } = locate(index, segment, offset - 1);
  text.insertEmbed(at, { split }, { ...char.formats });
}

/** Sets or, with `null`, clears formats. `chars` are of one strand, in order. */
export function formatChars(
  index: TextIndex,
  chars: readonly Char[],
  change: Readonly<Record<string, Formats[string] | null>>,
): void {
  const strand = chars[0]?.strand;
  if (strand === undefined) return;
  const { texts, legacy } = index.source(strand);
  if (legacy && chars.some((char) => texts.every((text) => indexInText(text, storedId(text, char)) < 0)))
    addOverlay(index, strand);
  for (const text of index.source(strand).texts)
    for (const [, at, length] of stretchesIn(text, chars)) text.format(at, length, change);
  index.invalidate(strand);
}

/** Deletes characters for good, from their strand and from the schema 1 element that they came from. */
export function eraseChars(index: TextIndex, chars: readonly Char[]): void {
  const holders = new Set<Y.Text | Y.XmlElement>();
  for (const char of chars) {
    index.invalidate(char.strand);
    for (const text of index.source(char.strand).texts) holders.add(text);
    const parent = findItem(index.doc, char)?.parent;
    if (parent instanceof Y.XmlText || (parent instanceof Y.XmlElement && char.text === '\n'))
      holders.add(parent);
  }
  for (const holder of holders)
    for (const [, at, length] of stretchesIn(holder, chars).reverse()) holder.delete(at, length);
}

/** The indexes that `ids` have in `holder`, as ascending ranges. */
function stretchesIn(holder: Y.Text | Y.XmlElement, ids: readonly CharId[]): ReturnType<typeof toRanges> {
  const indexes = ids.map((id) => indexInText(holder, holder instanceof Y.Text ? storedId(holder, id) : id));
  return toRanges(
    indexes
      .filter((at) => at >= 0)
      .sort((a, b) => a - b)
      .map((clock) => ({ client: 0, clock })),
  );
}

/** The point in the strand as it is now. Offsets count hidden characters. */
function resolve(index: TextIndex, point: InsertionPoint): { segment: Segment; offset: number } {
  for (const segment of index.strand(point.strand).segments) {
    if ('spans' in point) {
      if (segment.id === point.id) return { segment, offset: 0 };
    } else {
      const offset = offsetOf(segment.spans, point) + 1;
      if (offset > 0) return { segment, offset };
    }
  }
  throw new Error('The insertion point is not in its strand');
}

/** Among overlays, the last one that has the preceding character: nothing is then woven in between. */
function locate(
  index: TextIndex,
  { strand, spans, marker }: Segment,
  offset: number,
): { text: Y.Text; at: number } {
  const isStored = ({ ghost }: Char): boolean => !ghost;
  const previous =
    charsOf(spans, offset - 1, offset).find(isStored) ??
    charsOf(spans, 0, offset).findLast(isStored) ??
    marker;
  const last = writableText(index, strand);
  if (!previous) return { text: last, at: 0 };
  const after = (text: Y.Text): number => indexInText(text, storedId(text, previous)) + 1;
  const text = index.source(strand).texts.findLast((one) => after(one) > 0) ?? addOverlay(index, strand);
  return { text, at: after(text) };
}
