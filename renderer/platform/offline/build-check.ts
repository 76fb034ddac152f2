// In the service worker: compares a response with the file that the build has at its address.

import { bytesToHex } from '@noble/hashes/utils.js';
import { isWebPage } from './fetch-asset.ts';

export interface BuildFacts {
  readonly entryScript: string;
  /** The first hexadecimal digits of each file's SHA-256, by path. */
  readonly hashes: Readonly<Record<string, string>>;
}

export interface BuildCheck {
  /** Leaves the body unread. */
  matches(url: string, response: Response): Promise<boolean>;
  /** Returns the response if it matches, or else one from past the HTTP cache. Rejects if that is wrong too. */
  verified(url: string, response: Response): Promise<Response>;
}

/** `base` is the address of the app's folder. */
export function createBuildCheck({ entryScript, hashes }: BuildFacts, base: URL): BuildCheck {
  async function matches(url: string, response: Response): Promise<boolean> {
    const path = decodeURIComponent(new URL(url).pathname.slice(base.pathname.length));
    const expected = hashes[path];
    if (!response.ok || !expected) return false;
    // The relay adds a nonce to the page, and a CDN may recompress pictures.
    if (path === 'index.html') return (await response.clone().text()).includes(entryScript);
    if (path.endsWith('.png')) return !isWebPage(response);
    const hash = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
    return bytesToHex(new Uint8Array(hash)).startsWith(expected);
  }
  return {
    matches,
    verified: async (url, response) => {
      if (await matches(url, response)) return response;
      const fresh = await fetch(url, { cache: 'reload' });
      if (await matches(url, fresh)) return fresh;
      throw new Error(`${url} is not the file of this build`);
    },
  };
}
