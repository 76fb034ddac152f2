// Writes the notes of large deletions. Everything here is to be called in the transaction that deletes.

import type * as Y from 'yjs';
import { type CharId, keyOf } from '../../text/crdt/char-ids.ts';
import { hiddenLines, shownLines, sideEffects } from '../../text/crdt/deletion.ts';
import type { Layout, SharedText } from '../../text/crdt/model.ts';
import { indexOf } from '../../text/crdt/read/text-index.ts';
import type { Draft } from '../../text/crdt/write/draft.ts';
import { nextId } from '../../text/crdt/write/strands.ts';
import { containersOf } from '../../text/flatten.ts';
import { findSecrets } from '../confidential.ts';
import { LOCAL } from '../origins.ts';
import { readRows } from '../rows.ts';
import { entityOf, largeDeletionsOf, TEXT_FIELDS } from '../schema.ts';
import { fragment } from '../texts.ts';
import { countLost, type DeletionNote, isMuch, readNote } from './read.ts';

/** The state of a text before an edit, or before a run of edits such as a held Backspace. */
export interface DeletionStart {
  readonly text: SharedText;
  readonly first: CharId;
  readonly before: Layout;
}

const PLAIN = { place: null, items: [], reshaped: [], unseen: [], isCut: false, wasConfidential: false };

export function startDeletion(text: SharedText): DeletionStart {
  const index = indexOf(text);
  return { text, first: nextId(index), before: index.layout() };
}

/** Leaves a note if this client has deleted much of the text since the start. A later call extends that note. */
export function noteDeletion({ text, first, before }: DeletionStart, isCut = false): void {
  const index = indexOf(text);
  const { doc } = index;
  const { lines, lineOf } = index.layout();
  const changed = shownLines({
    lines: before.lines.filter(
      (line, i) => line !== lines[i] && line !== lines[lineOf.get(line.segments[0]?.id ?? '') ?? -1],
    ),
  });
  const [id, field] = [text.parent?._item?.parentSub, text._item?.parentSub];
  if (!isMuch(changed, true) || !id || !field) return;
  const deletion = { ...PLAIN, ...first, until: nextId(index).clock, ...sideEffects(index, before) };
  const hidden = hiddenLines(index, deletion);
  if (!isMuch(hidden, true)) return;
  const root = entityOf(doc, 'items', id) === text.parent ? 'items' : 'proposals';
  keepIfLost(doc, {
    ...deletion,
    place: { root, id, field },
    isWhole: hidden.join('').length >= shownLines(before).join('').length,
    isCut,
    wasConfidential: findSecrets(readRows(doc))[root].has(id),
  });
}

/** Runs a command's edit of a text, and leaves a note if it deletes much. */
export function notingDeletion(text: SharedText, edit: () => void): void {
  const start = startDeletion(text);
  (text.doc as Y.Doc).transact(() => {
    edit();
    noteDeletion(start);
  }, LOCAL);
}

/** Call it after removing an item. The items of one command share a note. */
export function noteRemoval(doc: Y.Doc, item: string): void {
  if (TEXT_FIELDS.items.every((field) => !fragment(entityOf(doc, 'items', item)?.get(field))?.length)) return;
  doc.transact(({ meta, beforeState }) => {
    const items: string[] = [...(meta.get(noteRemoval) ?? []), item];
    meta.set(noteRemoval, items);
    const { client, clock: until } = nextId({ doc });
    const note = { ...PLAIN, client, clock: beforeState.get(client) ?? 0, until, items, isWhole: true };
    keepIfLost(doc, note);
  });
}

function keepIfLost(doc: Y.Doc, note: DeletionNote): void {
  const notes = largeDeletionsOf(doc);
  if (notes.has(keyOf(note)) || countLost(doc, note) > 0) notes.set(keyOf(note), note);
}

/** After a paste or a restore, drops the notes whose lines are back, so that editing those does not make them count as lost. */
export function dropSettledNotes(doc: Y.Doc): void {
  for (const id of largeDeletionsOf(doc).keys()) {
    const note = readNote(doc, id);
    if (note && countLost(doc, note) === 0) largeDeletionsOf(doc).delete(id);
  }
}

/** What replaces many lines gets new lines instead of theirs. Restoring them then disturbs nobody who is typing there. */
export function spareDeletedLines({ lines }: Layout, drafts: readonly Draft[]): void {
  const isNew = ({ kept }: Draft): boolean => kept !== null && !kept.some(Boolean);
  const replacing = drafts.filter(
    (draft) => isNew(draft) && draft.origin?.spans.length && !containersOf(draft.fields).some(Array.isArray),
  );
  if (replacing.length === 0) return;
  const staying = new Set(drafts.flatMap((draft) => (isNew(draft) ? [] : [draft.origin])));
  const gone = lines.filter((line) => !staying.has(line));
  if (!isMuch(shownLines({ lines: gone }), gone.length === lines.length)) return;
  // A pasted line has its origin among the lines that were cut.
  const shown = new Set<unknown>(gone);
  for (const draft of replacing) if (shown.has(draft.origin)) draft.origin = null;
}
