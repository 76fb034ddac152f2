// Whoever deletes much leaves a note in the document (RULES.md, D170). A note has ids only: the words are the hidden
// characters and removed items that it names.

import * as v from 'valibot';
import type * as Y from 'yjs';
import type { ItemId } from '../../domain/ids.ts';
import { isCount } from '../../text/crdt/char-ids.ts';
import { type Deletion, hiddenLines, shownLines } from '../../text/crdt/deletion.ts';
import type { SharedText } from '../../text/crdt/model.ts';
import { indexOf, layoutOf } from '../../text/crdt/read/text-index.ts';
import { isRemoved } from '../removal.ts';
import { entityOf, largeDeletionsOf, REMOVED } from '../schema.ts';
import { allTexts, fragment, itemText } from '../texts.ts';

const MANY_LINES = 6;
const MANY_LETTERS = 1_000;
/** This many letters are much if they were all of a text. */
const WHOLE_TEXT = 200;
/** Shorter lines are often equal by chance. */
export const DISTINCTIVE = 20;
/** Bounds the search for words that were pasted into the middle of a line. */
const MAX_SEARCHES = 50;

const count = v.custom<number>(isCount);
const NOTE = v.object({
  client: count,
  clock: count,
  until: count,
  /** The text that was deleted from; `null` where whole items were. */
  place: v.nullable(
    v.object({ root: v.picklist(['items', 'proposals']), id: v.string(), field: v.string() }),
  ),
  items: v.array(v.string()),
  isWhole: v.boolean(),
  isCut: v.boolean(),
  wasConfidential: v.boolean(),
  reshaped: v.array(v.tuple([v.string(), v.record(v.string(), v.unknown())])),
  unseen: v.array(v.tuple([count, count, count])),
});

export type DeletionNote = Deletion & Omit<v.InferOutput<typeof NOTE>, keyof Deletion>;

export interface LargeDeletion {
  readonly id: string;
  /** The Yjs client of the person who deleted (writers.ts). */
  readonly client: number;
  /** The titles of the items or the proposal concerned. */
  readonly titles: readonly string[];
  readonly lines: number;
  /** The lines went to the clipboard, so they may be about to be pasted. */
  readonly isCut: boolean;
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
  const text = place && fragment(entityOf(doc, place.root, place.id)?.get(place.field));
  return text && layoutOf(text).unknown.length === 0 ? text : null;
}

export function removedItems(doc: Y.Doc, { items, client }: DeletionNote): ItemId[] {
  return (items as ItemId[]).filter((id) => {
    const item = entityOf(doc, 'items', id);
    return item?._map.get(REMOVED)?.id.client === client && isRemoved(item);
  });
}

/** How many lines a deletion has cost. It is 0 unless much of it is still hidden, and is not shown elsewhere either. */
export function countLost(doc: Y.Doc, note: DeletionNote): number {
  const text = textOfNote(doc, note);
  const lines = text
    ? hiddenLines(indexOf(text), note)
    : removedItems(doc, note)
        .flatMap((id) => (['prep', 'minutes'] as const).flatMap((field) => itemText(doc, id, field) ?? []))
        .flatMap((each) => shownLines(layoutOf(each)));
  return isMuch(lines, note.isWhole) && isMuch(shownNowhere(doc, lines), note.isWhole) ? lines.length : 0;
}

/** A copy from the clipboard or from a saved version has no link to its original, so words are compared. */
function shownNowhere(doc: Y.Doc, lines: readonly string[]): readonly string[] {
  const shown = allTexts(doc).flatMap(({ entity, text }) =>
    text.length === 0 || isRemoved(entity) ? [] : shownLines(layoutOf(text)),
  );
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
  return [...largeDeletionsOf(doc).keys()].flatMap((id) => {
    const note = readNote(doc, id);
    const lines = note && isWanted(id, note.client) ? countLost(doc, note) : 0;
    if (!note || lines === 0) return [];
    const { client, isCut, place } = note;
    const titles = (place ? [place.id] : removedItems(doc, note))
      .map((each) => entityOf(doc, place?.root ?? 'items', each)?.get('title'))
      .map((title) => (typeof title === 'string' ? title : ''));
    return { id, client, titles, lines, isCut };
  });
}
