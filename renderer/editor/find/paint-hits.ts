// Marks what was found, painted by the browser (CSS Custom Highlights) as the selections of others are: carets/tints.ts.

import { showSideways } from '../scroller.ts';

const ALL = 'found';
const CURRENT = 'found-current';

export function paintHits(hits: readonly Range[], current: Range | null): void {
  if (typeof Highlight === 'undefined') return;
  CSS.highlights.set(ALL, new Highlight(...hits));
  const one = current ? new Highlight(current) : new Highlight();
  one.priority = 1;
  CSS.highlights.set(CURRENT, one);
}

export function clearHits(): void {
  if (typeof Highlight === 'undefined') return;
  CSS.highlights.delete(ALL);
  CSS.highlights.delete(CURRENT);
}

/** So much of what is seen is kept free above and below what is scrolled to. */
const MARGIN = 0.15;

/** Scrolls only when the hit cannot be seen well. `covered`: what sticks to the top of the scroller, pixels. */
export function showHit(hit: Range, scroller: HTMLElement, covered: number): void {
  showSideways(hit);
  const { top, bottom } = hit.getBoundingClientRect();
  const seen = scroller.getBoundingClientRect();
  const head = seen.top + covered;
  const room = seen.bottom - head;
  if (top >= head + room * MARGIN && bottom <= seen.bottom - room * MARGIN) return;
  scroller.scrollTop += top - head - room / 3;
}
