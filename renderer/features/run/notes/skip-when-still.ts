// Takes a distant section of the meeting's page out of the browser's work for each frame, with `content-visibility`. A skipped
// section keeps its last height, so it is laid out again whenever its content or its width changes.

import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { listen } from '../../../stores/listen.ts';

/** How long a section must keep its size before it is skipped. */
const STILL_MS = 1_000;

/** Sets `data-skipped` on `section` while nothing in it changes. */
export function skipWhenStill(section: HTMLElement): Dispose {
  let [width, frame] = [0, 0];
  const skipLater = debounce(() => section.toggleAttribute('data-skipped', true), STILL_MS);
  const resized = new ResizeObserver(() => {
    if (!section.hasAttribute('data-skipped')) skipLater();
    // An observer must not change sizes.
    else if (section.offsetWidth !== width) frame = requestAnimationFrame(layOut);
    width = section.offsetWidth;
  });

  function unskip(): void {
    skipLater.cancel();
    cancelAnimationFrame(frame);
    resized.disconnect();
    section.removeAttribute('data-skipped');
  }

  /** A new observation reports after the next layout, which in a hidden tab may be long off. */
  function layOut(): void {
    unskip();
    resized.observe(section);
  }

  const changes = new MutationObserver(layOut);
  changes.observe(section, { subtree: true, childList: true, characterData: true });
  const stopImages = listen(section, { load: layOut }, { capture: true });
  layOut();
  return () => {
    changes.disconnect();
    stopImages();
    unskip();
  };
}
