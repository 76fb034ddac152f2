// What typing converts by itself, and the Backspace that takes it back. Each conversion is an undo step of its own, so
// Backspace is an undo and stays right when other people's edits arrive in between.

import { type Editor, Extension } from '@tiptap/core';
import { Plugin } from '@tiptap/pm/state';
import { isForeign } from '../carets/caret-positions.ts';
import { typedVote } from '../motions/typed-votes.ts';
import { asOneStep } from '../undo.ts';
import type { LineHost } from './line-choices.ts';
import { convertPrefix, findPrefix } from './line-prefix.ts';
import { assignNewPerson, type PeopleHost } from './people-choices.ts';
import { trackDeadline } from './typed-deadline.ts';

const lastConversion = new WeakMap<Editor, () => void>();

/** Runs `convert` so that a Backspace straight afterwards undoes it, then calls `onUndone`. */
export function undoableByBackspace(editor: Editor, convert: () => void, onUndone?: () => void): void {
  asOneStep(editor.state, convert);
  lastConversion.set(editor, () => {
    editor.commands.undo();
    onUndone?.();
  });
}

export const AutoConvert = Extension.create<{ readonly host: (LineHost & PeopleHost) | null }>({
  name: 'autoConvert',
  // After the list at the caret, before the Enter and Backspace of lines.
  priority: 280,
  addOptions: () => ({ host: null }),
  addProseMirrorPlugins() {
    const { host } = this.options;
    return host ? [autoConvert(this.editor, host)] : [];
  },
});

function autoConvert(editor: Editor, host: LineHost & PeopleHost): Plugin {
  const deadline = trackDeadline(() => host.now().date);
  const forget = (): boolean => {
    lastConversion.delete(editor);
    return false;
  };
  const endAction = (): boolean => {
    const { empty, $from } = editor.state.selection;
    if (!empty || $from.pos !== $from.end()) return false;
    const { tr } = editor.state;
    const decline = deadline.removeWords(tr);
    assignNewPerson(tr, host);
    if (!tr.docChanged) return false;
    undoableByBackspace(
      editor,
      () => {
        editor.view.dispatch(tr);
        editor.commands.leaveLine();
      },
      () => decline?.(editor),
    );
    return true;
  };
  /** The line whose count was taken back, and so is only words. */
  let noVote: string | null = null;
  const endVote = (): boolean => {
    const { empty, $from } = editor.state.selection;
    const words = $from.parent.textContent;
    const tr = empty && $from.pos === $from.end() && words !== noVote && typedVote(editor.state, host);
    if (!tr) return false;
    const record = (): void => {
      editor.view.dispatch(tr);
      editor.commands.leaveLine();
    };
    undoableByBackspace(editor, record, () => {
      noVote = words;
    });
    return true;
  };
  return new Plugin({
    appendTransaction: (transactions, before, state) => {
      if (state.doc === before.doc && !state.selection.eq(before.selection)) forget();
      if (isForeign(state) || !transactions.some(({ docChanged }) => docChanged)) return null;
      forget();
      return deadline.update(transactions, state);
    },
    props: {
      handleDOMEvents: {
        keydown: (_, { key }) => key !== 'Backspace' && key !== 'Shift' && forget(),
        mousedown: forget,
        blur: forget,
      },
      handleKeyDown: (_, { key, shiftKey, ctrlKey, altKey, metaKey }) => {
        const undo = key === 'Backspace' ? lastConversion.get(editor) : undefined;
        if (undo) {
          forget();
          undo();
          return true;
        }
        return key === 'Enter' && !(shiftKey || ctrlKey || altKey || metaKey) && (endVote() || endAction());
      },
      handleTextInput: (view, from, to, text) => {
        const prefix = view.composing ? null : findPrefix(view.state.doc.resolve(from), text);
        if (!prefix) return false;
        view.dispatch(view.state.tr.insertText(text, from, to));
        undoableByBackspace(editor, () => convertPrefix(editor, prefix));
        return true;
      },
    },
  });
}
