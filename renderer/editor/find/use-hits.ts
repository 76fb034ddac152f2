import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Finder } from './find-words.ts';
import { findHits } from './hits.ts';

/** What is found in the texts on screen. Follows what is written meanwhile, at most once a frame. */
export function useHits(root: RefObject<HTMLElement | null>, find: Finder | null): readonly Range[] {
  const [hits, setHits] = useState<readonly Range[]>([]);
  // After a passive effect, the next key could still act on the hits of fewer letters.
  useLayoutEffect(() => {
    const text = root.current;
    if (!text || !find) {
      setHits([]);
      return;
    }
    let frame = 0;
    const look = () => {
      frame = 0;
      setHits(findHits(text, find));
    };
    const changed = new MutationObserver(() => {
      frame ||= requestAnimationFrame(look);
    });
    changed.observe(text, { subtree: true, childList: true, characterData: true });
    look();
    return () => {
      changed.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [root, find]);
  return hits;
}
