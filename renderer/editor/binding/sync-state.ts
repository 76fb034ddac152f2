// What the rest of the editor may know about the binding.

import type { Node } from '@tiptap/pm/model';
import { type EditorState, PluginKey, type Transaction } from '@tiptap/pm/state';
import type { SharedText } from '../../../shared/text/crdt/model.ts';

/** Why the binding changed the editor: for someone else's edit or a command, or for one's own undo. */
export type SyncSource = 'remote' | 'undo';

export interface SyncState {
  readonly text: SharedText;
  /** Of the last transaction; `null` if the user made it. */
  readonly source: SyncSource | null;
  /** The user's transactions, newest first. The binding cuts the list off where it has written them. */
  readonly edits: EditList | null;
}

export interface EditList {
  readonly tr: Transaction;
  previous: EditList | null;
  isWritten: boolean;
}

/** Also the origin of the Yjs transactions that the editor makes. */
export const syncKey = new PluginKey<SyncState>('sync');

/** Whether a transaction shows what the document has already. */
export function isFromDocument(tr: Transaction): boolean {
  return tr.getMeta(syncKey) !== undefined;
}

export function isRemote(tr: Transaction): boolean {
  return tr.getMeta(syncKey) === 'remote';
}

export function sharedTextOf(state: EditorState): SharedText | null {
  return syncKey.getState(state)?.text ?? null;
}

/** Says which of the lines that change places are the ones being moved. */
export function setMoved(tr: Transaction, nodes: readonly Node[]): Transaction {
  return tr.setMeta('movedLines', nodes);
}

export function movedBy(tr: Transaction): readonly Node[] {
  return tr.getMeta('movedLines') ?? [];
}

/** Meta of a transaction that shows the result of a merge, as opposed to the user's own edit or undo. */
export const MERGED = 'merged';

/** Meta of a transaction that says that the user is placing the caret, which may be where it is already. */
export const PLACING = 'placing';

/** Meta of a transaction that returns the caret to the line that the user last typed in the text's previous editor. */
export const JUST_TYPED = 'justTyped';

/** Meta of a transaction that changes words in many lines and keeps the lines, so that it is not reported as a deletion. */
export const REWORDING = 'rewording';

/** Meta of a transaction that only adds letters to the word being typed. What can wait for the word's end ignores it. */
export const IN_WORD = 'inWord';

/** Whether the last transaction was one of those. */
export function isInWord(state: EditorState): boolean {
  const tr = syncKey.getState(state)?.edits?.tr;
  return tr?.doc === state.doc && tr.getMeta(IN_WORD) === true;
}

export function movesCaret(tr: Transaction): boolean {
  return tr.selectionSet || tr.getMeta(PLACING) === true;
}
