// Keeps the handle beside the line that the pointer is on, or else the caret. Measured once a frame at most.
// During typing it is hidden, and nothing is measured.

import type { Editor } from '@tiptap/core';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { isInWord } from '../binding/sync-state.ts';
import { linesAt } from './chosen-lines.ts';
import { firstRow, lineAtHeight } from './line-at-height.ts';

const TYPING_PAUSE_MS = 700;

/** `frame` holds the text and the handle; the handle is placed from its top. */
export function followLines(editor: Editor, frame: HTMLElement, handle: HTMLElement): Dispose {
  const { view } = editor;
  let pointer: number | null = null;
  let request = 0;

  const find = () => {
    const pointed = pointer === null ? null : lineAtHeight(view, pointer);
    if (pointed || !frame.contains(document.activeElement)) return pointed;
    const { $head } = view.state.selection;
    return linesAt($head, $head);
  };
  const place = () => {
    request = 0;
    if (view.isDestroyed) return;
    const line = view.editable ? find() : null;
    handle.toggleAttribute('data-shown', line !== null);
    if (!line) return;
    const { top, bottom } = firstRow(view, line);
    const middle = (top + bottom - handle.offsetHeight) / 2 - frame.getBoundingClientRect().top;
    handle.style.transform = `translateY(${Math.round(middle)}px)`;
  };
  const soon = () => {
    if (!afterTyping.isPending()) request ||= requestAnimationFrame(place);
  };
  const afterTyping = debounce(place, TYPING_PAUSE_MS);
  const hide = () => {
    if (request) cancelAnimationFrame(request);
    request = 0;
    handle.removeAttribute('data-shown');
    afterTyping();
  };
  const show = () => {
    afterTyping.cancel();
    soon();
  };
  const point = (event: PointerEvent) => {
    // On the handle itself the line stays what it is.
    if (event.target instanceof Node && handle.contains(event.target)) return;
    pointer = event.pointerType === 'touch' ? null : event.clientY;
    show();
  };
  const leavePointer = () => {
    pointer = null;
    soon();
  };

  const events = new AbortController();
  const { signal } = events;
  frame.addEventListener('pointermove', point, { signal, passive: true });
  frame.addEventListener('pointerleave', leavePointer, { signal });
  frame.addEventListener('keydown', leavePointer, { signal, capture: true, passive: true });
  frame.addEventListener('beforeinput', hide, { signal, passive: true });
  for (const type of ['pointerdown', 'focusin', 'focusout']) frame.addEventListener(type, show, { signal });
  const follow = (): void => (isInWord(editor.state) ? hide() : soon());
  editor.on('transaction', follow);
  soon();
  return () => {
    events.abort();
    editor.off('transaction', follow);
    afterTyping.cancel();
    cancelAnimationFrame(request);
  };
}
