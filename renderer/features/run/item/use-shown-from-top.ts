import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { anchorScroll } from '../../../editor/scroll-anchor.ts';

/** For the page that shows one item after another: each begins at its top, wherever the one before was scrolled to. */
export function useShownFromTop(item: ItemId): RefObject<HTMLElement | null> {
  const page = useRef<HTMLElement>(null);
  const shown = useRef(item);
  useLayoutEffect(() => {
    if (shown.current === item) return;
    shown.current = item;
    const anchor = page.current && anchorScroll(page.current);
    anchor?.scroller.scrollTo({ top: 0 });
    anchor?.look();
  }, [item]);
  return page;
}
