// A pasted picture is a line of the text and a file of the meeting. Undoing the paste takes both, and redo brings both back.

import type { EditorState } from '@tiptap/pm/state';
import type * as Y from 'yjs';
import {
  type AttachedFile,
  removeAttachment,
  restoreAttachments,
} from '../../../shared/doc/commands/attachments.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { filesInTexts } from '../../../shared/domain/files/text-files.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { UndoStep } from '../../../shared/text/crdt/write/undo.ts';
import { sharedTextOf } from '../binding/sync-state.ts';
import { undoManagerOf } from '../undo.ts';

/** The key of a step's files, and the origin of their removal, which is no step of the meeting's undo. */
const FILES = Symbol('files');

/** Makes the files that were newly added part of the text's last undo step. */
export function undoWithLastStep(state: EditorState, files: readonly AttachedFile[]): void {
  const text = sharedTextOf(state);
  const ids = files.flatMap(({ id, how }) => (how === 'added' ? id : []));
  if (!text || ids.length === 0) return;
  undoManagerOf(text).undoStack.at(-1)?.meta.set(FILES, ids);
}

/** Removes or restores the files of a step that was just undone or redone. `reverse` is the step that takes that back. */
export function takeFilesAlong(doc: Y.Doc, step: UndoStep, reverse: UndoStep | undefined): void {
  const ids: readonly AttachmentId[] | undefined = step.meta.get(FILES);
  if (!ids) return;
  reverse?.meta.set(FILES, ids);
  const shown = filesInTexts(readRecord(doc));
  doc.transact(() => {
    for (const id of ids) {
      if (shown.has(id)) restoreAttachments(doc, [id]);
      else removeAttachment(doc, id);
    }
  }, FILES);
}
