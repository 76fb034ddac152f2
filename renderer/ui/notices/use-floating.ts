// Keeps a notice at the bottom of the window clear of the caret, the focused control, toasts and an on-screen keyboard.

import { useLayoutEffect } from 'react';

/** The gap that notice.module.css leaves below a floating notice. */
const GAP = 8;

/** Publishes the notice's height as `--notice-h`. If it `floats`, it goes to the top while it would cover the focus. */
export function useFloating(area: HTMLElement | null, floats: boolean): void {
  useLayoutEffect(() => {
    if (!area) return;
    const root = document.documentElement.style;
    const place = (): void => {
      // It must not jump away from somebody who is about to press its button.
      if (!floats || area.matches(':hover, :focus-within, :has([aria-expanded="true"])')) return;
      const keyboard = keyboardHeight();
      area.style.setProperty('--keyboard-h', `${keyboard}px`);
      const { left, right, height } = area.getBoundingClientRect();
      const bottom = innerHeight - keyboard;
      const focus = focusRect();
      const covers =
        focus !== null &&
        focus.right >= left &&
        focus.left <= right &&
        focus.bottom > bottom - GAP - height &&
        focus.top < bottom &&
        focus.top > bottom / 2;
      area.toggleAttribute('data-raised', covers);
    };
    const resized = new ResizeObserver(() => {
      root.setProperty('--notice-h', `${area.offsetHeight}px`);
      place();
    });
    resized.observe(area);
    const listening = new AbortController();
    const options = { capture: true, passive: true, signal: listening.signal };
    for (const event of ['selectionchange', 'keyup', 'scroll'])
      document.addEventListener(event, place, options);
    for (const event of ['resize', 'scroll']) window.visualViewport?.addEventListener(event, place, options);
    return () => {
      resized.disconnect();
      listening.abort();
      root.removeProperty('--notice-h');
      area.removeAttribute('data-raised');
    };
  }, [area, floats]);
}

/** Phones lay their keyboard over the page without resizing it. */
function keyboardHeight(): number {
  const visible = window.visualViewport;
  return visible?.scale === 1 ? Math.max(0, innerHeight - visible.offsetTop - visible.height) : 0;
}

/** The caret in a text, else the control that has the keyboard's focus. */
function focusRect(): DOMRect | null {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement) || !focused.matches(':focus-visible')) return null;
  const selection = getSelection();
  if (!focused.isContentEditable || !selection?.focusNode) return focused.getBoundingClientRect();
  const { focusNode, focusOffset } = selection;
  const caret = new Range();
  caret.setStart(focusNode, focusOffset);
  // An empty line has no text to measure.
  const line = focusNode instanceof Element ? focusNode : focusNode.parentElement;
  return caret.getClientRects()[0] ?? line?.getBoundingClientRect() ?? null;
}
