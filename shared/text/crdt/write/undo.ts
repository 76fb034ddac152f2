// Undo in a text. Yjs would delete what a step inserted, and redo would insert copies under new ids. Here a record takes
// back characters, splits and other records, and lines are blanked, so that what others wrote there keeps its place.

import * as Y from 'yjs';
import { findItem } from '../../../crdt/internals.ts';
import type { CharId } from '../char-ids.ts';
import { isPartOfCopy, overlayOf } from '../legacy/overlay.ts';
import { CONTEXT, charsOf, DELETION, type Layout, RESTORATION, type SharedText } from '../model.ts';
import { cachedIndexOf, isStrandText, strandIdOf } from '../read/text-index.ts';
import { keepCopies } from './context.ts';
import { writeDeletion } from './deletions.ts';
import { writableText } from './strands.ts';

export type UndoStep = Y.UndoManager['undoStack'][number];

/** Meta of a transaction, and of its undo step: a second text that the step changes. */
export const OTHER_TEXT = 'otherText';

/** Meta of a step: when it was first made, which its undo and redo inherit, and whether it changed a text. */
const [TURN, IN_TEXT] = ['turn', 'inText'];

const managers = new WeakMap<Y.Doc, readonly Y.UndoManager[]>();
let turns = 0;

/** A Y.UndoManager's `deleteFilter`: takes back one inserted item of a text, and says whether Yjs may delete it. */
export function undoInsertion(item: Y.Item, step: UndoStep): boolean {
  const type: unknown = item.content instanceof Y.ContentType ? item.content.type : item.parent;
  if (!isStrandText(type) || !type._item) return true;
  if (isPartOfCopy(type, item)) return false;
  if (item.content instanceof Y.ContentFormat) return true;
  const key = item.parentSub;
  // Somebody else's join may rely on the same `seam`.
  if (key?.[0] === CONTEXT || (key && /\bseam$/.test(key))) return false;
  // Their due date may rely on the `id`, which means nothing on a plain line.
  if (key?.endsWith('/id') || (key === 'id' && !overlayOf(type)?.fields.id)) return false;
  const isRecord = key?.[0] === DELETION || key?.[0] === RESTORATION;
  // A line that others wrote in stays, with the fields that it was made with.
  if (key !== null && !isRecord)
    return overlayOf(type) !== null || !Y.isDeleted(step.insertions, type._item.id) || /[/-]/.test(key);

  const index = cachedIndexOf(type.parent as SharedText);
  const strand = strandIdOf(type);
  index.find(strand);
  if (isChangedSince(type, step)) return false;
  if (key?.[0] === DELETION) {
    const named = index
      .strand(strand)
      .spans.filter(({ edits, ghost }) => !ghost && edits?.some((edit) => edit.key === key));
    if (named.length > 0) keepCopies(index, strand, charsOf(named));
  }
  if (item === type._item) writableText(index, strand).setAttribute('state', 'blank');
  else writeDeletion(index, strand, [[item.id.client, item.id.clock, item.length]], 'undo');
  return false;
}

/** A text has its editor's undo and the meeting's, which takes back a restore. */
export function registerUndo(manager: Y.UndoManager): void {
  managers.set(manager.doc, [...(managers.get(manager.doc) ?? []), manager]);
  manager.on('stack-item-added', ({ stackItem, changedParentTypes }) => {
    stackItem.meta.set(TURN, ++turns);
    if ([...changedParentTypes.keys()].some(isStrandText)) stackItem.meta.set(IN_TEXT, true);
  });
}

const turnOf = (step: UndoStep): number => step.meta.get(TURN);

/** Whether the step on top of a stack changed a text, and is the next to take among those of all stacks. */
export function isNextInText(manager: Y.UndoManager, way: 'undo' | 'redo'): boolean {
  const step = manager[`${way}Stack`].at(-1);
  if (!step?.meta.has(IN_TEXT)) return false;
  const others = (managers.get(manager.doc) ?? []).filter((other) => other !== manager);
  return others.every(
    ({ undoStack, redoStack }) =>
      undoStack.every((other) => turnOf(other) < turnOf(step)) &&
      (way === 'undo' || redoStack.every((other) => turnOf(other) > turnOf(step))),
  );
}

/** Whether a later step of another undo stack changed the words of a strand. Going back past it would mix the two. */
function isChangedSince(type: Y.Text, step: UndoStep): boolean {
  const later = (managers.get(type.doc as Y.Doc) ?? [])
    .filter(({ undoing, redoing }) => !undoing && !redoing)
    .flatMap(({ undoStack, redoStack }) => ([...undoStack, ...redoStack].includes(step) ? [] : undoStack))
    .filter((other) => turnOf(other) > turnOf(step));
  if (later.length === 0) return false;
  // A line from schema 1 has an overlay of each person who first edited it apart.
  const texts = cachedIndexOf(type.parent as SharedText).find(strandIdOf(type))?.texts ?? [];
  const items = texts.flatMap(({ _map }) =>
    [..._map].flatMap(([key, item]) => (key[0] === DELETION ? item : [])),
  );
  for (const { _start } of texts)
    for (let item = _start; item; item = item.right)
      if (item.content instanceof Y.ContentString) items.push(item);
  return items.some(({ lastId }) => later.some(({ insertions }) => Y.isDeleted(insertions, lastId)));
}

/**
 * Undoes or redoes exactly one step; whether that changed anything. Yjs by itself goes on to the next step when it deleted
 * nothing, as with `undoInsertion`, and lets a step write over what the other steps on its stack wrote.
 */
export function takeStep(manager: Y.UndoManager, way: 'undo' | 'redo', step: UndoStep): boolean {
  const stack = `${way}Stack` as const;
  const { doc } = manager;
  leaveErased(doc, step);
  returnToVersion(doc, step);
  const [steps, clock] = [manager[stack], Y.getState(doc.store, doc.clientID)];
  const back = manager[way === 'undo' ? 'redoStack' : 'undoStack'];
  const { length } = back;
  manager[stack] = [step];
  const { scope } = manager;
  const other: SharedText | undefined = step.meta.get(OTHER_TEXT);
  if (other) manager.scope = [...scope, other];
  const isDone = manager[way]() !== null;
  manager.scope = scope;
  const [reverse] = back.slice(length);
  reverse?.meta.set(TURN, turnOf(step));
  if (other) back.at(-1)?.meta.set(OTHER_TEXT, other);
  manager[stack] = steps.filter((other) => other !== step);
  return isDone || Y.getState(doc.store, doc.clientID) > clock;
}

/** Whether a line that was taken back at or after the id `since` is still shown, because it holds somebody else's words. */
export function isKeptByOthers({ lines }: Layout, since: CharId): boolean {
  return lines.some(({ segments: [head], spans }) => {
    const write = head?.fields.state === 'blank' && head.writers.state;
    const isTakenBack = write && write.client === since.client && write.clock >= since.clock;
    return isTakenBack && spans.some(({ client }) => client !== since.client);
  });
}

/** Yjs brings back what a step erased without asking `undoInsertion`, also in a strand that the step is to leave alone. */
function leaveErased(doc: Y.Doc, step: UndoStep): void {
  for (const [client, ranges] of step.deletions.clients) {
    const kept: typeof ranges = [];
    for (const { clock, len } of ranges) {
      for (let from = clock, to = clock; from < clock + len; from = to) {
        const item: Y.Item | Y.GC = Y.getItem(doc.store, Y.createID(client, from));
        to = Math.min(clock + len, item.id.clock + item.length);
        const strand = item instanceof Y.Item && item.countable && !item.parentSub && item.parent;
        if (!isStrandText(strand) || !isChangedSince(strand, step))
          kept.push({ clock: from, len: to - from });
      }
    }
    step.deletions.clients.set(client, kept);
  }
}

/** Yjs brings an erased typo back as new text. In a conflict, that belongs to the version in which it was typed. */
function returnToVersion(doc: Y.Doc, { deletions, insertions }: UndoStep): void {
  for (const { clock } of deletions.clients.get(doc.clientID) ?? []) {
    const item = findItem(doc, { client: doc.clientID, clock });
    if (!item?.countable || item.parentSub || !isStrandText(item.parent) || Y.isDeleted(insertions, item.id))
      continue;
    const index = cachedIndexOf(item.parent.parent as SharedText);
    const strand = index.find(strandIdOf(item.parent));
    if (strand?.overlaps.some(({ versions }) => versions.length > 0)) keepCopies(index, strand.id, [], clock);
  }
}
