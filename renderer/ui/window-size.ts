// Sizes for code that measures the page. Like the built styles (build/relative-units.ts), they grow with the default font.

import { useSyncExternalStore } from 'react';
import { listen } from '../stores/listen.ts';

/** A window in which bars scroll away. The styles have it as `(max-height: 440px)`. */
// i18n-ignore: a media query
const LOW = '(max-height: 27.5em)';

export const isLowWindow = (): boolean => window.matchMedia(LOW).matches;

const watchHeight = (change: () => void): (() => void) => listen(window.matchMedia(LOW), { change });
export const useLowWindow = (): boolean => useSyncExternalStore(watchHeight, isLowWindow);

/** `count` rem in pixels. */
export function rem(count: number): number {
  return count * (Number.parseFloat(getComputedStyle(document.documentElement).fontSize) || 16);
}

/** Whether a menu of `column` is open, or one of its fields has the focus. Then zooming must not take it away. */
export function isInUse(column: string): boolean {
  // i18n-ignore: a CSS selector
  const parts = '[aria-haspopup][aria-expanded="true"], :is(input, textarea, [contenteditable]):focus';
  return document.querySelector(`${column} :is(${parts})`) !== null;
}
