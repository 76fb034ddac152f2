// A fake clock that waits for the databases and the relay, which work in turns of the event loop.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';

const tasks: (() => void)[] = [];

export function startClock(now: number): void {
  vi.useFakeTimers({
    now,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
  const real = setImmediate;
  vi.stubGlobal('setImmediate', (task: () => void) => {
    tasks.push(task);
    return real(() => tasks.shift()?.());
  });
  onTestFinished(() => void vi.useRealTimers());
}

/** Lets time pass until `work` is done, and no further. */
export async function during<T>(work: Promise<T>): Promise<T> {
  let isDone = false;
  const finish = () => {
    isDone = true;
  };
  work.then(finish, finish);
  const limit = performance.now() + 600_000;
  for (;;) {
    do await nextTurn();
    while (tasks.length > 0);
    if (isDone) return work;
    if (performance.now() > limit || vi.getTimerCount() === 0) throw new Error('The app does not answer');
    vi.advanceTimersToNextTimer();
  }
}

export const pass = (ms: number): Promise<void> => during(new Promise((resolve) => setTimeout(resolve, ms)));
