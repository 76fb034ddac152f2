import { fetchAsset } from '../../../platform/offline/fetch-asset.ts';

/** How long the server may take to begin its answer. A host that has left the network never refuses; it is just silent. */
const TIMEOUT_MS = 20_000;
/** After that, only long enough for what is cached: a document may ask for dozens of fonts, one after the other. */
const CACHED_TIMEOUT_MS = 1_000;

/** Requests the files of one export. Gives `null` for one that cannot be had. */
export function createDownloader(): (url: string) => Promise<Response | null> {
  let timeout = TIMEOUT_MS;
  return async (url) => {
    const request = new AbortController();
    const timer = setTimeout(() => {
      timeout = CACHED_TIMEOUT_MS;
      request.abort();
    }, timeout);
    try {
      return await fetchAsset(url, { signal: request.signal }).finally(() => clearTimeout(timer));
    } catch {
      return null;
    }
  };
}
