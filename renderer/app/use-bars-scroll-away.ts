// In a low window, a view's content is as high as the window and scrolls inside a frame that also holds the bars.
// A browser would scroll the frame only at the content's end, so the wheel moves the bars out of the way at once.

import { useListen } from '../stores/listen.ts';
import { scrollerOf } from '../ui/scroller-of.ts';
import { isLowWindow } from '../ui/window-size.ts';

export function useBarsScrollAway(): void {
  useListen(window, {
    wheel: ({ target, deltaY, ctrlKey }) => {
      if (deltaY <= 0 || ctrlKey || !(target instanceof Element) || !isLowWindow()) return;
      showWhole(scrollerOf(target), deltaY);
    },
  });
}

/** Scrolls each frame around `content` by at most `step` pixels, until the content's lower edge is in sight. */
function showWhole(content: HTMLElement | null, step: number): void {
  const frame = content && scrollerOf(content);
  if (!content || !frame) return;
  const hidden = content.getBoundingClientRect().bottom - frame.getBoundingClientRect().bottom;
  frame.scrollTop += Math.max(0, Math.min(step, hidden));
  showWhole(frame, step);
}
