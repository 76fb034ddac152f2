// Where "Next item starts here" took each line. What a colleague wrote meanwhile in or below those lines stays in the old text
// as a stray line. If the others went to a confidential item, a record has it there too, until somebody decides.
// The strays of a cut and paste (cut-lines.ts), and lines whose writer had missed a move (late-lines.ts), are treated the same.
// A closed session takes its strays, except the late lines of people who do not read it: those stay where they were written.

import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import type { Char, Line, SharedText } from '../text/crdt/model.ts';
import { baseOrder } from '../text/crdt/read/order.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { isLeaf } from '../text/flatten.ts';
import { textOf } from '../text/runs.ts';
import { closedEntriesOf, closedItems } from './closed/closed-items.ts';
import { wasReader } from './closed/session-readers.ts';
import { placeOfText } from './comments/anchors.ts';
import { findSecrets } from './confidential.ts';
import { cutStrays, cutsOf } from './cut-lines.ts';
import { command } from './entity.ts';
import { type LateLine, lateLines, lineStartsOf, sentencesWith } from './late-lines.ts';
import { readMeeting } from './read-meeting.ts';
import { hasConfidentialItem, readRows } from './rows.ts';
import { entityOf, movedLinesOf, rootOf, runOf } from './schema.ts';
import { itemText } from './texts.ts';
import { unreadEdits } from './unread-edits.ts';

export interface Destination {
  readonly item: ItemId;
  /** The first segment of the line's copy, or '' if none was made. */
  readonly segment: string;
}

/** Follows a line that was moved several times. `null` if it was not moved. */
export function destinationOf(doc: Y.Doc, segment: string): Destination | null {
  let found: Destination | null = null;
  const seen = new Set<string>();
  for (let id = segment; !seen.has(id); id = found.segment) {
    seen.add(id);
    const { item, segment: copy } = Object(movedLinesOf(doc).get(id));
    if (typeof item !== 'string' || typeof copy !== 'string' || !entityOf(doc, 'items', item)) break;
    found = { item: item as ItemId, segment: copy };
  }
  return found;
}

/** Records that a line was moved to `to`, or, if `to` is `null`, that it stays in its text. To be called in a transaction. */
export function noteDestination(doc: Y.Doc, { segments }: Line, to: Destination | null): void {
  for (const { id } of segments) if (movedLinesOf(doc).get(id) !== to) movedLinesOf(doc).set(id, to);
}

/** A sentence that a non-reader added to an older line is a doubt by itself (unread-edits.ts), so the rest of that line is printed. */
function wholeLateLines(text: SharedText, wereKept = false): readonly LateLine[] {
  const late = lateLines(text, wereKept);
  const isUnread = text.doc && late.some(({ first }) => first) ? unreadEdits(text.doc) : null;
  return isUnread ? late.filter(({ first }) => !first || !isUnread(first)) : late;
}

/** The stray lines of a public text that belong with a confidential item, by their index. */
export function withheldLines(text: SharedText): ReadonlyMap<number, ItemId> {
  const { doc } = text;
  const place = doc && text.length > 0 && hasConfidentialItem(doc) && placeOfText(text);
  if (!doc || !place) return new Map();
  const strays = [
    ...wholeLateLines(text).map(({ line, item }) => [line, item] as const),
    ...repairStrays(doc, text),
    ...cutStrays(text).map(({ line, item }) => [line, item] as const),
  ];
  if (strays.length === 0) return new Map();
  const { items } = findSecrets(readRows(doc));
  return new Map(strays.filter(([, item]) => items.has(item) && !items.has(place.item)));
}

const isReaders = (doc: Y.Doc, { item, writer }: LateLine): boolean =>
  writer !== null && wasReader(doc, writer.client, item, writer.at);

/** The lines that are strays as a whole, because they were written among lines that moved. */
function wholeStrays(doc: Y.Doc, text: SharedText): readonly number[] {
  return [...repairStrays(doc, text).keys(), ...cutStrays(text).map(({ line }) => line)];
}

/** By line, what was begun late for a confidential item. */
function secretLateLines(doc: Y.Doc, text: SharedText): ReadonlyMap<number, readonly LateLine[]> {
  const { items } = findSecrets(readRows(doc));
  const late = wholeLateLines(text).filter(({ item }) => items.has(item));
  return Map.groupBy(late, ({ line }) => line);
}

/** The withheld lines that a closed session of their item takes, wholly or in part. */
export function movingLines(text: SharedText): ReadonlyMap<number, ItemId> {
  const { doc } = text;
  const withheld = withheldLines(text);
  if (!doc || withheld.size === 0) return withheld;
  const [lateIn, whole] = [secretLateLines(doc, text), wholeStrays(doc, text)];
  const moves = (at: number, item: ItemId): boolean => {
    const late = lateIn.get(at) ?? [];
    if (late.some((each) => each.item === item && isReaders(doc, each))) return true;
    // An outsider's sentence cannot hold back a line that has to move, but a line that they began is theirs.
    return whole.includes(at) && late.every((each) => each.first || isReaders(doc, each));
  };
  return new Map([...withheld].filter(([at, item]) => moves(at, item)));
}

/**
 * The lines that are withheld only for late sentences, with the characters of those. A move into a closed session takes just
 * them, because it erases what it takes, and the rest of the line was written in public. Where readers and others have
 * added sentences to one line, these are the readers', until they have moved.
 */
export function lateSentences(text: SharedText): ReadonlyMap<number, readonly Char[]> {
  const { doc } = text;
  const withheld = withheldLines(text);
  if (!doc || withheld.size === 0) return new Map();
  const whole = wholeStrays(doc, text);
  return new Map(
    [...secretLateLines(doc, text)].flatMap(([at, all]) => {
      const moving = all.filter((each) => each.item === withheld.get(at) && isReaders(doc, each));
      const late = moving.length > 0 ? moving : all;
      const [line, firsts] = [layoutOf(text).lines[at], late.flatMap(({ first }) => first ?? [])];
      if (!line || !withheld.has(at) || whole.includes(at) || firsts.length < late.length) return [];
      const chars = sentencesWith(line, firsts);
      const isPart = textOf(chars).trim() !== textOf(line.spans).trim();
      return isPart && !line.spans.some(({ ghost, isDisputed }) => ghost || isDisputed) ? [[at, chars]] : [];
    }),
  );
}

/** The withheld lines that are about to move into a closed session. Nobody is shown them or decides about them: a reader's device moves them. */
export function closedLines(text: SharedText): ReadonlyMap<number, ItemId> {
  const moving = movingLines(text);
  if (!text.doc || moving.size === 0) return moving;
  const closed = closedItems(readMeeting(text.doc));
  return new Map([...moving].filter(([, item]) => closed.includes(item)));
}

/** Whether a transaction may have changed which lines of `text` are withheld. */
export function mayWithhold({ doc, changed, changedParentTypes }: Y.Transaction, text: SharedText): boolean {
  const types: ReadonlyMap<unknown, unknown> = changedParentTypes;
  return (
    [text, movedLinesOf(doc), cutsOf(doc), lineStartsOf(doc), runOf(doc), closedEntriesOf(doc)].some((type) =>
      types.has(type),
    ) || [...changed.values()].some((keys) => keys.has('confidential') || keys.has('readers'))
  );
}

/** The texts whose lines a record has under `item`: its own, then those with lines that are withheld for it. */
export function* textsListedUnder(doc: Y.Doc, item: ItemId): Generator<SharedText> {
  const textsOf = (id: ItemId): SharedText[] =>
    (['minutes', 'prep'] as const).flatMap((field) => itemText(doc, id, field) ?? []);
  yield* textsOf(item);
  for (const id of rootOf(doc, 'items').keys())
    yield* textsOf(id as ItemId).filter((text) => [...withheldLines(text).values()].includes(item));
}

function repairStrays(doc: Y.Doc, text: SharedText): ReadonlyMap<number, ItemId> {
  const strays = new Map<number, ItemId>();
  if (movedLinesOf(doc).size === 0) return strays;
  const { lineOf } = layoutOf(text);
  let to: Destination | null = null;
  // A new line is stored directly after the one that its writer saw above it, and shares that one's destination.
  for (const { id, isEmpty, fields } of baseOrder(indexOf(text).strands())) {
    if (movedLinesOf(doc).has(id)) to = destinationOf(doc, id);
    const line = lineOf.get(id);
    if (to && line !== undefined && (!isEmpty || isLeaf(fields))) strays.set(line, to.item);
  }
  return strays;
}

/** The late lines for a confidential item that were made public with `keepLineHere`, by their index. */
export function keptLateLines(text: SharedText): ReadonlyMap<number, readonly LateLine[]> {
  const { doc } = text;
  const place = doc && movedLinesOf(doc).size > 0 && placeOfText(text);
  const kept = place ? wholeLateLines(text, true) : [];
  if (!doc || !place || kept.length === 0) return new Map();
  const [{ items }, withheld] = [findSecrets(readRows(doc)), withheldLines(text)];
  const secret = kept.filter(
    ({ item, line }) => items.has(item) && !items.has(place.item) && !withheld.has(line),
  );
  return Map.groupBy(secret, ({ line }) => line);
}

/** Makes one withheld line public. Those below it stay withheld. */
export function keepLineHere(text: SharedText, kept: number): void {
  const { doc } = indexOf(text);
  const strays = repairStrays(doc, text);
  command(doc, () => {
    for (const { line, key } of [...cutStrays(text), ...lateLines(text)])
      if (line === kept) movedLinesOf(doc).set(key, null);
    for (const [i, line] of layoutOf(text).lines.entries()) {
      const item = strays.get(i);
      if (item) noteDestination(doc, line, i === kept ? null : { item, segment: '' });
    }
  });
}
