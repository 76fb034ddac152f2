// Keeps the app's code in the browser, so that it works while its server is away: with a service worker, or on plain HTTP,
// where there is none, in the HTTP cache.
import { download, drain, entryScript, isServed, pinnedPage, readOfflineFiles } from './this-build.ts';

export type AppCache = 'service-worker' | 'http';

async function isThisBuild(page?: Response): Promise<boolean> {
  return page?.ok === true && (await page.clone().text()).includes(entryScript());
}

/**
 * Makes this build the one that opens offline. Until its own service worker has downloaded everything, the previous one
 * answers, and would open a release that cannot read what this one has written. So its copy of the page is replaced; the
 * HTTP cache has the scripts.
 */
export async function replaceOfflinePage(): Promise<void> {
  if (!isServed() || !('caches' in window)) return;
  for (const name of await caches.keys()) {
    if (!name.startsWith('workbox-precache')) continue;
    const cache = await caches.open(name);
    for (const key of await cache.keys('index.html', { ignoreSearch: true })) {
      if (await isThisBuild(await cache.match(key))) continue;
      const page = await fetch(pinnedPage(), { cache: 'reload', redirect: 'error', priority: 'high' });
      // Otherwise this page is the outdated one.
      if (await isThisBuild(page)) await cache.put(key, page);
    }
  }
}

/** Downloads a file of this build again, for its headers, and puts it in place of the cached copies. */
export async function renewFile(address: string): Promise<true> {
  const [url = ''] = address.split('?');
  const keeping: Cache[] = [];
  for (const name of 'caches' in window ? await caches.keys() : []) {
    const cache = await caches.open(name);
    if (await cache.match(url)) keeping.push(cache);
  }
  // The query keeps the service worker from answering.
  const file = await download(keeping.length > 0 ? `${url}?renew` : url, { cache: 'reload' });
  for (const cache of keeping) await cache.put(url, file.clone());
  await drain(file);
  return true;
}

let installing: Promise<boolean> | null = null;

/** False where the browser allows none. Rejects when the download fails; the next call tries again. */
export function installServiceWorker(): Promise<boolean> {
  installing ??= install().catch((error: unknown) => {
    // An untrusted certificate, or blocked storage.
    if (error instanceof DOMException && error.name === 'SecurityError') return false;
    installing = null;
    throw error;
  });
  return installing;
}

async function install(): Promise<boolean> {
  if (!isServed() || !('serviceWorker' in navigator)) return false;
  const registration = await navigator.serviceWorker.register('service-worker.js');
  if (!registration.installing && !(await caches.match(entryScript()))) await registration.update();
  const worker = registration.installing;
  if (worker) {
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }));
    if (worker.state === 'redundant') throw new Error('The service worker could not be installed');
  }
  const waiting = worker ?? registration.waiting;
  if (waiting?.state === 'installed') await untilTakenOver(waiting);
  return true;
}

const TAKE_OVER_MS = { askAgain: 1_000, giveUp: 5_000 } as const;

/**
 * Chromium stops the old worker before the new one takes over. A request in that moment restarts the old one, and the new
 * one is left waiting. So downloads hold back until then, and the new worker is asked again in case another request came.
 */
function untilTakenOver(worker: ServiceWorker): Promise<unknown> {
  setTimeout(() => worker.state === 'installed' && worker.postMessage('skip-waiting'), TAKE_OVER_MS.askAgain);
  return new Promise((resolve) => {
    worker.addEventListener('statechange', resolve, { once: true });
    setTimeout(resolve, TAKE_OVER_MS.giveUp);
  });
}

/** Resolves when all code is cached. Rejects while the server is away. */
export async function cacheCode(): Promise<AppCache> {
  if (await installServiceWorker()) return 'service-worker';
  const { code } = await readOfflineFiles();
  if (!(await isThisBuild(await fetch(pinnedPage()))))
    await drain(await fetch(pinnedPage(), { cache: 'reload' }));
  for (const path of code) await drain(await download(path));
  return 'http';
}

/** Where a further window of the app opens, also while the server is away. */
export function windowAddress(route: string): string {
  const needsPin = isServed() && !navigator.serviceWorker?.controller;
  return `${needsPin ? pinnedPage() : ''}#${route}`;
}
