// Whoever works by keys is never thrown back to the top of the page: when what had the focus goes away (a button whose press
// led elsewhere, a dialog over a button that is gone) and nothing else took it, it goes to the main part of the view.

import { useEffect } from 'react';
import { listen } from '../../stores/listen.ts';

export function useRestoreFocus(): void {
  useEffect(() => {
    // The first page may have focused a field before this effect runs, as the Join page does.
    let last: EventTarget | null = document.activeElement;
    let frame = 0;
    const isLost = () =>
      last instanceof Element && !last.isConnected && document.activeElement === document.body;
    const onFocus = ({ target }: FocusEvent) => {
      last = target;
    };
    // A press beside everything lets go of the focus on purpose. (A loss of focus would not tell the two apart.)
    const onClick = () => {
      if (document.activeElement === document.body && !isLost()) last = null;
    };
    const give = () => {
      frame = 0;
      // A view that is still being fetched has no main part yet; its coming is a change as well.
      const main = isLost() && document.querySelector('main');
      if (!main) return;
      if (!main.hasAttribute('tabindex')) {
        // Only for now: a press beside everything is not to be caught by it.
        main.tabIndex = -1;
        main.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
      }
      main.focus({ preventScroll: true });
    };
    const observer = new MutationObserver(() => {
      // Two frames: dialogs give the focus back in the first.
      if (frame === 0 && isLost()) {
        frame = requestAnimationFrame(() => {
          frame = requestAnimationFrame(give);
        });
      }
    });
    observer.observe(document.body, { childList: true, subtree: true });
    const stop = listen(document, { focusin: onFocus, click: onClick });
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      stop();
    };
  }, []);
}
