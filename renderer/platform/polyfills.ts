// APIs that a supported browser lacks. Imported first, because some modules call them while they load.

const IDLE_DELAY_MS = 50;
const IDLE_BUDGET_MS = 10;

// WebKit has no idle callbacks.
globalThis.requestIdleCallback ??= (callback: IdleRequestCallback): number =>
  window.setTimeout(() => {
    const end = performance.now() + IDLE_BUDGET_MS;
    callback({ didTimeout: false, timeRemaining: () => Math.max(0, end - performance.now()) });
  }, IDLE_DELAY_MS);
globalThis.cancelIdleCallback ??= (handle: number): void => window.clearTimeout(handle);
