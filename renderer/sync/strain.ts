// Whether the page keeps up with its typist. A browser runs keys and their frames before every other task, so a page that does
// not keep up reads no message and saves nothing. Each key therefore queues an ordinary task, and its wait is the gauge.
// The longer that wait, the longer the batches. They shorten it in turn, so a page settles on no more delay than it needs.

/** The smoothed waits at which batching begins, and at which batches are longest. */
const WAIT_MS = { none: 60, most: 140 } as const;
const LONGEST_BATCH_MS = 400;
/** A longer wait counts as this, so that one long task does not strain a page. */
const LONGEST_WAIT_MS = 200;
/** The strain ends this long after the last key. */
const STRAINED_FOR_MS = 1_000;

let usualWait = 0;
let notedAt = Number.NEGATIVE_INFINITY;
/** When the key was pressed whose task has not run yet. */
let waitingSince: number | null = null;

/** How long the batch after the one at `lastAt` has yet to wait; 0 on a page that keeps up. */
export function strainedWait(lastAt: number): number {
  const now = performance.now();
  const strain = Math.min(1, (usualWait - WAIT_MS.none) / (WAIT_MS.most - WAIT_MS.none));
  return now - notedAt < STRAINED_FOR_MS ? Math.max(0, lastAt + strain * LONGEST_BATCH_MS - now) : 0;
}

/** To be called for each key, before it is handled. */
export function gaugeKey(): void {
  // Where the task never gets its turn, the keys that overtake it tell of its wait.
  if (waitingSince !== null) noteWait();
  else {
    waitingSince = performance.now();
    setTimeout(() => {
      noteWait();
      waitingSince = null;
    });
  }
}

function noteWait(): void {
  notedAt = performance.now();
  usualWait += (Math.min(LONGEST_WAIT_MS, notedAt - (waitingSince ?? notedAt)) - usualWait) / 4;
}
