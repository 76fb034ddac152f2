// Tracks how the focus got where it is. Somebody who went to a control by keyboard or screen reader means their keys for it.
// A control that was only clicked, or was handed the focus by something that closed, has no claim to them.

import { listen } from '../../stores/listen.ts';
import { FIELD } from './replay-key.ts';

/** What takes all keys while it is open. A panel that stands beside the work does not. */
export const OVERLAY = '[role$="dialog"]:not([data-beside]), [role="menu"], [role="listbox"]';

interface FocusOrigin {
  /** The device that was used last: `keyboard`, which includes screen readers, or a pointer's type. */
  input: string;
  /** The user moved the focus with Tab, F6, an arrow or a screen reader, and has not clicked or entered a text since. */
  isNavigating: boolean;
  /** The last thing that the user did was to press Tab. */
  isTabbing: boolean;
  /** The element that has the focus, or had it until it was removed from the page. */
  element: Element | null;
}

const origin: FocusOrigin = { input: 'keyboard', isNavigating: false, isTabbing: false, element: null };

export const focusOrigin: Readonly<FocusOrigin> = origin;

export function trackFocusOrigin(): void {
  let isDown = false;
  let released: Event | null = null;
  const release = (event: Event): void => {
    [isDown, released] = [false, event];
  };
  /** Whether a press gives `target` the focus: by itself, through its handlers, or on the target's label. */
  const isPressed = (target: Element): boolean =>
    origin.input !== 'keyboard' &&
    (isDown ||
      released?.eventPhase !== Event.NONE ||
      target.closest('label')?.contains(released.target as Node) === true);
  listen(
    window,
    {
      pointerdown: ({ width, height, pointerType }) => {
        // A screen reader presses with a pointer that has no size.
        isDown = width > 0 || height > 0;
        origin.input = isDown ? pointerType : 'keyboard';
        origin.isNavigating = !isDown;
        origin.isTabbing = false;
      },
      mousedown: () => (isDown = true),
      mouseup: release,
      click: release,
      pointerup: release,
      pointercancel: release,
      keydown: ({ key, altKey, ctrlKey, metaKey }) => {
        origin.input = 'keyboard';
        origin.isTabbing = key === 'Tab' && !altKey && !ctrlKey && !metaKey;
        if (key === 'F6') origin.isNavigating = true;
      },
      focusin: ({ target }) => {
        const from = origin.element;
        if (!(target instanceof HTMLElement) || target === from) return;
        origin.element = target;
        const isHandedOver = from !== null && (!from.isConnected || from.closest(OVERLAY) !== null);
        if (isPressed(target) || target.closest(OVERLAY) || target.matches('[data-beside]')) return;
        // A screen reader keeps its navigation keys from the page, which sees only the focus move.
        if (target.isContentEditable) origin.isNavigating = false;
        else if (origin.isTabbing || !(isHandedOver || target.matches(FIELD))) origin.isNavigating = true;
      },
      // A screen reader that moves on to a heading gives the focus to nothing, and so does a click on the background.
      focusout: ({ target, relatedTarget }) =>
        queueMicrotask(() => {
          const { element } = origin;
          const isLeft = element === target && element?.isConnected && document.activeElement !== element;
          if (isLeft && !relatedTarget && !element.closest(OVERLAY)) origin.element = null;
        }),
    },
    { capture: true },
  );
}
