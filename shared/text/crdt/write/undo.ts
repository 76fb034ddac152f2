// Undo in a text. Yjs would delete what a step inserted, and redo would insert copies under new ids. Here a record takes
// back characters, splits and other records, and lines are blanked, so that what others wrote there keeps its place.

import * as Y from 'yjs';
import { isPartOfCopy, overlayOf } from '../legacy/overlay.ts';
import { CONTEXT, DELETION, RESTORATION, type SharedText } from '../model.ts';
import { cachedIndexOf, isStrandText, strandIdOf } from '../read/text-index.ts';
import { writeDeletion } from './deletions.ts';
import { writableText } from './strands.ts';

export type UndoStep = Y.UndoManager['undoStack'][number];

/** A Y.UndoManager's `deleteFilter`: takes back one inserted item of a text, and says whether Yjs may delete it. */
export function undoInsertion(item: Y.Item, step: UndoStep): boolean {
  const type: unknown = item.content instanceof Y.ContentType ? item.content.type : item.parent;
  if (!isStrandText(type) || !type._item) return true;
  if (isPartOfCopy(type, item)) return false;
  if (item.content instanceof Y.ContentFormat) return true;
  const key = item.parentSub;
  if (key?.[0] === CONTEXT) return false;
  const isRecord = key?.[0] === DELETION || key?.[0] === RESTORATION;
  // A line that others wrote in stays, with the fields that it was made with.
  if (key !== null && !isRecord)
    return overlayOf(type) !== null || !Y.isDeleted(step.insertions, type._item.id) || /[/-]/.test(key);

  const index = cachedIndexOf(type.parent as SharedText);
  const strand = strandIdOf(type);
  index.find(strand);
  if (item === type._item) writableText(index, strand).setAttribute('state', 'blank');
  else writeDeletion(index, strand, [[item.id.client, item.id.clock, item.length]], 'undo');
  return false;
}

/**
 * Undoes or redoes exactly one step; whether that changed anything. Yjs by itself goes on to the next step when it deleted
 * nothing, as with `undoInsertion`, and lets a step write over what the other steps on its stack wrote.
 */
export function takeStep(manager: Y.UndoManager, way: 'undo' | 'redo', step: UndoStep): boolean {
  const stack = `${way}Stack` as const;
  const { doc } = manager;
  const [steps, clock] = [manager[stack], Y.getState(doc.store, doc.clientID)];
  manager[stack] = [step];
  const isDone = manager[way]() !== null;
  manager[stack] = steps.filter((other) => other !== step);
  return isDone || Y.getState(doc.store, doc.clientID) > clock;
}
