import { useLayoutEffect, useState } from 'react';
import { isLowWindow, rem } from '../../ui/window-size.ts';

const GAP = 12;
/** The least width, in rem, for the panel beside the clock. With less, the panel goes under the clock's bar. */
const ROOM = 26.25;

const CLOCKS = '[data-clock-region]';

interface Place {
  readonly top: number;
  readonly right: number;
  readonly maxHeight: string;
}

/** Where a panel at the right of the window stands clear of the clock, whether that is a column or a row. */
export function useBesideClock(): Place {
  const [place, setPlace] = useState(readPlace);
  useLayoutEffect(() => {
    const measure = () => {
      const next = readPlace();
      setPlace((old) => (old.top === next.top && old.right === next.right ? old : next));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(document.body);
    for (const clock of document.querySelectorAll(CLOCKS)) observer.observe(clock);
    return () => observer.disconnect();
  }, []);
  return place;
}

function readPlace(): Place {
  const bar = document.querySelector('header')?.getBoundingClientRect().bottom ?? 0;
  let [top, right] = [bar + GAP / 2, GAP];
  for (const clock of document.querySelectorAll(CLOCKS)) {
    if (!clock.checkVisibility()) continue;
    const box = clock.getBoundingClientRect();
    const isColumn = box.width < window.innerWidth / 2;
    if (isColumn && box.left > rem(ROOM)) right = Math.max(right, window.innerWidth - box.left + GAP);
    if (!isColumn) top = Math.max(top, box.bottom + GAP);
  }
  // The bars would leave it no room.
  if (isLowWindow()) top = GAP;
  return { top, right, maxHeight: `calc(100dvh - ${top + GAP}px)` };
}
