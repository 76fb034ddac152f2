// How much of each section is rendered. A `near` one has an editor. A `far` one shows its text without one. An `unread` one is
// only a heading, so that a long meeting opens quickly; those become `far` one after the other while the page is idle.

import { type RefObject, startTransition, useEffect, useState } from 'react';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { whenIdle } from '../../../session/when-idle.ts';

export type Distance = 'near' | 'far' | 'unread';

export interface Distances {
  /** Tells a section of its distance until the result is called. */
  readonly watch: (section: HTMLElement, tell: (distance: Distance) => void) => Dispose;
}

/** The sections that are read in one idle moment. */
const BATCH = 4;

export function useDistances(scroller: RefObject<HTMLElement | null>): Distances {
  const [distances] = useState(() => createDistances(scroller));
  useEffect(() => distances.stop, [distances]);
  return distances;
}

function createDistances(scroller: RefObject<HTMLElement | null>): Distances & { readonly stop: Dispose } {
  const listeners = new Map<Element, (distance: Distance) => void>();
  const unread = new Set<Element>();
  let observer: IntersectionObserver | undefined;
  let isReading = false;

  const readSome = (): void => {
    const offset = (section: Element): number => Math.abs(section.getBoundingClientRect().top);
    const nearest = [...unread].map((section) => ({ section, offset: offset(section) }));
    for (const { section } of nearest.sort((a, b) => a.offset - b.offset).slice(0, BATCH)) {
      unread.delete(section);
      // A key interrupts the rendering.
      startTransition(() => listeners.get(section)?.('far'));
    }
    isReading = unread.size > 0;
    if (isReading) whenIdle(readSome);
  };
  const onMoved = (entries: readonly IntersectionObserverEntry[]): void => {
    for (const { target, isIntersecting } of entries) {
      if (isIntersecting) unread.delete(target);
      if (!unread.has(target)) listeners.get(target)?.(isIntersecting ? 'near' : 'far');
    }
    if (!isReading && unread.size > 0) whenIdle(readSome);
    isReading = unread.size > 0;
  };
  return {
    watch: (section, tell) => {
      observer ??= new IntersectionObserver(onMoved, { root: scroller.current, rootMargin: '50% 0px' });
      listeners.set(section, tell);
      unread.add(section);
      observer.observe(section);
      return () => {
        observer?.unobserve(section);
        listeners.delete(section);
        unread.delete(section);
      };
    },
    stop: () => {
      observer?.disconnect();
      observer = undefined;
    },
  };
}
