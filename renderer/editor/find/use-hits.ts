import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { Finder } from '../../../shared/domain/search/find-words.ts';
import { findHits } from './hits.ts';

interface Hits {
  /** The hits in the selected item. The array stays the same while only other items change. */
  readonly hits: readonly Range[];
  /** These include the hits in the items around it. */
  readonly onScreen: readonly Range[];
}

const NONE: Hits = { hits: [], onScreen: [] };

/**
 * What is found in the texts on screen. Follows what is written meanwhile, at most once a frame.
 * `lookNow` is for a key that has changed the text, as the next key may come sooner.
 */
export function useHits(
  root: RefObject<HTMLElement | null>,
  find: Finder | null,
  item: string,
): Hits & { readonly lookNow: () => readonly Range[] } {
  const [found, setFound] = useState(NONE);
  const latest = useRef(() => NONE.hits);
  // After a passive effect, the next key could still act on the hits of fewer letters.
  useLayoutEffect(() => {
    const text = root.current;
    if (!text || !find) {
      setFound(NONE);
      return;
    }
    let frame = 0;
    let hits: readonly Range[] = [];
    const look = () => {
      cancelAnimationFrame(frame);
      frame = 0;
      const all = findHits(text, find);
      const own = all.filter((hit) => (sectionOf(hit) ?? item) === item);
      if (own.length !== hits.length || own.some((hit, at) => !isSame(hit, hits[at]))) hits = own;
      setFound({ hits, onScreen: all });
      return hits;
    };
    latest.current = look;
    const changed = new MutationObserver(() => {
      frame ||= requestAnimationFrame(look);
    });
    changed.observe(text, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ['data-distance'],
    });
    look();
    return () => {
      latest.current = () => NONE.hits;
      changed.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [root, find, item]);
  return { ...found, lookNow: () => latest.current() };
}

function sectionOf({ startContainer }: Range): string | undefined {
  const data = startContainer.parentElement?.closest<HTMLElement>('[data-all-notes] > *')?.dataset;
  return data?.filesOf ?? data?.foundIn;
}

const isSame = (a: Range, b: Range | undefined): boolean =>
  a.startContainer === b?.startContainer && a.startOffset === b.startOffset && `${a}` === `${b}`;
