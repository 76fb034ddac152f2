let urgent: Promise<unknown> | null = null;

/** Holds back idle work, which mostly downloads code, until `work` has settled. A page that waits for the network is idle too. */
export function holdIdleWork(work: Promise<unknown>): void {
  const held: Promise<unknown> = Promise.allSettled([urgent, work]).then(() => {
    if (urgent === held) urgent = null;
  });
  urgent = held;
}

/** Once the page has nothing better to do, never at once. Safari and Node have no idle callbacks. */
export function whenIdle(run: () => void): void {
  if (urgent) void urgent.then(() => whenIdle(run));
  else if (typeof requestIdleCallback === 'function') requestIdleCallback(run, { timeout: 2_000 });
  else setTimeout(run, 0);
}
