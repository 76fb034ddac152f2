// Timers that are on time in a hidden tab, where a browser may run the page's own only once a minute. While the page is
// hidden, a worker keeps each timer too, and the first of the two to fire wins. A page that stays visible starts no worker.

import type { Dispose } from '../../shared/base/disposer.ts';
import type { TimerRequest } from './timer-worker.ts';

/** A worker's script may be unavailable only for a while, as when a page on plain HTTP is offline. */
const RETRY_MS = 30_000;

const pending = new Map<number, { readonly dueAt: number; readonly fire: () => void }>();
let lastId = 0;
let worker: Worker | null = null;
let retryAt = 0;

/** One-shot, so that ticks cannot queue up behind a busy page. Returns a function that cancels the timer. */
export function setUnthrottledTimer(callback: () => void, ms: number): Dispose {
  const id = ++lastId;
  const cancel = (): void => {
    clearTimeout(own);
    pending.delete(id);
  };
  const fire = (): void => {
    cancel();
    callback();
  };
  const own = setTimeout(fire, ms);
  pending.set(id, { dueAt: performance.now() + ms, fire });
  if (!worker) handOver();
  else if (isHidden()) worker.postMessage({ id, ms } satisfies TimerRequest);
  return cancel;
}

function isHidden(): boolean {
  return globalThis.document?.visibilityState === 'hidden';
}

/** Gives all pending timers to the worker. Its answer for one that has fired or was cancelled is ignored. */
function handOver(): void {
  if (!isHidden() || pending.size === 0) return;
  if (!worker && performance.now() >= retryAt) startWorker();
  for (const [id, { dueAt }] of pending)
    worker?.postMessage({ id, ms: Math.ceil(dueAt - performance.now()) } satisfies TimerRequest);
}

function startWorker(): void {
  try {
    worker = new Worker(new URL('./timer-worker.ts', import.meta.url), { type: 'module' });
    worker.onmessage = ({ data }: MessageEvent<number>) => pending.get(data)?.fire();
    worker.onerror = giveUp;
  } catch {
    giveUp();
  }
}

function giveUp(): void {
  worker?.terminate();
  worker = null;
  retryAt = performance.now() + RETRY_MS;
}

globalThis.document?.addEventListener('visibilitychange', handOver);
