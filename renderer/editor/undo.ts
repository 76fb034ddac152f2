import type { EditorState } from '@tiptap/pm/state';
import * as Y from 'yjs';
import { endUndoAtPurge } from '../../shared/doc/purge.ts';
import { endUndoAtVersion } from '../../shared/doc/undo.ts';
import type { SharedText } from '../../shared/text/crdt/model.ts';
import { OTHER_TEXT, registerUndo, type UndoStep, undoInsertion } from '../../shared/text/crdt/write/undo.ts';
import { sharedTextOf, syncKey } from './binding/sync-state.ts';

// Undo lives as long as its text, not as its editor: to look at another item and come back forgets nothing.
const managers = new WeakMap<SharedText, Y.UndoManager>();

/** Undo of what was typed into this text on this computer, and of nothing else. Its steps are taken with `takeStep`. */
export function undoManagerOf(text: SharedText): Y.UndoManager {
  const known = managers.get(text);
  if (known) return known;
  let step: UndoStep | undefined;
  const made = new Y.UndoManager(text, {
    trackedOrigins: new Set([syncKey]),
    // What is one step, undo-steps.ts says.
    captureTimeout: Number.POSITIVE_INFINITY,
    captureTransaction: ({ meta }) => meta.get(OTHER_TEXT) !== text,
    deleteFilter: (item) => !step || undoInsertion(item, step),
  });
  made.doc.on('beforeTransaction', ({ origin }: Y.Transaction) => {
    if (origin === made) step = (made.undoing ? made.undoStack : made.redoStack).at(-1);
  });
  made.doc.on('afterTransaction', ({ meta, changedParentTypes }: Y.Transaction) => {
    const other: unknown = meta.get(OTHER_TEXT);
    if (other && other !== text && changedParentTypes.has(text as never))
      made.undoStack.at(-1)?.meta.set(OTHER_TEXT, other);
  });
  endUndoAtPurge(made);
  endUndoAtVersion(made);
  registerUndo(made);
  managers.set(text, made);
  return made;
}

/** What is changed from now on is undone by itself, and not with what was changed before. */
export function beginStep(state: EditorState): void {
  const text = sharedTextOf(state);
  if (text) undoManagerOf(text).stopCapturing();
}

/** What `act` changes is undone by itself, and not with the words that are typed just before and after. */
export function asOneStep(state: EditorState, act: () => void): void {
  beginStep(state);
  act();
  beginStep(state);
}
