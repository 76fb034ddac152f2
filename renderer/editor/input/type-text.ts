import type { Transaction } from '@tiptap/pm/state';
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
    if (!view.someProp('handleTextInput', (handle) => handle(view, from ?? selection.from, to, char, insert)))
      view.dispatch(insert());
  }
}

export function pressEnter(view: EditorView): boolean {
  const event = new KeyboardEvent('keydown', { key: 'Enter' });
  return view.someProp('handleKeyDown', (handle) => handle(view, event)) === true;
}
