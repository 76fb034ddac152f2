import type * as Beat from '../../../renderer/stores/beat.ts';

/** Stands in for the beat: while the page is strained, what comes within 375 ms of the last beat waits for the next. */
export function steadyBeat(page: { isStrained: boolean }): Pick<typeof Beat, 'atBeat' | 'isBetweenBeats'> {
  const waiting = new Set<() => void>();
  let beatAt = Number.NEGATIVE_INFINITY;
  const beat = () => {
    beatAt = performance.now();
    for (const work of waiting) if (waiting.delete(work)) work();
  };
  return {
    isBetweenBeats: () => {
      const since = performance.now() - beatAt;
      if (page.isStrained && (since >= 375 || since < 0)) beat();
      return page.isStrained && performance.now() > beatAt;
    },
    atBeat: (work) => {
      if (waiting.size === 0) setTimeout(beat, beatAt + 375 - performance.now());
      waiting.add(work);
      return () => void waiting.delete(work);
    },
  };
}
