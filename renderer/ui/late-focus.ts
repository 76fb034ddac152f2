// Keeps what loads late from taking the focus from somebody who has moved on meanwhile.

import { createContext, type RefObject, use, useCallback, useEffect, useEffectEvent, useRef } from 'react';

export type MayTakeFocus = () => boolean;

export const LateFocusContext = createContext<MayTakeFocus>(() => true);

/** Ask this before focusing anything on mount inside a `LazyView`. */
export const useMayTakeFocus = (): MayTakeFocus => use(LateFocusContext);

/** Notes where the user goes while `isLoading`. That place keeps the focus until the next press or shortcut asks for more. */
export function useLateFocusGuard(isLoading: boolean, onMove?: () => void): MayTakeFocus {
  const chosen = useRef<Element | null>(null);
  const note = useEffectEvent((): void => {
    chosen.current = document.activeElement;
    onMove?.();
  });
  useEffect(() => {
    if (isLoading) chosen.current = null;
    else if (!chosen.current) return;
    // The app moves the focus too, as when a menu closes.
    let isUserMoving = false;
    const onCommand = (): void => {
      isUserMoving = true;
      if (!isLoading) chosen.current = null;
    };
    const onKeyDown = ({ key, ctrlKey, metaKey }: KeyboardEvent): void => {
      if (key === 'Tab' || key === 'F6' || (!isLoading && (ctrlKey || metaKey))) onCommand();
    };
    const listening = new AbortController();
    const options = { capture: true, signal: listening.signal };
    window.addEventListener('pointerdown', onCommand, options);
    window.addEventListener('keydown', onKeyDown, options);
    if (isLoading) {
      window.addEventListener('focusin', () => isUserMoving && note(), options);
      window.addEventListener('beforeinput', () => note(), options);
      // A click into the text that has the focus moves nothing.
      window.addEventListener('click', ({ target }) => isInText(target) && note(), options);
    }
    return () => listening.abort();
  }, [isLoading]);
  return useCallback(() => chosen.current === null || chosen.current !== document.activeElement, []);
}

/**
 * Focuses the field inside the element as soon as it is mounted. React Aria's `autoFocus` waits for a frame and for all
 * transitions when the command came from the palette or a screen reader, and the keys typed until then would be lost.
 */
export function usePromptFocus(autoFocus: boolean | undefined): RefObject<HTMLDivElement | null> {
  const box = useRef<HTMLDivElement>(null);
  const isWanted = useRef(autoFocus);
  useEffect(() => {
    if (isWanted.current)
      box.current?.querySelector<HTMLElement>('input, textarea')?.focus({ preventScroll: true });
  }, []);
  return box;
}

const isInText = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && target.isContentEditable;
