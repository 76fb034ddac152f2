// Undo for a meeting, texts excepted (the editor has its own). Yjs undoes an addition by deleting what was added, with
// everything that anybody wrote into it since; here an addition is taken back by a removal mark instead, so texts keep
// their identity, what others wrote keeps the entity, and redo brings all of it back.

import * as Y from 'yjs';
import { idOfType } from '../crdt/internals.ts';
import type { EventId } from '../domain/ids.ts';
import { registerUndo, type UndoStep, undoInsertion } from '../text/crdt/write/undo.ts';
import { LOCAL } from './origins.ts';
import { endUndoAtPurge } from './purge.ts';
import { isEdited, isRemoved, markTakenBack, renewMark } from './removal.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  largeDeletionsOf,
  metaOf,
  movedLinesOf,
  overviewOf,
  REMOVED,
  rootOf,
  runOf,
  updatesOf,
} from './schema.ts';
import { hasSources, ITEM_TEXTS } from './slot-sources.ts';

/**
 * Tracks commands only, each a step of its own. The log of presses only grows: `takeBack` is to take presses back by others
 * (to redo is to take those back). A step that is nothing but a press counts for Yjs as one that changed nothing.
 */
export function createUndoManager(
  doc: Y.Doc,
  takeBack?: (presses: readonly EventId[]) => void,
): Y.UndoManager {
  const run = runOf(doc);
  // A published version and its approval change only by a named action.
  const roots = ENTITY_ROOTS.filter((root) => root !== 'publications').map((root) => rootOf(doc, root));
  let steps: Y.UndoManager['undoStack'] = [];
  const undo = new Y.UndoManager([metaOf(doc), run, updatesOf(doc), movedLinesOf(doc), ...roots], {
    trackedOrigins: new Set([LOCAL]),
    captureTimeout: 0,
    deleteFilter: (item) => {
      if (item.parent === run) {
        takeBack?.(item.content.getContent().map(({ id }) => id));
        return false;
      }
      const part = entityPart(item, roots);
      // What is left on the stack tells which step is being undone.
      const step = steps[(undo.undoing ? undo.undoStack : undo.redoStack).length];
      // The overview is part of no entity.
      if (!part) return !step || undoInsertion(item, step);
      const isMark = item.parent === part.entity && item.parentSub === REMOVED;
      if (step && Y.isDeleted(step.insertions, part.id)) {
        if (isMark) markTakenBack(part.entity);
        return isMark;
      }
      const mayDelete = !step || undoInsertion(item, step);
      // Undo in a text writes, and that must not bring back an entity that is removed.
      if (isMark ? !isWrittenSlot(part.entity) : !mayDelete) renewMark(part.entity);
      return mayDelete;
    },
  });
  undo.addToScope([largeDeletionsOf(doc), overviewOf(doc)]);
  const onStart = (transaction: Y.Transaction): void => {
    if (transaction.origin === undo) steps = [...(undo.undoing ? undo.undoStack : undo.redoStack)];
  };
  doc.on('beforeTransaction', onStart);
  endUndoAtPurge(undo);
  registerUndo(undo);
  const destroy = undo.destroy.bind(undo);
  undo.destroy = () => {
    doc.off('beforeTransaction', onStart);
    destroy();
  };
  return undo;
}

/** Undo ends at a published version. Whoever tried to take that back would otherwise reopen the meeting, or delete its minutes. */
export function endUndoAtVersion(manager: Y.UndoManager): void {
  rootOf(manager.doc, 'publications').observe(({ keys }) => {
    if ([...keys.values()].some(({ action }) => action === 'add')) manager.clear();
  });
}

/** Whether an item that an undone step had added is still shown, for what others put into it. */
export function isItemKept(doc: Y.Doc, { insertions }: UndoStep): boolean {
  return [...rootOf(doc, 'items').values()].some((item) => {
    const made = item instanceof Y.Map && idOfType(item);
    return made && Y.isDeleted(insertions, made) && !isRemoved(item);
  });
}

/** Undoing a conversion gives the list back, and must not take away the notes that were written in its slots since. */
function isWrittenSlot(entity: Entity): boolean {
  const texts = hasSources(entity) ? ITEM_TEXTS.map((name) => entity.get(name)) : [];
  return texts.some((text) => text instanceof Y.AbstractType && isEdited(text));
}

/** The entity an item of the document is part of. */
function entityPart(item: Y.Item, roots: readonly Y.Map<unknown>[]): { entity: Entity; id: Y.ID } | null {
  const inner = item.content instanceof Y.ContentType ? item.content.type : item.parent;
  for (let type = inner instanceof Y.AbstractType ? inner : null; type; type = type.parent) {
    const id = idOfType(type);
    if (id && type instanceof Y.Map && roots.includes(type.parent as Entity)) return { entity: type, id };
  }
  return null;
}
