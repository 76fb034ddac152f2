// A place in the top bar for what the view on screen wants to offer there ("Start day 1"). The bar renders the place,
// the view renders into it; neither knows the other.

import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { create } from 'zustand';

const usePlace = create<HTMLElement | null>(() => null);
const setPlace = (place: HTMLElement | null): void => usePlace.setState(place, true);

/** Where it appears; once, in the top bar. */
export function BarPlace(props: { readonly className?: string | undefined }) {
  return <span ref={setPlace} className={props.className} />;
}

/** What a view puts there while it is on screen. */
export function InBar(props: { readonly children: ReactNode }) {
  const place = usePlace();
  return place ? createPortal(props.children, place) : null;
}
