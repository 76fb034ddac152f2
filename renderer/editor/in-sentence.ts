import type { Editor } from '@tiptap/core';

const SENTENCE_END = /\p{Sentence_Terminal}[\p{Pe}\p{Pf}\p{Pi}"'\s]*$/u;

/** Whether `field` is an editor with the focus, and its caret follows the beginning of an unfinished sentence. */
export function isInSentence(field: (Element & { readonly editor?: Editor }) | null): boolean {
  if (field !== document.activeElement || !field?.editor) return false;
  const { parent, parentOffset } = field.editor.state.selection.$head;
  // A mention has no text of its own, but begins a sentence too.
  const before = parent.textBetween(0, parentOffset, '', '@');
  return before.trim() !== '' && !SENTENCE_END.test(before);
}
