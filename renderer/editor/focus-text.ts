import type { TiptapEditorHTMLElement } from '@tiptap/core';

/** The element around an item's minutes in Run. The attribute's value is the item's id. */
export const MINUTES = '[data-minutes-of]';
export const CURRENT_MINUTES = '[data-current-minutes]';

/** Focuses the editor inside `place` at once: where the caret was, else at the end. */
export function focusNote(place: Element | null): void {
  const editor = place?.querySelector<TiptapEditorHTMLElement>('[contenteditable="true"]')?.editor;
  if (!editor || document.activeElement === editor.view.dom) return;
  const { $to } = editor.state.selection;
  // Tiptap's own command takes the focus a frame later, which is too late for the key that is being pressed.
  editor.view.focus();
  if ($to.pos === $to.depth)
    editor.chain().setTextSelection(editor.state.doc.content.size).scrollIntoView().run();
}
