// Where closing the find bar leads: to the caret that was last left for it.

import { type RefObject, useRef, useState } from 'react';
import { useListen } from '../../stores/listen.ts';
import { OVERLAY } from '../../ui/keyboard/focus-origin.ts';
import { noteWhere, type Whereabouts } from './where-one-was.ts';

/** The returned function gives `null` for somebody who has left the bar for anything but a text, and stays where they are. */
export function useWayBack(
  scroller: RefObject<HTMLElement | null>,
  bar: RefObject<HTMLElement | null>,
  item: string,
): () => Whereabouts | null {
  const note = (focus: Element | null): Whereabouts | null =>
    scroller.current && noteWhere(item, scroller.current, focus);
  // The first place is noted before the bar takes the focus and moves the texts.
  const [first] = useState(() => note(document.activeElement));
  const back = useRef(first);
  const isOutside = useRef(false);
  const noteCaret = (focus: EventTarget | null): Whereabouts | null => {
    const where = focus instanceof Element ? note(focus) : null;
    return where?.ends ? where : null;
  };
  useListen(window, {
    focusin: ({ target, relatedTarget }) => {
      if (!(target instanceof Element) || target.closest(OVERLAY)) return;
      const isInBar = bar.current?.contains(target) ?? false;
      if (isInBar && isOutside.current) back.current = noteCaret(relatedTarget);
      isOutside.current = !isInBar;
    },
  });
  return () => (isOutside.current ? noteCaret(document.activeElement) : back.current);
}
