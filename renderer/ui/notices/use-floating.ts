// Keeps notices and toasts at the bottom of the window clear of the caret, the focused control, each other and an
// on-screen keyboard.

import { useLayoutEffect } from 'react';
import { rem } from '../window-size.ts';
import { notices } from './notice-store.ts';

/** The gaps that notice.module.css and toast.module.css leave below, in rem. */
const NOTICE_GAP = 0.5;
const TOAST_GAP = 1.25;

/** Publishes the notice's height. If it `floats`, it goes to the top while it would cover the focus. */
export function useFloating(area: HTMLElement | null, floats: boolean): void {
  useLayoutEffect(() => {
    if (!area) return;
    const stop = watchPlace([area], (event) => {
      if (!event) notices.setState({ height: area.offsetHeight });
      if (floats) avoidFocus(area, rem(NOTICE_GAP), event);
    });
    return () => {
      stop();
      notices.setState({ height: 0 });
      area.removeAttribute('data-raised');
    };
  }, [area, floats]);
}

/** Gives `element` alone the notice's height as `--notice-h`. On the root, each change of it would restyle the whole page. */
export function keepAboveNotice(element: HTMLElement | null): () => void {
  const show = (): void => element?.style.setProperty('--notice-h', `${notices.getState().height}px`);
  show();
  return notices.subscribe(show);
}

/** Toasts stand above a notice in `area`, and go to the top of the view while they would cover the focus. */
export function useFloatingToasts(region: HTMLElement | null, area: HTMLElement | null): void {
  useLayoutEffect(() => keepAboveNotice(region), [region]);
  useLayoutEffect(() => {
    if (!region || !area) return;
    const stop = watchPlace([region, area], (event) => {
      const top = document.querySelector('main')?.getBoundingClientRect().top ?? 0;
      region.style.setProperty('--view-top', `${Math.max(0, top)}px`);
      const below = area.dataset.notices === 'top' ? 0 : area.offsetHeight;
      avoidFocus(region, rem(TOAST_GAP) + below, event);
    });
    return () => {
      stop();
      region.removeAttribute('data-raised');
      region.style.removeProperty('--keyboard-h');
    };
  }, [region, area]);
}

/** Publishes the toasts' height as `--toast-h`, so that a dialog can leave room for them. */
export function useToastHeight(region: HTMLElement | null): void {
  useLayoutEffect(() => {
    if (!region) return;
    const root = document.documentElement.style;
    let frame = 0;
    // An observer must not change sizes.
    const resized = new ResizeObserver(() => {
      frame = requestAnimationFrame(() => root.setProperty('--toast-h', `${region.offsetHeight}px`));
    });
    resized.observe(region);
    return () => {
      resized.disconnect();
      cancelAnimationFrame(frame);
      root.removeProperty('--toast-h');
    };
  }, [region]);
}

/** Calls `place` when the focus may have moved, and without an event when one of `parts` has a new size. */
function watchPlace(parts: readonly HTMLElement[], place: (event?: Event) => void): () => void {
  const resized = new ResizeObserver(() => place());
  for (const part of parts) resized.observe(part);
  const listening = new AbortController();
  const options = { capture: true, passive: true, signal: listening.signal };
  for (const event of ['selectionchange', 'scroll']) document.addEventListener(event, place, options);
  // The editor stops the letters within a word at the document.
  document.body.addEventListener('keyup', place, options);
  for (const event of ['resize', 'scroll']) window.visualViewport?.addEventListener(event, place, options);
  return () => {
    resized.disconnect();
    listening.abort();
  };
}

/** Sets `data-raised` while `box`, `gap` pixels above the bottom, would cover the focus. */
function avoidFocus(box: HTMLElement, gap: number, event: Event | undefined): void {
  // It must not jump away from somebody who is about to press its button. A typist's pointer only rests there.
  if (box.matches(':focus-within, :has([aria-expanded="true"])')) return;
  if (box.matches(':hover') && event?.type !== 'keyup') return;
  const keyboard = keyboardHeight();
  box.style.setProperty('--keyboard-h', `${keyboard}px`);
  const { left, right, height } = box.getBoundingClientRect();
  const bottom = innerHeight - keyboard;
  const focus = focusRect();
  const covers =
    focus !== null &&
    focus.right >= left &&
    focus.left <= right &&
    focus.bottom > bottom - gap - height &&
    focus.top < bottom &&
    focus.top > bottom / 2;
  box.toggleAttribute('data-raised', covers);
}

/** Phones lay their keyboard over the page without resizing it. */
export function keyboardHeight(): number {
  const visible = window.visualViewport;
  return visible?.scale === 1 ? Math.max(0, innerHeight - visible.offsetTop - visible.height) : 0;
}

/** The caret in a text, else the control that has the keyboard's focus. */
export function focusRect(): DOMRect | null {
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
