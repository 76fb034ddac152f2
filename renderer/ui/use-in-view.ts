import { type RefCallback, useCallback, useState } from 'react';

/** Whether an element is on screen, or within a short scroll of it. */
export function useInView(): readonly [boolean, RefCallback<HTMLElement>] {
  const [isInView, setInView] = useState(false);
  const ref = useCallback((element: HTMLElement | null) => {
    if (!element) return undefined;
    const observer = new IntersectionObserver(
      (entries) => setInView(entries.at(-1)?.isIntersecting ?? false),
      {
        root: element.closest('main'),
        rootMargin: '300px 0px',
      },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [isInView, ref];
}
