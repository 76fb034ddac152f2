import type { Editor } from '@tiptap/core';

const focusEnd = (editor: Editor): boolean =>
  editor.commands.focus('end', { scrollIntoView: !editor.isEmpty });

/** Unlike `focusText`, this does not focus again in the next frame, by when an arrow key may have gone on to another note. */
export function focusNote(place: Element | null): boolean {
  return focusText(place, (editor) =>
    editor.chain().setTextSelection(editor.state.doc.content.size).scrollIntoView().run(),
  );
}

/**
 * Focuses the editor inside `place` at once: where the caret was, else at the end. False if it cannot be focused yet.
 * An empty text is not scrolled to until a key is typed: what stands above it, such as a review, is to be read first.
 */
export function focusText(place: Element | null, toEnd: (editor: Editor) => unknown = focusEnd): boolean {
  const field = place?.querySelector<HTMLElement & { readonly editor?: Editor }>('[contenteditable="true"]');
  const editor = field?.editor;
  if (!editor) return false;
  if (document.activeElement === field) return true;
  const { $to } = editor.state.selection;
  // Tiptap's own command takes the focus a frame later, which is too late for the key that is being pressed.
  editor.view.focus();
  if ($to.pos === $to.depth) toEnd(editor);
  return document.activeElement === field;
}
