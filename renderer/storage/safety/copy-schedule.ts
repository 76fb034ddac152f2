// When safety copies are made. A closing page cannot make one, so they follow each pause, and come often in a short visit.

import { debounce, throttle } from '../../../shared/base/debounce.ts';

export interface CopySchedule {
  changed(): void;
  /** A meeting is new, and has no copy to fall back on. */
  added(): void;
  stop(): void;
}

export type ScheduleCopies = (copy: () => void) => CopySchedule;

const PAUSE_MS = 3_000;
/** The longest wait for a pause. It doubles whenever none comes, because each copy reads a whole meeting. */
const FIRST_WAIT_MS = 2_000;
/** This also repeats a copy that has failed. */
const EVERY_MS = 60_000;

export const scheduleCopies: ScheduleCopies = (copy) => {
  let waitMs = FIRST_WAIT_MS;
  const inPause = debounce(run, PAUSE_MS);
  const atLatest = throttle(() => {
    waitMs *= 2;
    run();
  });
  const timer = setInterval(run, EVERY_MS);

  function cancel(): void {
    inPause.cancel();
    atLatest.cancel();
  }

  function run(): void {
    cancel();
    copy();
  }

  function changed(): void {
    inPause();
    atLatest.after(waitMs);
  }

  return {
    changed,
    added: () => {
      cancel();
      waitMs = FIRST_WAIT_MS;
      changed();
    },
    stop: () => {
      cancel();
      clearInterval(timer);
    },
  };
};
