// A Web Lock that no frozen window can keep. Whoever waits pings the holder, and steals the lock when no answer comes.

import { isFrozen } from './freezing.ts';

const PING_MS = 1_000;
/** Pings are counted instead of time, so that a waiter that was frozen itself does not steal on waking. */
export const MISSED_PINGS = 8;

interface LockOptions<T> {
  /** Gives the result instead of waiting for a holder that answers. */
  readonly ifBusy?: (() => T) | undefined;
  /** Ends the wait, and rejects. */
  readonly signal?: AbortSignal;
}

/**
 * Runs `work` in one window or worker at a time. `work` must survive running twice at once: a frozen holder may wake, and
 * then finds `stolen` aborted, and a page on plain HTTP has no locks.
 */
export function withLock<T>(
  name: string,
  work: (stolen: AbortSignal) => Promise<T>,
  { ifBusy, signal }: LockOptions<T> = {},
): Promise<T> {
  const locks: LockManager | undefined = navigator.locks;
  const stolen = new AbortController();
  if (!locks) return Promise.resolve(stolen.signal).then(work);
  const channel = new BroadcastChannel(name);
  const queued = new AbortController();
  let timer: ReturnType<typeof setInterval> | undefined;
  let isHeld = false;
  let missed = 0;
  const stopWaiting = (): void => {
    clearInterval(timer);
    if (!isHeld) queued.abort();
  };
  return new Promise<T>((resolve, reject) => {
    const hold = (): Promise<void> => {
      isHeld = true;
      stopWaiting();
      channel.postMessage('held');
      return Promise.resolve(stolen.signal).then(work).then(resolve, reject);
    };
    const onLost = (error: unknown): void => (isHeld ? stolen.abort() : reject(error));
    channel.onmessage = ({ data }) => {
      if (data === 'ping' && isHeld && !stolen.signal.aborted && !isFrozen()) channel.postMessage('held');
      if (data !== 'held' || isHeld) return;
      missed = 0;
      if (ifBusy && timer !== undefined && !queued.signal.aborted) resolve(ifBusy());
    };
    const wait = (): void => {
      signal?.throwIfAborted();
      signal?.addEventListener('abort', () => isHeld || reject(signal.reason));
      locks
        .request(name, { signal: queued.signal }, () => queued.signal.aborted || hold())
        .catch((error: unknown) => queued.signal.aborted || onLost(error));
      channel.postMessage('ping');
      timer = setInterval(() => {
        if (++missed < MISSED_PINGS) return channel.postMessage('ping');
        stopWaiting();
        locks.request(name, { steal: true }, hold).catch(onLost);
      }, PING_MS);
    };
    locks.request(name, { ifAvailable: true }, (lock) => (lock ? hold() : wait())).catch(onLost);
  }).finally(() => {
    stopWaiting();
    channel.close();
  });
}
