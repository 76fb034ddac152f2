import type { Editor, EditorEvents } from '@tiptap/core';
import type { Transaction } from '@tiptap/pm/state';
import { useCallback, useSyncExternalStore } from 'react';

/** Follows a small fact about the editor (a string or a boolean) and renders only when it changes. `mayChange` must be stable. */
export function useEditorState<T extends string | boolean>(
  editor: Editor | null,
  read: (editor: Editor) => T,
  none: T,
  mayChange?: (tr: Transaction) => boolean,
): T {
  const watch = useCallback(
    (changed: () => void) => {
      const follow = ({ transaction }: EditorEvents['transaction']): void => {
        if (mayChange?.(transaction) ?? true) changed();
      };
      editor?.on('transaction', follow);
      return () => {
        editor?.off('transaction', follow);
      };
    },
    [editor, mayChange],
  );
  return useSyncExternalStore(watch, () => (editor && !editor.isDestroyed ? read(editor) : none));
}
