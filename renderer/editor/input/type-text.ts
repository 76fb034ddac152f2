import type { Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';

/** Enters text at the selection one character at a time, so that every plugin sees what it would see of keys. */
export function typeText(view: EditorView, text: string): void {
  for (const char of text) {
    if (char === '\n' && pressEnter(view)) continue;
    const { from, to } = view.state.selection;
    const insert = (): Transaction => view.state.tr.insertText(char).scrollIntoView();
    if (!view.someProp('handleTextInput', (handle) => handle(view, from, to, char, insert)))
      view.dispatch(insert());
  }
}

function pressEnter(view: EditorView): boolean {
  const event = new KeyboardEvent('keydown', { key: 'Enter' });
  return view.someProp('handleKeyDown', (handle) => handle(view, event)) === true;
}
