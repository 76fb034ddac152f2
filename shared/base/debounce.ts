// Every runtime has timers, but `shared/` is compiled without the types of any.
declare function setTimeout(callback: () => void, ms: number): unknown;
declare function clearTimeout(handle: unknown): void;

/** Schedules one run of a function. It ignores arguments, so it can serve as a listener. */
export interface Delayed {
  (): void;
  /** Schedules with another delay than the usual one. */
  after(ms: number): void;
  cancel(): void;
  isPending(): boolean;
}

/** Runs `run` once calls have paused for `ms`: each call starts the wait again. */
export function debounce(run: () => void, ms = 0): Delayed {
  return delayed(run, ms, true);
}

/** Runs `run` `ms` after a call, once for all the calls that come meanwhile. */
export function throttle(run: () => void, ms = 0): Delayed {
  return delayed(run, ms, false);
}

function delayed(run: () => void, usualMs: number, restarts: boolean): Delayed {
  let timer: unknown;
  const isPending = (): boolean => timer !== undefined;
  const cancel = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const after = (ms: number): void => {
    if (isPending() && !restarts) return;
    cancel();
    timer = setTimeout(() => {
      timer = undefined;
      run();
    }, ms);
  };
  return Object.assign(() => after(usualMs), { after, cancel, isPending });
}
