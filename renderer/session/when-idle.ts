let urgent: Promise<unknown> | null = null;

/** Holds back idle work, which mostly downloads code, until `work` has settled. A page that waits for the network is idle too. */
export function holdIdleWork(work: Promise<unknown>): void {
  urgent = work.finally(() => {
    urgent = null;
  });
}

/** Once the page has nothing better to do, never at once. Safari and Node have no idle callbacks. */
export function whenIdle(run: () => void): void {
  const runUnlessHeld = (): void => (urgent ? whenIdle(run) : run());
  if (urgent) void urgent.then(() => whenIdle(run));
  else if (typeof requestIdleCallback === 'function') requestIdleCallback(runUnlessHeld, { timeout: 2_000 });
  else setTimeout(runUnlessHeld, 0);
}
