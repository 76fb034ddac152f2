// Remembers the caret and what was seen, to come back to after a look elsewhere.

import type { TiptapEditorHTMLElement } from '@tiptap/core';
import { TextSelection } from '@tiptap/pm/state';
import { findPlace, readEnds } from '../carets/caret-positions.ts';
import type { CaretEnds } from '../carets/caret-source.ts';
import { editorOf } from './replace-hits.ts';

export interface Whereabouts {
  readonly item: string;
  readonly focus: Element | null;
  /** In the item's text with this name. */
  readonly label: string | null;
  readonly ends: CaretEnds | null;
  /** The top of that text on the screen. What stands above it can have another height on the way back. */
  readonly top: number;
  /** For a focus outside the texts. */
  readonly scrolled: number;
}

export function noteWhere(item: string, scroller: HTMLElement, focus: Element | null): Whereabouts {
  const field = fieldAt(focus);
  return {
    item,
    focus,
    label: field?.getAttribute('aria-label') ?? null,
    ends: field?.editor ? readEnds(field.editor.state) : null,
    top: field?.getBoundingClientRect().top ?? 0,
    scrolled: scroller.scrollTop,
  };
}

/** Back to the caret and to what was seen, as soon as the text is there; whoever does something else meanwhile stays. */
export function goBack(where: Whereabouts, scroller: HTMLElement): void {
  if (tryBack(where, scroller)) return;
  const events = new AbortController();
  const coming = new MutationObserver(() => {
    if (tryBack(where, scroller)) stop();
  });
  const stop = () => {
    coming.disconnect();
    events.abort();
  };
  coming.observe(scroller, { subtree: true, childList: true });
  for (const act of ['keydown', 'pointerdown'])
    window.addEventListener(act, stop, { signal: events.signal, capture: true });
}

/** Selects what was found in its editor, and returns that place. A text that cannot be edited has none. */
export function selectHit(item: string, scroller: HTMLElement, hit: Range): Whereabouts | null {
  const editor = editorOf(hit);
  if (!editor) return null;
  const { view, commands } = editor;
  commands.setTextSelection({
    from: view.posAtDOM(hit.startContainer, hit.startOffset),
    to: view.posAtDOM(hit.endContainer, hit.endOffset),
  });
  return noteWhere(item, scroller, view.dom);
}

function tryBack(where: Whereabouts, scroller: HTMLElement): boolean {
  const { item, focus, label, ends, top, scrolled } = where;
  if (ends === null) {
    if (focus instanceof HTMLElement && focus.isConnected) focus.focus({ preventScroll: true });
    scroller.scrollTop = scrolled;
    return true;
  }
  const fields = [...scroller.querySelectorAll<TiptapEditorHTMLElement>('.ProseMirror')];
  const editor = fields.find(
    (field) =>
      field.getAttribute('aria-label') === label &&
      field.closest<HTMLElement>('[data-files-of]')?.dataset.filesOf === item,
  )?.editor;
  if (!editor) return false;
  const { state, view } = editor;
  const anchor = findPlace(state, ends.anchor);
  const head = findPlace(state, ends.head);
  if (anchor !== null && head !== null)
    view.dispatch(
      state.tr.setSelection(TextSelection.between(state.doc.resolve(anchor), state.doc.resolve(head))),
    );
  view.dom.focus({ preventScroll: true });
  scroller.scrollTop += view.dom.getBoundingClientRect().top - top;
  return true;
}

function fieldAt(element: Element | null): TiptapEditorHTMLElement | null {
  return element?.closest<TiptapEditorHTMLElement>('.ProseMirror') ?? null;
}
