// The one clock of a view: whoever shows time reads from it and renders only when what it shows has changed.

import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { Instant } from '../../../../shared/domain/time.ts';

export type Ticker = ReturnType<typeof createTicker>;

const SECOND = 1_000;

/** One look a second and none between: an idle window rests. */
export function createTicker(now: () => Instant) {
  let at = now();
  let from = 0 as Instant;
  const nextTick = debounce(() => tick());
  const listeners = new Set<() => void>();

  const schedule = () => {
    const into = (((now() - from) % SECOND) + SECOND) % SECOND;
    nextTick.after(SECOND - into);
  };
  const tick = () => {
    schedule();
    at = now();
    for (const listener of listeners) listener();
  };

  return {
    /** The time of the last tick: everything on screen speaks of the same moment. */
    read: (): Instant => at,
    subscribe: (listener: () => void): Dispose => {
      listeners.add(listener);
      if (!nextTick.isPending()) {
        at = now();
        schedule();
      }
      return () => {
        listeners.delete(listener);
        if (listeners.size === 0) nextTick.cancel();
      };
    },
    /** Seconds are counted from this moment: a tick comes as each begins, on all screens at once. */
    countFrom: (moment: Instant): void => {
      if (moment === from) return;
      from = moment;
      if (nextTick.isPending()) tick();
    },
  };
}
