// Downloads the PDF engine and the common fonts before they are needed, so that a PDF can be saved offline.

import { isWebPage } from './fetch-asset.ts';
import type { AppCache } from './keep-app.ts';
import { ON_DEMAND_ASSET } from './on-demand-assets.ts';
import { download, drain, isServed, readOfflineFiles } from './this-build.ts';

/** For the sample, so about 1.5 Mbit/s. At that rate the engine would occupy the connection for a minute. */
const SAMPLE_MS = 2_000;

interface FileCache {
  has(path: string): Promise<boolean>;
  add(path: string, integrity?: string): Promise<void>;
}

const openCache = (path: string): Promise<Cache> => caches.open(ON_DEMAND_ASSET.exec(path)?.[0] ?? '');

async function isStored(path: string): Promise<boolean> {
  const kept = await (await openCache(path)).match(path);
  return kept !== undefined && !isWebPage(kept);
}

const CACHES: Readonly<Record<AppCache, FileCache>> = {
  'service-worker': {
    has: isStored,
    add: async (path, integrity = '') => {
      const cache = await openCache(path);
      // With `reload` the service worker leaves the request alone, and does not store a second copy.
      if (!(await isStored(path)))
        await cache.put(path, await download(path, { cache: 'reload', integrity }));
    },
  },
  http: {
    has: (path) =>
      download(path, { cache: 'only-if-cached', mode: 'same-origin' }).then(
        async (response) => {
          await response.body?.cancel();
          return true;
        },
        () => false,
      ),
    add: async (path) => drain(await download(path)),
  },
};

/** Only Chromium tells. */
function isMetered(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean; type?: string } };
  return connection?.saveData === true || connection?.type === 'cellular';
}

/** Measured, because that works in every browser, and also finds a connection that is busy with the meeting's files. */
async function isSlow(sample: string): Promise<boolean> {
  const signal = AbortSignal.timeout(SAMPLE_MS);
  // The query keeps the service worker from answering.
  const response = download(`${sample}?sample`, { cache: 'no-store', signal });
  try {
    await drain(await response);
    return false;
  } catch (error) {
    if (signal.aborted) return true;
    throw error;
  }
}

/** Whether the engine is on this device, or the connection allows downloading it unasked. */
export async function mayLoadPdfTools(): Promise<boolean> {
  if (!isServed()) return true;
  const { sample, pdfEngine } = await readOfflineFiles();
  if ('caches' in window && (await isStored(pdfEngine))) return true;
  return (await CACHES.http.has(pdfEngine)) || !(isMetered() || (await isSlow(sample)));
}

/** False if the connection is slow or metered and the user has not asked for them. Rejects when a download fails. */
export async function cachePdfTools(kind: AppCache, isAskedFor: boolean): Promise<boolean> {
  const cache = CACHES[kind];
  const { sample, pdfEngine, pdfFonts, integrity } = await readOfflineFiles();
  const hasEngine = await cache.has(pdfEngine);
  if (!hasEngine && !isAskedFor && (isMetered() || (await isSlow(sample)))) return false;
  for (const path of pdfFonts) await cache.add(path, integrity[path]);
  if (!hasEngine) await cache.add(pdfEngine, integrity[pdfEngine]);
  return true;
}
