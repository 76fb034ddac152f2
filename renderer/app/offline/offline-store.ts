// Prepares a browser for working offline, in the background: first the code, then, once a meeting is open, the PDF tools.
import { createStore, type StoreApi } from 'zustand';
import { exponentialBackoff } from '../../../shared/base/backoff.ts';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { type AppCache, cacheCode } from '../../platform/offline/keep-app.ts';
import { cachePdfTools } from '../../platform/offline/keep-pdf-tools.ts';
import { whenIdle } from '../../session/when-idle.ts';
import { loadAllViews } from '../../ui/lazy-view.tsx';

/** `downloading` and `failed` follow only from accepting the offer: what happens unasked is not shown. */
export type PdfTools = 'unknown' | 'offered' | 'downloading' | 'failed' | 'cached';

export const pdfToolsStore: StoreApi<PdfTools> = createStore<PdfTools>(() => 'unknown');

/** Lets a meeting open first. Elsewhere, the user is probably about to join or open one. */
const DELAY_MS = { meeting: 2_000, elsewhere: 10_000 } as const;
const RETRY_MS = { first: 10_000, longest: 600_000 } as const;

let codeCache: AppCache | null = null;
/** One download at a time. */
let queue: Promise<unknown> = Promise.resolve();

function enqueue<T>(task: () => Promise<T>): Promise<T> {
  const result = queue.then(task);
  queue = result.catch(() => {});
  return result;
}

async function keepCode(): Promise<AppCache> {
  codeCache ??= await cacheCode();
  // A browser may drop what is only in its HTTP cache, and an update replaces the service worker's.
  await loadAllViews();
  return codeCache;
}

async function keepPdfTools(isAskedFor: boolean): Promise<void> {
  if (pdfToolsStore.getState() === 'cached') return;
  if (await cachePdfTools(await keepCode(), isAskedFor)) pdfToolsStore.setState('cached');
  else if (pdfToolsStore.getState() === 'unknown') pdfToolsStore.setState('offered');
}

/** Tries until everything is there: the server may be away, or the connection slow, only for a while. */
export function prepareForOffline(place: keyof typeof DELAY_MS): Dispose {
  const stopped = new AbortController();
  const { signal } = stopped;
  const attemptLater = debounce(() => whenIdle(() => void enqueue(attempt)));
  let retries = 0;
  const schedule = (delay: number): void => {
    if (!signal.aborted) attemptLater.after(delay);
  };
  async function attempt(): Promise<void> {
    if (signal.aborted) return;
    try {
      if (place === 'elsewhere') return void (await keepCode());
      await keepPdfTools(false);
    } catch (error) {
      console.warn('The app could not be prepared for working offline', error);
    }
    if (pdfToolsStore.getState() === 'cached') return;
    schedule(exponentialBackoff(retries, RETRY_MS.first, RETRY_MS.longest));
    retries += 1;
  }
  schedule(DELAY_MS[place]);
  window.addEventListener('online', () => schedule(DELAY_MS[place]), { signal });
  return () => {
    stopped.abort();
    attemptLater.cancel();
  };
}

/** True when they are cached. */
export async function downloadPdfTools(): Promise<boolean> {
  pdfToolsStore.setState('downloading');
  try {
    await enqueue(() => keepPdfTools(true));
    return true;
  } catch (error) {
    console.warn(error);
    pdfToolsStore.setState('failed');
    return false;
  }
}
