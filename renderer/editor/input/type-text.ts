import type { EditorState, Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';

/**
 * Enters text one character at a time, so that every plugin sees what it would see of keys. It replaces the selection, or
 * everything from `start` to the caret.
 */
export function typeText(view: EditorView, text: string, start?: number): void {
  for (const [i, char] of [...text].entries()) {
    if (char === '\n' && pressEnter(view)) continue;
    const { selection } = view.state;
    const from = i === 0 ? start : undefined;
    const { to } = selection;
    const insert = (): Transaction => view.state.tr.insertText(char, from, to).scrollIntoView();
    offerText(view, from ?? selection.from, char, insert);
  }
}

/** Lets the plugins take `text`, which replaces everything from `from` to the selection's end. If none does, `insert` is made. */
export function offerText(view: EditorView, from: number, text: string, insert: () => Transaction): void {
  const { to } = view.state.selection;
  if (!view.someProp('handleTextInput', (handle) => handle(view, from, to, text, insert)))
    view.dispatch(insert());
}

/** Whether `text` is only letters, for a caret behind a letter. No typed trigger lies within those. */
export function goesOnWithWord({ selection }: EditorState, text: string): boolean {
  const before = selection.empty && selection.$head.nodeBefore?.text?.slice(-1);
  return !!before && /^\p{L}+$/u.test(before + text);
}

export function pressEnter(view: EditorView): boolean {
  const event = new KeyboardEvent('keydown', { key: 'Enter' });
  return view.someProp('handleKeyDown', (handle) => handle(view, event)) === true;
}
