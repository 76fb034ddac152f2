import { useEffect } from 'react';
import { announce } from '../../ui/overlays/live-region.tsx';

/** Shared by all callers, because going from one place to another replaces the component that calls. */
let lastPlace = '';

/** Names the window after the place, and says the name when the place changes: the page itself is never loaded anew. */
export function usePageTitle(place: string): void {
  useEffect(() => {
    // i18n-ignore: the product name
    document.title = place === 'Quorum' ? place : `${place} - Quorum`;
    if (lastPlace && lastPlace !== place) announce(`${place}.`, 'place');
    lastPlace = place;
  }, [place]);
}
