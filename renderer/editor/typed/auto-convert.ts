// What typing converts by itself, and the Backspace that takes it back. Each conversion is an undo step of its own, so
// Backspace is an undo and stays right when other people's edits arrive in between.

import { type Editor, Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { isFromDocument, JUST_TYPED } from '../binding/sync-state.ts';
import { isForeign } from '../carets/caret-positions.ts';
import { lineAt } from '../line-nodes.ts';
import { applyVote } from '../motions/typed-votes.ts';
import { asOneStep } from '../undo.ts';
import { type LineHost, writingIn } from './line-choices.ts';
import {
  convertPrefix,
  findPrefix,
  fitsLabel,
  hasPrefix,
  isEmptyAnswer,
  restoreFirstOption,
} from './line-prefix.ts';
import { assignNewPerson, type PeopleHost } from './people-choices.ts';
import { applyReading, wordsOf } from './read-lines.ts';
import { typedAnswer } from './typed-answer.ts';
import { trackDeadline } from './typed-deadline.ts';

type Host = LineHost & PeopleHost;

const lastConversion = new WeakMap<Editor, () => void>();

/** Runs `convert` so that a Backspace straight afterwards undoes it, then calls `onUndone`. */
export function undoableByBackspace(editor: Editor, convert: () => void, onUndone?: () => void): void {
  asOneStep(editor.state, convert);
  lastConversion.set(editor, () => {
    editor.commands.undo();
    onUndone?.();
  });
}

export const AutoConvert = Extension.create<{ readonly host: Host | null }>({
  name: 'autoConvert',
  // After the list at the caret, before the Enter and Backspace of lines.
  priority: 280,
  addOptions: () => ({ host: null }),
  addProseMirrorPlugins() {
    const { host } = this.options;
    return host
      ? [autoConvert(this.editor, host), typedAnswer(() => writingIn(host.now, host.people()))]
      : [];
  },
});

function autoConvert(editor: Editor, host: Host): Plugin {
  const writing = (): Writing => writingIn(host.now, host.people());
  const deadline = trackDeadline(writing);
  /** The line that the user last added to. Enter reads no other, so what is stored or undone stays as it is. */
  let written: Node | null = null;
  /** The words of the line whose reading was taken back. */
  let declined: string | null = null;
  /** The label that made the newest line, as it was typed. */
  let label: { readonly id: unknown; readonly text: string } | null = null;
  const forget = (): boolean => {
    lastConversion.delete(editor);
    return false;
  };
  /** "Action: none" is text again. */
  const restoreLabel = (): void => {
    const line = lineAt(editor.state.selection.$from);
    if (!label || !line || line.node.attrs.id !== label.id) return;
    const { text } = label;
    if (fitsLabel(line, text, writing())) return;
    const names = host
      .people()
      .flatMap(({ id, name }) => (line.node.attrs.assignees?.includes(id) ? name : []));
    const gap = names.length > 0 && /^\S/.test(line.node.textContent) ? ' ' : '';
    editor.commands.convertLine(line.kind);
    editor.view.dispatch(
      editor.state.tr.insertText(text + names.join(', ') + gap, editor.state.selection.$from.start()),
    );
  };
  /** Enter after "[x] @Ann" only picks the name. If another box follows, both lines are text: a roll call. */
  const continueRollCall = (typed: string): boolean => {
    const { $from } = editor.state.selection;
    const box = $from.parent.textContent;
    if (typed !== ' ' || !/^\[[ xX]\]$/.test(box) || !label?.text.startsWith('[')) return false;
    const attrs = lineAt($from)?.node.attrs;
    if (attrs?.id !== label.id || !attrs?.assignees?.length) return false;
    editor.commands.deleteRange({ from: $from.start(), to: $from.end() });
    restoreLabel();
    editor.commands.splitBlock();
    editor.view.dispatch(editor.state.tr.insertText(box + typed));
    return true;
  };
  const endLine = (event: KeyboardEvent): boolean => {
    const { empty, $from } = editor.state.selection;
    if (!empty || $from.pos !== $from.end()) return false;
    const isWritten = written?.textContent === $from.parent.textContent;
    if (isWritten) restoreLabel();
    const { tr, selection } = editor.state;
    const words = wordsOf(selection.$from.parent);
    const wasDeclined = declined !== null && words.startsWith(declined);
    [written, declined] = [null, null];
    if (wasDeclined) return false;
    const reader = { writing: writing(), newId: host.newId };
    if (label?.text === 'a: ') restoreFirstOption(tr, label.id);
    assignNewPerson(tr, host);
    if (isWritten) applyReading(tr, reader, hasPrefix(selection.$from));
    applyVote(tr, host, reader.writing);
    if (!tr.docChanged) return false;
    const convert = (): void => {
      editor.view.dispatch(tr);
      // A line that held only a vote is the next one already.
      if (editor.state.selection.$from.parent.content.size === 0) return;
      // Enter goes on to do what it does anyway.
      declined = '';
      editor.view.someProp('handleKeyDown', (handle) => handle(editor.view, event));
      written = null;
    };
    undoableByBackspace(editor, convert, () => {
      const cleared = deadline.decline(editor.state);
      if (cleared) editor.view.dispatch(cleared);
      declined = words;
    });
    return true;
  };
  return new Plugin({
    appendTransaction: (transactions, before, state) => {
      if (state.doc === before.doc && !state.selection.eq(before.selection)) forget();
      if (transactions.some((tr) => tr.getMeta(JUST_TYPED))) written = state.selection.$from.parent;
      if (isForeign(state) || !transactions.some(({ docChanged }) => docChanged)) return null;
      forget();
      const growth = state.doc.content.size - before.doc.content.size;
      const isOwn = !transactions.some(isFromDocument);
      if (!isOwn) written = null;
      else if (growth > 0 || written?.eq(before.selection.$from.parent))
        written = state.selection.$from.parent;
      return growth === 0 || !isOwn ? null : deadline.update(transactions, before, state);
    },
    props: {
      handleDOMEvents: {
        keydown: (_, { key }) => key !== 'Backspace' && key !== 'Shift' && forget(),
        mousedown: forget,
        blur: forget,
      },
      handleKeyDown: (_, event) => {
        const { key, shiftKey, ctrlKey, altKey, metaKey } = event;
        const undo = key === 'Backspace' ? lastConversion.get(editor) : undefined;
        if (undo) {
          forget();
          undo();
          return true;
        }
        return key === 'Enter' && !(shiftKey || ctrlKey || altKey || metaKey) && endLine(event);
      },
      handleTextInput: (view, from, to, text) => {
        const $at = view.state.doc.resolve(from);
        if (text === '@' && isEmptyAnswer($at)) {
          asOneStep(editor.state, () => convertPrefix(editor, { kind: 'actionItem', status: 'open' }));
          label = { id: lineAt(view.state.selection.$from)?.node.attrs.id, text: 'a: ' };
          view.dispatch(view.state.tr.insertText(text));
          return true;
        }
        const prefix = findPrefix($at, text, host.people());
        if (!prefix) return continueRollCall(text);
        view.dispatch(view.state.tr.insertText(text, from, to));
        const { parent, parentOffset } = view.state.selection.$from;
        undoableByBackspace(editor, () => convertPrefix(editor, prefix));
        label = {
          id: lineAt(view.state.selection.$from)?.node.attrs.id,
          text: wordsOf(parent).slice(0, parentOffset),
        };
        return true;
      },
    },
  });
}
