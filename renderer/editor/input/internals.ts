// The parts of ProseMirror that its types leave out, and for which it has no public call.

import type { EditorState, Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';

interface ViewInternals {
  readonly domObserver: {
    /** The page's selection as the editor last read or set it. */
    readonly currentSelection: { eq(selection: Selection): boolean };
    /** Whether the selection is in a part that a node's view keeps for itself. */
    ignoreSelectionChange(selection: Selection): boolean | undefined;
    flush(): void;
    forceFlush(): void;
    setCurSelection(): void;
    stop(): void;
    start(): void;
  };
  readonly docView: { readonly dirty: number; markDirty(from: number, to: number): void };
}

export function internalsOf(view: EditorView): ViewInternals {
  return view as EditorView & ViewInternals;
}

/** Applies a transaction without letting plugins filter it or append to it. */
export function applyAlone(state: EditorState, tr: Transaction): EditorState {
  return (state as EditorState & { applyInner(tr: Transaction): EditorState }).applyInner(tr);
}

export function copyMeta(from: Transaction, to: Transaction): Transaction {
  return Object.assign(to, { meta: Reflect.get(from, 'meta') });
}
