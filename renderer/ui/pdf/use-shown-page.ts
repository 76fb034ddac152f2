import { type RefObject, useEffect, useState } from 'react';

/** The page, from 1, that takes the middle of what is on screen. */
export function useShownPage(place: RefObject<HTMLElement | null>, pageCount: number): number {
  const [shown, setShown] = useState(1);
  useEffect(() => {
    const element = place.current;
    if (!element || pageCount === 0) return;
    const look = () => {
      const box = element.getBoundingClientRect();
      const middle = box.top + box.height / 2;
      const pages = [...element.querySelectorAll<HTMLElement>('[data-page]')];
      const at = pages.findLast((page) => page.getBoundingClientRect().top <= middle);
      setShown(Number(at?.dataset.page ?? 1));
    };
    look();
    element.addEventListener('scroll', look, { passive: true });
    return () => element.removeEventListener('scroll', look);
  }, [place, pageCount]);
  return shown;
}
