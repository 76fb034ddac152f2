// React Aria presses a button when Enter or Space is released, and a fast typist has pressed the next key by then.

import { isCharacter, isShortcut, replay } from './replay-key.ts';

/** Completes a button's press as soon as a character follows, so that the character reaches the field that it opens. */
export function finishPressOnRollover(): void {
  let pressing: KeyboardEvent | null = null;
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, keyCode, shiftKey, target } = event;
    if (key === 'Enter' || key === ' ') pressing = event;
    else if (pressing && key && isCharacter(key) && !isShortcut(event)) {
      const press = pressing;
      pressing = null;
      if (press.target !== target || !(target instanceof Element && target.matches('[data-pressed]'))) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      target.dispatchEvent(new KeyboardEvent('keyup', press));
      // React renders the press in a microtask of its own first.
      queueMicrotask(() => replay({ key, keyCode, shiftKey }));
    }
  };
  window.addEventListener('keydown', onKeyDown, { capture: true });
}
