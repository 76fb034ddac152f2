// After a run control is used, typing goes into the minutes. A clicked button would otherwise keep the focus, swallow the
// letters and be pressed again by every space. People who reach a control by Tab or with a screen reader keep their place.

import { useCallback, useEffect, useRef } from 'react';
import { focusText } from '../../../editor/focus-text.ts';
import { listen } from '../../../stores/listen.ts';

const OVERLAY = '[role$="dialog"], [role="menu"], [role="listbox"]';
const CONTROLS = '[data-run] > :not(main), [data-toasts]';
// i18n-ignore: a selector
const FIELD = 'input, textarea, select, [contenteditable="true"]';
/** A menu has to close, or the editor to load, before the minutes can take the focus. */
const MAX_FRAMES = 120;

/** `changesItem`: another item comes on screen, so keyboard users are taken to its minutes too. */
export type FocusMinutes = (changesItem: boolean) => void;

export function useTypingFocus(): FocusMinutes {
  const state = useRef({ input: 'keyboard', redirects: false, isOnItsWay: false, frame: 0 }).current;

  useEffect(() => {
    /** What the pointer last pressed outside an overlay, until the focus is back in a text. */
    let pressed: Node | null = null;
    const onPointer = (event: PointerEvent): void => {
      cancelAnimationFrame(state.frame);
      state.isOnItsWay = false;
      // A screen reader presses with a pointer that has no size.
      state.input = event.width === 0 && event.height === 0 ? 'keyboard' : event.pointerType;
      if (isIn(event, OVERLAY)) return;
      state.redirects = state.input !== 'keyboard' && isIn(event, CONTROLS);
      pressed = event.target instanceof Node ? event.target : null;
    };
    // A screen reader keeps its navigation keys from the page, which sees only the focus move.
    const onFocus = (event: FocusEvent): void => {
      const { target } = event;
      if (isIn(event, FIELD)) pressed = null;
      else if (!state.isOnItsWay && target instanceof Element && !isIn(event, OVERLAY))
        // The main region gets the focus when the minutes that had it are replaced.
        state.redirects &&= target.contains(pressed) || target.matches('main');
    };
    const onKey = (event: KeyboardEvent): void => {
      state.input = 'keyboard';
      if (isIn(event, OVERLAY)) return;
      if (isIn(event, FIELD) || /^(?:Tab|F6|Arrow)/.test(event.key)) {
        state.redirects = false;
        state.isOnItsWay = false;
        cancelAnimationFrame(state.frame);
      }
      if (!state.redirects || !isTyping(event, state.isOnItsWay) || !focusMinutes()) return;
      // The browser inserts the character wherever the focus is after this event.
      event.stopPropagation();
      if (event.key === 'Enter') event.preventDefault();
    };
    const stop = listen(
      window,
      { pointerdown: onPointer, keydown: onKey, focusin: onFocus },
      { capture: true },
    );
    return () => {
      cancelAnimationFrame(state.frame);
      stop();
    };
  }, [state]);

  return useCallback(
    (changesItem) => {
      // On a phone the on-screen keyboard would cover the meeting.
      if (state.input === 'touch' || (state.input === 'keyboard' && !changesItem)) return;
      state.redirects = true;
      state.isOnItsWay = true;
      const attempt = (left: number): void => {
        cancelAnimationFrame(state.frame);
        state.frame = requestAnimationFrame(() => {
          state.isOnItsWay = !focusMinutes() && left > 0;
          if (state.isOnItsWay) attempt(left - 1);
        });
      };
      attempt(MAX_FRAMES);
    },
    [state],
  );
}

function focusMinutes(): boolean {
  return (
    !document.activeElement?.closest(OVERLAY) && focusText(document.querySelector('[data-current-minutes]'))
  );
}

function isIn({ target }: Event, selector: string): boolean {
  return target instanceof Element && target.closest(selector) !== null;
}

/** `isOnItsWay`: the focus is about to go to the minutes. */
function isTyping(event: KeyboardEvent, isOnItsWay: boolean): boolean {
  if ((event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState('AltGraph')) return false;
  // Anywhere but on a button, a reader scrolls with the space bar.
  if (event.key === ' ' || event.key === 'Enter') return isOnItsWay || isIn(event, 'button');
  return event.key.length === 1 || event.key === 'Dead' || event.key === 'Process';
}
