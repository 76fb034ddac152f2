// Undo in a text. Yjs would delete what a step inserted, and redo would insert copies under new ids. Here characters are
// hidden, splits joined and lines blanked instead, so that what others wrote in and around them keeps its place.

import * as Y from 'yjs';
import { isPartOfCopy, overlayOf } from '../legacy/overlay.ts';
import type { SharedText } from '../model.ts';
import { markerOf } from '../read/spans.ts';
import { cachedIndexOf, isStrandText, strandIdOf } from '../read/text-index.ts';
import { hideChars } from './deletions.ts';
import { writableText } from './strands.ts';

export type UndoStep = Y.UndoManager['undoStack'][number];

/** A Y.UndoManager's `deleteFilter`: takes back one inserted item of a text, and says whether Yjs may delete it. */
export function undoInsertion(item: Y.Item, step: UndoStep): boolean {
  const type: unknown = item.content instanceof Y.ContentType ? item.content.type : item.parent;
  if (!isStrandText(type) || !type._item) return true;
  if (isPartOfCopy(type, item)) return false;
  if (item.content instanceof Y.ContentFormat) return true;
  // A line that others wrote in stays, with the fields that it was made with.
  if (item.parentSub !== null)
    return (
      overlayOf(type) !== null || !Y.isDeleted(step.insertions, type._item.id) || /[/-]/.test(item.parentSub)
    );

  const index = cachedIndexOf(type.parent as SharedText);
  const strand = strandIdOf(type);
  index.find(strand);
  const text = writableText(index, strand);
  const marker = markerOf(item);
  const { client, clock } = item.id;
  if (item === type._item) text.setAttribute('state', 'blank');
  else if (!marker)
    hideChars(
      index,
      Array.from({ length: item.length }, (_, i) => ({ client, clock: clock + i, strand })),
    );
  else if (!text.getAttribute(`${marker}/join`)) text.setAttribute(`${marker}/join`, `${strand}/${marker}`);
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
