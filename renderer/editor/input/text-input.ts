// The minutes are the same however text is entered. Compositions, autocorrection and dictation become single characters
// here, so the binding and the typed triggers only ever see keys.

import { isAndroid } from '@tiptap/core';
import type { Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { runsTogether } from '../../../shared/text/crdt/merge/words.ts';
import { listen } from '../../stores/listen.ts';
import { IN_WORD } from '../binding/sync-state.ts';
import { type Composition, select } from './composition.ts';
import { typeText } from './type-text.ts';

/** Longer text is inserted in one piece, because typing it would block the page. */
const LONGEST_TYPED = 500;

/** Android's keyboards never confirm the last word of a text. Colleagues get it after this many milliseconds. */
const REST = 3000;

/** Takes the text that the browser has put into the page, unless it is a plain key. `insert` makes just that change. */
export function takeText(
  view: EditorView,
  composition: Composition,
  [from, to]: readonly [number, number],
  text: string,
  insert: () => Transaction,
): boolean {
  if (view.composing || composition.isPending) {
    view.dispatch(insert().setMeta('composition', true));
    return true;
  }
  if (text.length > LONGEST_TYPED || [...text].length < 2) return false;
  const tr = insert();
  if (tr.getMeta(IN_WORD)) return false;
  // A correction away from the caret triggers nothing.
  if (tr.selection.head !== from + text.length) view.dispatch(tr);
  else {
    const { selection } = view.state;
    const isAtCaret = selection.to === to && (selection.empty || selection.from === from);
    if (!isAtCaret) view.dispatch(select(view.state.tr, from, 0, to - from));
    typeText(view, text, from);
  }
  return true;
}

/** Tells `composition` what the input method does. */
export function followInput(view: EditorView, composition: Composition): Dispose {
  const confirm = (): void => composition.confirm();
  const rest = debounce(() => (composition.isDisturbed ? confirm() : composition.keep()), REST);
  /** ProseMirror has seen an Enter key, and deals with the new line itself. */
  let isEnterKey = false;
  const resume = (text: string): void => {
    const { tr, selection } = view.state;
    const { isDetached, reported } = composition;
    // A keyboard that has not noticed the loss of its composition repeats the word.
    if (
      isDetached &&
      selection.empty &&
      text.startsWith(reported) &&
      selection.$head.nodeBefore?.text?.endsWith(reported)
    )
      view.dispatch(select(tr, selection.head, -reported.length, 0));
    Object.assign(composition, { isDetached: false, reported: text });
  };
  const stopBefore = listen(
    view.dom,
    {
      keydown: (event) => {
        const isPlain = !event.isComposing && event.keyCode !== 229;
        isEnterKey = isPlain && event.key === 'Enter';
        if (isPlain && !/^(Shift|Control|Alt|AltGraph|Meta|CapsLock)$/.test(event.key)) confirm();
      },
      beforeinput: (event) => {
        const { inputType, data, target } = event;
        if (target instanceof HTMLInputElement) return;
        const { isDetached, isPending, reported } = composition;
        // The keyboard confirms a stored word unchanged. Typing it again would undo a colleague's edit of that word.
        if (inputType === 'insertText' && isDetached && !isPending && data === reported) {
          event.preventDefault();
          return confirm();
        }
        if (inputType === 'insertCompositionText' || (inputType === 'insertText' && isDetached))
          resume(data ?? '');
        const lines = inputType === 'insertParagraph' ? '\n' : inputType === 'insertText' ? data : null;
        const isKey = isEnterKey && lines === '\n';
        if (isKey) isEnterKey = false;
        if (isKey || !event.cancelable || !lines || lines.length > LONGEST_TYPED) return;
        // Over several lines, the browser would move words from one into another by itself.
        const { $from, $to } = view.state.selection;
        if (!lines.includes('\n') && $from.sameParent($to)) return;
        event.preventDefault();
        confirm();
        typeText(view, lines);
      },
      input: (event) => {
        const { inputType, isComposing } = event as InputEvent;
        if (!isComposing && (inputType === 'insertText' || composition.isDetached)) confirm();
      },
      compositionstart: () => {
        // The browser cannot compose over selected cells.
        if (view.state.selection.ranges.length > 1) view.dispatch(view.state.tr.deleteSelection());
      },
      compositionupdate: ({ data }) => {
        if (!composition.isDetached) composition.reported = data;
        if (isAndroid() && runsTogether(data, data)) rest();
        else rest.cancel();
      },
      mousedown: () => composition.isDetached && confirm(),
      paste: confirm,
      blur: () => queueMicrotask(confirm),
    },
    { capture: true },
  );
  // Like a blur, this event can come in the middle of an update of the view.
  const stopAfter = listen(view.dom, { compositionend: () => queueMicrotask(confirm) });
  return () => {
    stopBefore();
    stopAfter();
    rest.cancel();
  };
}
