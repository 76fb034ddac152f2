// Writes the notes of large deletions. Everything here is to be called in the transaction that deletes.

import type * as Y from 'yjs';
import { keyOfType } from '../../crdt/internals.ts';
import type { ItemId } from '../../domain/ids.ts';
import { type CharId, keyOf } from '../../text/crdt/char-ids.ts';
import { hiddenLines, shownLines, sideEffects } from '../../text/crdt/deletion.ts';
import type { Layout, Line, SharedText, Span } from '../../text/crdt/model.ts';
import { indexOf } from '../../text/crdt/read/text-index.ts';
import type { Draft } from '../../text/crdt/write/draft.ts';
import { nextId } from '../../text/crdt/write/strands.ts';
import { containersOf, isLeaf } from '../../text/flatten.ts';
import { findSecrets } from '../confidential.ts';
import { isFull } from '../limits.ts';
import { LOCAL } from '../origins.ts';
import { readRows } from '../rows.ts';
import { entityOf, largeDeletionsOf, overviewOf, TEXT_FIELDS } from '../schema.ts';
import { fragment, OVERVIEW } from '../texts.ts';
import { readWriters } from '../writers.ts';
import { type DeletionNote, isMuch, lazyLines, linesOfItems, lossOf, readNote } from './read.ts';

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

/** Whether another person wrote some of these lines. */
function isByOthers(doc: Y.Doc, lines: readonly Line[]): boolean {
  const writes = lines.flatMap(({ fields, spans, segments }): readonly CharId[] =>
    isLeaf(fields) ? segments.flatMap(({ writers }) => Object.values(writers)) : spans,
  );
  const others = writes.filter(({ client }) => client !== doc.clientID);
  if (others.length === 0) return false;
  const writers = readWriters(doc);
  const me = writers.get(doc.clientID)?.user;
  return !me || others.some(({ client }) => writers.get(client)?.user !== me);
}

/** Whether none of the line's characters is in the layout. */
function isGone({ segments, spans }: Line, { lines, lineOf }: Layout): boolean {
  const isKept = (now: Span): boolean =>
    spans.some(
      ({ client, clock, text }) =>
        client === now.client && clock < now.clock + now.text.length && now.clock < clock + text.length,
    );
  return !segments.some(({ id }) => lines[lineOf.get(id) ?? -1]?.spans.some(isKept));
}

/** Leaves a note if this client has deleted much, or somebody else's line, since the start. A later call extends that note. */
export function noteDeletion({ text, first, before }: DeletionStart, isCut = false): void {
  const index = indexOf(text);
  const { doc } = index;
  const layout = index.layout();
  const { lines, lineOf } = layout;
  const changed = before.lines.filter(
    (line, i) => line !== lines[i] && line !== lines[lineOf.get(line.segments[0]?.id ?? '') ?? -1],
  );
  const hitsOthers = isByOthers(
    doc,
    changed.filter((line) => isGone(line, layout)),
  );
  const place = placeOf(doc, text);
  if (!(hitsOthers || isMuch(shownLines({ lines: changed }), true)) || !place) return;
  const deletion = { ...PLAIN, ...first, until: nextId(index).clock, ...sideEffects(index, before) };
  const hidden = hiddenLines(index, deletion);
  if (!hitsOthers && !isMuch(hidden, true)) return;
  keepIfLost(doc, {
    ...deletion,
    place,
    isWhole: hidden.join('').length >= shownLines(before).join('').length,
    isCut,
    hitsOthers,
    wasConfidential: place.root !== 'meta' && findSecrets(readRows(doc))[place.root].has(place.id),
  });
}

function placeOf(doc: Y.Doc, text: SharedText): DeletionNote['place'] {
  if (text === overviewOf(doc)) return { root: 'meta', id: OVERVIEW, field: 'overview' };
  const [id, field] = [keyOfType(text.parent), keyOfType(text)];
  return id && field
    ? { root: entityOf(doc, 'items', id) === text.parent ? 'items' : 'proposals', id, field }
    : null;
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
    keepIfLost(doc, { ...note, hitsOthers: isByOthers(doc, linesOfItems(doc, items as ItemId[])) });
  });
}

function keepIfLost(doc: Y.Doc, note: DeletionNote): void {
  const notes = largeDeletionsOf(doc);
  const loss = lossOf(doc, note);
  if (notes.has(keyOf(note)) || (loss && !isFull(notes)))
    notes.set(keyOf(note), { ...note, isSmall: !loss?.isLarge });
}

/** After a paste or a restore, drops the notes whose lines are back, so that editing those does not make them count as lost. */
export function dropSettledNotes(doc: Y.Doc): void {
  const shown = lazyLines(doc);
  for (const id of largeDeletionsOf(doc).keys()) {
    const note = readNote(doc, id);
    if (note && !lossOf(doc, note, shown)) largeDeletionsOf(doc).delete(id);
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
