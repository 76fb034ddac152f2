// Whether the page keeps up with its typist. A browser runs keys and their frames before every other task, so a page that does
// not keep up reads no message and saves nothing. Each key therefore queues an ordinary task, and its wait is the gauge.

/** A strained page sends and applies changes at most this often. */
const STRAINED_BATCH_MS = 400;
/**
 * Thresholds for the smoothed wait. A page falls behind when that nears the time between two quick keys; before, batches would only
 * add delay. Batching shortens the wait, so the strain ends only below a lower threshold.
 */
const WAIT_MS = { begins: 100, lasts: 50 } as const;
/** A longer wait counts as this, so that one long task does not strain a page. */
const LONGEST_MS = 200;
const STRAINED_FOR_MS = 3_000;

let usualWait = 0;
let strainedUntil = Number.NEGATIVE_INFINITY;
/** When the key was pressed whose task has not run yet. */
let waitingSince: number | null = null;

export function isStrained(): boolean {
  return performance.now() < strainedUntil;
}

/** How long the batch after the one at `lastAt` has yet to wait; 0 on a page that keeps up. */
export function strainedWait(lastAt: number): number {
  return isStrained() ? Math.max(0, lastAt + STRAINED_BATCH_MS - performance.now()) : 0;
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
  const now = performance.now();
  usualWait += (Math.min(LONGEST_MS, now - (waitingSince ?? now)) - usualWait) / 4;
  if (usualWait > WAIT_MS[isStrained() ? 'lasts' : 'begins']) strainedUntil = now + STRAINED_FOR_MS;
}
