// Text that an input method has not confirmed is only drawn. Underneath, the editor keeps the state that it would have
// without that text, and colleagues' edits apply to that state. Confirming returns to it and types the text.

import { isAndroid } from '@tiptap/core';
import { type Fragment, Mark } from '@tiptap/pm/model';
import { type EditorState, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { holdDraft } from '../../stores/drafts.ts';
import { patchDoc } from '../binding/render.ts';
import { unconfirmedIn } from '../binding/shown.ts';
import { isFromDocument, syncKey } from '../binding/sync-state.ts';
import { isInline } from '../binding/writer.ts';
import { findComposed, isolate, selectBehindText } from './composed-range.ts';
import { applyAlone, copyMeta, internalsOf } from './internals.ts';
import { typeText } from './type-text.ts';

interface Pending {
  /** The state without the unconfirmed text, which belongs at its caret. */
  base: EditorState;
  content: Fragment;
  /** Where the view shows the content. */
  at: number;
  readonly release: Dispose;
}

export class Composition {
  readonly #view: EditorView;
  readonly #onUpdate: (before: EditorState) => void;
  #pending: Pending | null = null;
  /** What the input method last reported. It may include a word that was there before. */
  reported = '';
  /** A colleague's edit changed the line during this composition. */
  isDisturbed = false;
  /** The line was drawn anew, so the browser has dropped the composition, without telling the page or the input method. */
  isDetached = false;

  /** `onUpdate` is called when `state` has changed. */
  constructor(view: EditorView, onUpdate: (before: EditorState) => void) {
    this.#view = view;
    this.#onUpdate = onUpdate;
  }

  get isPending(): boolean {
    return this.#pending !== null;
  }

  /** The editor's state without unconfirmed text. */
  get state(): EditorState {
    return this.#pending?.base ?? this.#view.state;
  }

  /** Applies a transaction that was made from `state`. */
  dispatch(tr: Transaction): void {
    const pending = this.#pending;
    if (pending) {
      pending.base = pending.base.apply(tr);
      this.#redraw(pending);
    } else this.#draw(tr);
  }

  viewUpdated(before: EditorState): void {
    if (!this.#pending) this.#onUpdate(before);
  }

  /** Sees each transaction of the view first. `next` applies it in the usual way. */
  intercept(tr: Transaction, next: (tr: Transaction) => void): void {
    const pending = this.#pending;
    if (tr.getMeta('composition') && tr.docChanged && this.#stage(tr)) return;
    if (pending && !isFromDocument(tr)) {
      if (tr.docChanged || tr.storedMarksSet || !tr.selection.$head.sameParent(tr.doc.resolve(pending.at))) {
        // A command was made for the text as it is drawn, and is void if a merge then changes that.
        this.keep(applyAlone);
        if (!tr.before.eq(this.#view.state.doc)) return;
      } else if (!tr.selectionSet) pending.base = applyAlone(pending.base, copyMeta(tr, pending.base.tr));
    }
    next(tr);
  }

  /** Ends the composition, and types its text. */
  confirm(): void {
    const view = this.#view;
    this.isDetached = this.isDisturbed = false;
    if (view.isDestroyed || !(this.#pending || view.composing)) return;
    internalsOf(view).domObserver.forceFlush();
    internalsOf(view).domObserver.flush();
    // ProseMirror ignores keys until it hears of the end.
    if (view.composing) view.dom.dispatchEvent(new CompositionEvent('compositionend'));
    if (!this.#pending) return;
    const { base, content, at } = this.#pending;
    const pastEnd = view.state.selection.to - at - content.size;
    const marks = content.firstChild?.marks;
    const hasMarks = !marks || Mark.sameSet(marks, base.storedMarks ?? base.selection.$head.marks());
    this.#leave(hasMarks ? base : applyAlone(base, base.tr.setStoredMarks(marks)));
    typeText(view, content.textBetween(0, content.size));
    if (pastEnd === 0) return;
    const { tr, selection } = view.state;
    view.dispatch(select(tr, selection.head, pastEnd, pastEnd));
  }

  /** Stores the text exactly as it is drawn. The page stays untouched, so the input method can go on with it. */
  keep(apply = (state: EditorState, tr: Transaction): EditorState => state.apply(tr)): void {
    if (!this.#pending) return;
    const { base, content, at } = this.#pending;
    const { anchor, head } = this.#view.state.selection;
    this.#leave(apply(base, select(base.tr.insert(at, content), at, anchor - at, head - at)));
    this.#onUpdate(base);
  }

  discard(): void {
    this.#pending?.release();
    this.#pending = null;
  }

  #leave(state: EditorState): void {
    this.#view.updateState(state);
    this.discard();
  }

  /** Draws a stage of the composition. Returns false if it is more than a change of text in the caret's line. */
  #stage(tr: Transaction): boolean {
    const base = this.state;
    const { $from, $to } = base.selection;
    const changed = tr.before.content.findDiffStart(tr.doc.content) ?? $from.pos;
    const $changed = tr.doc.resolve(changed);
    if (!isInline(tr) || !$from.sameParent($to) || !$changed.sameParent($from)) return false;
    const [old, line] = [$from.parent.content, $changed.parent.content];
    const from = Math.min($from.parentOffset, old.findDiffStart(line) ?? old.size);
    const to = Math.max($to.parentOffset, old.findDiffEnd(line)?.a ?? 0, from + old.size - line.size);
    const content = line.cut(from, to + line.size - old.size);
    if (!content.content.every(({ isText }) => isText)) return false;
    const release = this.#pending?.release ?? holdDraft({ save: () => this.confirm() });
    const pending = { base, content, at: $from.start() + from, release };
    this.#pending = pending;
    unconfirmedIn.set($changed.parent, { offset: from, size: content.size });
    if (tr.before.resolve($from.pos).parent.content.size === 0) selectBehindText(this.#view, $from.pos);
    this.#view.updateState(applyAlone(this.#view.state, tr));
    if (from === to) return true;
    // What the composition replaces is deleted now, before a colleague can write into it unseen.
    pending.base = base.apply(copyMeta(tr, base.tr.delete(pending.at, $from.start() + to)));
    this.#onUpdate(base);
    this.#redraw(pending);
    return true;
  }

  #redraw(pending: Pending): void {
    const { base, content, at: before } = pending;
    const { $to, to: at } = base.selection;
    const wanted = base.tr.insert(at, content);
    if (!$to.parent.isTextblock) {
      // The line is gone, and no other took the caret. The text gets a line of its own.
      this.#leave(base);
      this.#view.dispatch(
        wanted.setSelection(
          TextSelection.near(wanted.doc.resolve(at + content.size + Math.sign(content.size))),
        ),
      );
      return;
    }
    const { tr, selection } = this.#view.state;
    patchDoc(tr, wanted.doc);
    if (!tr.docChanged) return;
    pending.at = at;
    unconfirmedIn.set(tr.doc.resolve(at).parent, { offset: $to.parentOffset, size: content.size });
    select(tr, at, selection.anchor - before, selection.head - before);
    this.#draw(tr.setMeta(syncKey, 'remote').setMeta('preventClearDocument', true));
    // The input method will send its whole text again, which replaces a selection. Android's keyboards read the line instead.
    if (this.isDetached && !isAndroid())
      this.#view.dispatch(select(this.#view.state.tr, at, 0, content.size));
  }

  #draw(tr: Transaction): void {
    const view = this.#view;
    const isLive = (view.composing || this.isPending) && !this.isDetached;
    const range = isLive ? findComposed(view, this.reported) : null;
    if (range && !tr.selection.$head.parent.eq(view.state.selection.$head.parent)) {
      this.isDisturbed = true;
      isolate(view, range);
    }
    view.dispatch(tr);
    if (range?.collapsed) this.isDetached = true;
  }
}

/** Selects between two offsets from `at`, within its line. */
export function select(tr: Transaction, at: number, anchor: number, head: number): Transaction {
  const $at = tr.doc.resolve(at);
  const clamp = (offset: number): number => Math.max($at.start(), Math.min(at + offset, $at.end()));
  return tr.setSelection(TextSelection.create(tr.doc, clamp(anchor), clamp(head)));
}
