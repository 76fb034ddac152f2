// The one clock of a view: whoever shows time reads from it and renders only when what it shows has changed.

import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { Instant } from '../../../../shared/domain/time.ts';

export interface Ticker {
  /** The time of the last tick: everything on screen speaks of the same moment. */
  readonly read: () => Instant;
  readonly subscribe: (listener: () => void) => Dispose;
  /** Seconds are counted from this moment: a tick comes as each begins, on all screens at once. */
  readonly countFrom: (moment: Instant) => void;
}

const SECOND = 1_000;

/** One look a second and none between: an idle window rests. */
export function createTicker(now: () => Instant): Ticker {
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
    read: () => at,
    subscribe: (listener) => {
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
    countFrom: (moment) => {
      if (moment === from) return;
      from = moment;
      if (nextTick.isPending()) tick();
    },
  };
}
