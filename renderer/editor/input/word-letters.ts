// The short way for the commonest key: a letter that goes on with the word that one is typing. No shortcut, list or typed
// trigger begins with one, so its events stop at the document, and the editor inserts it without parsing the page. Between
// beats (stores/beat.ts) the browser alone shows such letters, and the editor reads them together.
//
// An unread letter is a key that has not been delivered yet. Any other input delivers it first. If the text is redrawn
// meanwhile, as for a colleague's edit, it is delivered straight afterwards, at the caret, unless a command has taken that elsewhere.

import { Extension, isiOS } from '@tiptap/core';
import { Plugin, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { isDeletedType } from '../../../shared/crdt/internals.ts';
import { atBeat, isBetweenBeats, isLetterKey } from '../../stores/beat.ts';
import { holdDraft } from '../../stores/drafts.ts';
import { listen } from '../../stores/listen.ts';
import { IN_WORD, isFromDocument, sharedTextOf } from '../binding/sync-state.ts';
import { anchorScroll } from '../scroll-anchor.ts';
import { isChoosing } from '../typed/choice-list.ts';
import { internalsOf } from './internals.ts';
import { goesOnWithWord, offerText, typeText } from './type-text.ts';

export function wordLetters(): Extension {
  let letters: Letters | null = null;
  const plugin = new Plugin({
    view: (view) => {
      letters = new Letters(view);
      return letters;
    },
  });
  return Extension.create({
    name: 'wordLetters',
    onTransaction: ({ transaction, appendedTransactions }) => {
      for (const tr of [transaction, ...appendedTransactions]) letters?.follow(tr);
    },
    onDestroy: () => letters?.deliver(),
    // The keyboard of iOS replaces words without a key. Android's composes them.
    addProseMirrorPlugins: () => (isiOS() ? [] : [plugin]),
  });
}

interface Unread {
  /** Where the browser puts the letters. */
  readonly node: Text;
  letters: string;
  /** The place of the letters in the editor's document. */
  at: number;
  /** The browser shows them all, and the editor knows where its caret was then. */
  isHeld: boolean;
  isRedrawn: boolean;
  /** A command has moved the caret away from them. */
  isLeft: boolean;
  release?: Dispose;
}

class Letters {
  readonly #view: EditorView;
  readonly #anchor: ReturnType<typeof anchorScroll>;
  readonly #stop: Dispose;
  /** Set from a word's first letter until any other input. */
  #stopWord: Dispose | null = null;
  /** The letter of the last key, if that takes the short way. */
  #key: string | null = null;
  #unread: Unread | null = null;

  constructor(view: EditorView) {
    this.#view = view;
    this.#anchor = anchorScroll(view.dom);
    this.#stop = listen(view.dom, {
      keydown: (event) => {
        if (this.#isOwnLetter(event)) this.#stopWord ??= this.#followWord();
      },
    });
  }

  update(): void {
    if (!this.#unread) return;
    this.#unread.isRedrawn = true;
    queueMicrotask(this.deliver);
  }

  destroy(): void {
    this.#stop();
    this.#stopWord?.();
    this.update();
  }

  readonly deliver = (): void => {
    const [view, unread] = [this.#view, this.#unread];
    if (!unread) return;
    this.#unread = null;
    try {
      const text = sharedTextOf(view.state);
      if (view.isDestroyed || (text && isDeletedType(text))) return;
      if (unread.isLeft) view.dispatch(view.state.tr.insertText(unread.letters, unread.at));
      else if (unread.isRedrawn) typeText(view, unread.letters);
      else this.#read(unread);
    } finally {
      unread.release?.();
    }
  };

  follow(tr: Transaction): void {
    if (!this.#unread) return;
    this.#unread.at = tr.mapping.map(this.#unread.at, -1);
    this.#unread.isLeft ||= tr.selectionSet && !isFromDocument(tr);
  }

  /** The page has the letters already. */
  #read({ node, letters, isHeld }: Unread): void {
    const view = this.#view;
    const { $head } = view.state.selection;
    const onPage = getSelection();
    // A screen reader or a correction has selected something else since, without a key.
    const isMoved = isHeld && onPage && !internalsOf(view).domObserver.currentSelection.eq(onPage);
    const restore = isMoved && saveSelection();
    // At the edge of a link, the browser chooses another node.
    if (!isMoved && onPage?.focusNode !== node)
      internalsOf(view).docView.markDirty($head.start(), $head.end());
    offerText(view, $head.pos, letters, () => view.state.tr.insertText(letters).setMeta(IN_WORD, true));
    // A plugin has refused them.
    if (internalsOf(view).docView.dirty) view.updateState(view.state);
    if (restore && view.hasFocus()) {
      restore();
      internalsOf(view).domObserver.flush();
    }
  }

  #followWord(): Dispose {
    const view = this.#view;
    const end = (): void => {
      this.#stopWord?.();
      this.#stopWord = this.#key = null;
      this.deliver();
    };
    const hide = (event: Event): void => {
      if (this.#key) event.stopPropagation();
    };
    /** The next change of the selection is only a letter's. */
    let hasMovedOn = false;
    const stopKeys = listen(
      document,
      {
        keydown: (event) => {
          this.#key = this.#isOwnLetter(event) && this.#caretNode(event.key) ? event.key : null;
          if (this.#key) this.#anchor?.catchUp();
          else if (event.key !== 'Shift') end();
          hide(event);
        },
        keypress: hide,
        beforeinput: (event) => {
          const { inputType, data, defaultPrevented } = event;
          const letter = inputType === 'insertText' && data === this.#key && !defaultPrevented && data;
          const node = letter && this.#caretNode(letter);
          const unread = node && (this.#unread ?? this.#leaveToBrowser(node));
          if (unread) Object.assign(unread, { letters: unread.letters + letter, isHeld: false });
          else if (this.#key || this.#unread) end();
          hide(event);
        },
        textInput: hide,
        input: (event) => {
          hide(event);
          hasMovedOn = this.#unread !== null;
          if (this.#unread) this.#holdOrDeliver(this.#unread);
        },
        keyup: (event) => isLetterKey(event) && hide(event),
      },
      { capture: true },
    );
    const selectionchange = (event: Event): void => {
      const onPage = hasMovedOn && getSelection();
      hasMovedOn = false;
      if (onPage && internalsOf(view).domObserver.currentSelection.eq(onPage)) hide(event);
    };
    const stopCaret = listen(window, { selectionchange }, { capture: true });
    // A blur can come in the middle of an update of the view.
    const stopLeaving = listen(view.dom, { blur: () => queueMicrotask(end) });
    return () => {
      stopKeys();
      stopCaret();
      stopLeaving();
    };
  }

  /** The browser types nothing for a key that a script has replayed. */
  #isOwnLetter(event: KeyboardEvent): boolean {
    return event.isTrusted && event.target === this.#view.dom && isLetterKey(event);
  }

  /** The text node of the caret, if `letter` would go on with a word there. */
  #caretNode(letter: string): Text | null {
    const view = this.#view;
    const { state } = view;
    const onPage = getSelection();
    const isAsKnown = onPage && internalsOf(view).domObserver.currentSelection.eq(onPage);
    const isPlain = view.editable && !view.composing && !state.storedMarks && !isChoosing(view.dom);
    const node = isAsKnown && isPlain && onPage.focusNode;
    return node instanceof Text && goesOnWithWord(state, letter) ? node : null;
  }

  /** Until its next update, the view does not watch the page. That update draws `node` as the state has it. */
  #leaveToBrowser(node: Text): Unread {
    const view = this.#view;
    const { domObserver, docView } = internalsOf(view);
    const start = view.posAtDOM(node, 0);
    domObserver.stop();
    docView.markDirty(start, start + node.length);
    this.#unread = {
      node,
      letters: '',
      at: view.state.selection.head,
      isHeld: false,
      isRedrawn: false,
      isLeft: false,
    };
    return this.#unread;
  }

  #holdOrDeliver(unread: Unread): void {
    if (!isBetweenBeats() || getSelection()?.focusNode !== unread.node) {
      this.deliver();
      return;
    }
    internalsOf(this.#view).domObserver.setCurSelection();
    unread.isHeld = true;
    this.#anchor?.look();
    atBeat(this.deliver, 'letters');
    unread.release ??= holdDraft({ save: this.deliver });
  }
}

/** Returns what puts the page's selection back where it is now. */
function saveSelection(): () => void {
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0 } = getSelection() ?? {};
  return () => {
    if (anchorNode?.isConnected && focusNode?.isConnected)
      getSelection()?.setBaseAndExtent(anchorNode, anchorOffset, focusNode, focusOffset);
  };
}
