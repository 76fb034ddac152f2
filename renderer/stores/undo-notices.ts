import { createStore, type StoreApi } from 'zustand/vanilla';

/** `kept`: others' words keep a part of the step. `undo` and `redo`: taking the step that way changed nothing. */
export type UndoNotice = 'kept' | 'undo' | 'redo';

/** Why the last undo or redo did less than the user expects. Each notice is a new state. */
export const undoNotices: StoreApi<{ readonly notice?: UndoNotice }> = createStore(() => ({}));
