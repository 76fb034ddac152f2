import type * as Beat from '../../../renderer/stores/beat.ts';

/** Stands in for the beat: while the page is strained, what comes within 400 ms of the last beat waits for the next. */
export function steadyBeat(page: {
  isStrained: boolean;
  beatAt: number;
}): Pick<typeof Beat, 'atBeat' | 'isBetweenBeats' | 'isStrained'> {
  const waiting = new Set<() => void>();
  let isBeating = false;
  const beat = () => {
    [page.beatAt, isBeating] = [performance.now(), true];
    for (const work of waiting) if (waiting.delete(work)) work();
    isBeating = false;
  };
  return {
    isStrained: () => page.isStrained,
    isBetweenBeats: () => {
      if (!page.isStrained || isBeating) return false;
      if (performance.now() - page.beatAt < 400) return true;
      beat();
      return false;
    },
    atBeat: (work) => {
      if (waiting.size === 0) setTimeout(beat, page.beatAt + 400 - performance.now());
      waiting.add(work);
      return () => void waiting.delete(work);
    },
  };
}
