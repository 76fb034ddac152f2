// Whoever deletes much, or a whole line of somebody else, leaves a note in the document (RULES.md, D170). A note has ids
// only: the words are the hidden characters and removed items that it names.

import * as v from 'valibot';
import type * as Y from 'yjs';
import { writerOf } from '../../crdt/internals.ts';
import type { ItemId } from '../../domain/ids.ts';
import { isCount } from '../../text/crdt/char-ids.ts';
import {
  type Deletion,
  hiddenLines,
  isRecordOf,
  LEAF,
  segmentsOf,
  shownLines,
} from '../../text/crdt/deletion.ts';
import type { Line, SharedText } from '../../text/crdt/model.ts';
import { indexOf, layoutOf } from '../../text/crdt/read/text-index.ts';
import { isRemoved } from '../removal.ts';
import { entityOf, largeDeletionsOf, overviewOf, REMOVED } from '../schema.ts';
import { allTexts, fragment, itemText } from '../texts.ts';
import { fieldOf } from '../values.ts';
import type { Clocks } from '../written-since.ts';

const MANY_LINES = 6;
const MANY_LETTERS = 1_000;
/** This many letters are much if they were all of a text. */
const WHOLE_TEXT = 200;
/** Shorter lines are often equal by chance. */
export const DISTINCTIVE = 20;
/** Bounds the search for words that were pasted into the middle of a line. */
const MAX_SEARCHES = 50;
const EXCERPT = 80;

const count = v.custom<number>(isCount);
const NOTE = v.object({
  client: count,
  clock: count,
  until: count,
  /** The text that was deleted from, which in `meta` is the overview; `null` where whole items were. */
  place: v.nullable(
    v.object({ root: v.picklist(['items', 'proposals', 'meta']), id: v.string(), field: v.string() }),
  ),
  items: v.array(v.string()),
  isWhole: v.boolean(),
  isCut: v.boolean(),
  /** It took a whole line that somebody else wrote, so it can be restored however small it is. */
  hitsOthers: v.optional(v.boolean()),
  isSmall: v.optional(v.boolean()),
  wasConfidential: v.boolean(),
  reshaped: v.array(v.tuple([v.string(), v.record(v.string(), v.unknown())])),
  unseen: v.array(v.tuple([count, count, count])),
});

export type DeletionNote = Deletion & Omit<v.InferOutput<typeof NOTE>, keyof Deletion>;

export interface LargeDeletion {
  readonly id: string;
  /** The Yjs client of the person who deleted (writers.ts). */
  readonly client: number;
  /** The titles of the items or the proposal concerned. The overview has none. */
  readonly titles: readonly string[];
  readonly lines: number;
  /** The first of the words that are gone. */
  readonly excerpt: string;
  /** The lines went to the clipboard, so they may be about to be pasted. */
  readonly isCut: boolean;
  readonly isLarge: boolean;
}

export function isMuch(lines: readonly string[], isWhole: boolean): boolean {
  const letters = lines.reduce((sum, { length }) => sum + length, 0);
  return lines.length >= MANY_LINES || letters >= (isWhole ? WHOLE_TEXT : MANY_LETTERS);
}

export function readNote(doc: Y.Doc, id: string): DeletionNote | null {
  const { success, output } = v.safeParse(NOTE, largeDeletionsOf(doc).get(id));
  return success ? output : null;
}

/** `null` also for a text with content from a newer version, which is not edited here. */
export function textOfNote(doc: Y.Doc, { place }: DeletionNote): SharedText | null {
  const text =
    place?.root === 'meta'
      ? overviewOf(doc)
      : place && fragment(entityOf(doc, place.root, place.id)?.get(place.field));
  return text && layoutOf(text).unknown.length === 0 ? text : null;
}

export function removedItems(doc: Y.Doc, { items, client }: DeletionNote): ItemId[] {
  return (items as ItemId[]).filter((id) => {
    const item = entityOf(doc, 'items', id);
    return item && writerOf(item, REMOVED) === client && isRemoved(item);
  });
}

export function linesOfItems(doc: Y.Doc, items: readonly ItemId[]): Line[] {
  return items
    .flatMap((id) => (['prep', 'minutes'] as const).flatMap((field) => itemText(doc, id, field) ?? []))
    .flatMap((each) => layoutOf(each).lines);
}

/** Whether a copy at these clocks had any of the words that a deletion hides. For pictures alone, whether it had anything. */
export function hadText(doc: Y.Doc, id: string, clocks: Clocks): boolean {
  const note = readNote(doc, id);
  if (!note) return true;
  const text = textOfNote(doc, note);
  const hidden = text
    ? segmentsOf(indexOf(text))
        .flatMap(({ spans }) => spans)
        .filter(({ hiddenBy }) => hiddenBy.some((edit) => isRecordOf(note, edit)))
    : linesOfItems(doc, removedItems(doc, note)).flatMap(({ spans }) => spans);
  const words = hidden.filter((span) => span.text.trim() !== '');
  return words.length === 0
    ? clocks.size > 0
    : words.some(({ client, clock }) => clock < (clocks.get(client) ?? 0));
}

/** Reads the meeting's lines when they are first needed, and once for any number of notes. */
export function lazyLines(doc: Y.Doc): () => readonly string[] {
  let shown: readonly string[] | undefined;
  return () => {
    shown ??= allTexts(doc).flatMap(({ entity, text }) =>
      text.length === 0 || isRemoved(entity) ? [] : shownLines(layoutOf(text)),
    );
    return shown;
  };
}

interface Loss {
  readonly lines: number;
  /** The deleted lines that are not shown elsewhere either. */
  readonly missing: readonly string[];
  readonly isLarge: boolean;
}

/** What a deletion still hides; `null` if that is not worth restoring. */
export function lossOf(doc: Y.Doc, note: DeletionNote, shown = lazyLines(doc)): Loss | null {
  const text = textOfNote(doc, note);
  const lines = text
    ? hiddenLines(indexOf(text), note)
    : shownLines({ lines: linesOfItems(doc, removedItems(doc, note)) });
  const matters = (some: readonly string[]): boolean =>
    note.hitsOthers ? some.length > 0 : isMuch(some, note.isWhole);
  const missing = matters(lines) ? shownNowhere(shown(), lines) : [];
  return matters(missing) ? { lines: lines.length, missing, isLarge: isMuch(missing, note.isWhole) } : null;
}

/** A copy from the clipboard or from a saved version has no link to its original, so words are compared. */
function shownNowhere(shown: readonly string[], lines: readonly string[]): readonly string[] {
  const copies = new Map<string, number>();
  for (const line of shown) copies.set(line, (copies.get(line) ?? 0) + 1);
  const missing = lines.filter((line) => {
    const left = copies.get(line);
    if (left) copies.set(line, left - 1);
    return !left;
  });
  const isInLine = (line: string): boolean =>
    line.length >= DISTINCTIVE && !copies.has(line) && shown.some((other) => other.includes(line));
  return missing.length > MAX_SEARCHES ? missing : missing.filter((line) => !isInLine(line));
}

/** The large deletions that can be restored. `isWanted` spares the work of reading the others. */
export function readLargeDeletions(
  doc: Y.Doc,
  isWanted: (id: string, client: number) => boolean = () => true,
): LargeDeletion[] {
  return readDeletions(doc, (id, note) => !note.isSmall && isWanted(id, note.client)).filter(
    ({ isLarge }) => isLarge,
  );
}

function excerptOf(lines: readonly string[]): string {
  const letters = [
    ...lines
      .filter((line) => line !== LEAF)
      .join(' / ')
      .slice(0, 4 * EXCERPT),
  ];
  return letters.slice(0, EXCERPT).join('') + (letters.length > EXCERPT ? '…' : '');
}

/** All deletions that can be restored, small ones too. */
export function readDeletions(
  doc: Y.Doc,
  isWanted: (id: string, note: DeletionNote) => boolean = () => true,
): LargeDeletion[] {
  const shown = lazyLines(doc);
  return [...largeDeletionsOf(doc).keys()].flatMap((id) => {
    const note = readNote(doc, id);
    const loss = note && isWanted(id, note) && lossOf(doc, note, shown);
    if (!note || !loss) return [];
    const { lines, missing, isLarge } = loss;
    const { client, isCut, place } = note;
    const root = place?.root ?? 'items';
    const titles = (place ? [place.id] : removedItems(doc, note))
      .flatMap((each) => (root === 'meta' ? [] : [fieldOf(entityOf(doc, root, each), 'title')]))
      .map((title) => (typeof title === 'string' ? title : ''));
    return { id, client, titles, lines, isCut, isLarge, excerpt: excerptOf(missing) };
  });
}
