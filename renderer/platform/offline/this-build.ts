// Which build this page is, and where its files are.

import { fetchAsset } from './fetch-asset.ts';
import { type OfflineFiles, offlineFilesPath } from './offline-files.ts';

/** False in the desktop app, which has its files on disk, and in development. */
export const isServed = (): boolean => import.meta.env.PROD && location.protocol.startsWith('http');

/** `assets/index-HASH.js`. The hash changes with any of the code. */
export function entryScript(): string {
  return document.querySelector('script[type=module]')?.getAttribute('src')?.replace(/^\.\//, '') ?? '';
}

/** The page at an address that the relay lets a browser cache for as long as it serves this build. */
export const pinnedPage = (): string => `./?build=${entryScript()}`;

/** Behind everything else on the connection. Rejects unless the server has the file. */
export function download(path: string, init?: RequestInit): Promise<Response> {
  return fetchAsset(path, { priority: 'low', ...init });
}

export async function readOfflineFiles(): Promise<OfflineFiles> {
  return (await download(offlineFilesPath(entryScript()))).json();
}

/** A browser caches a response only once it has been read to its end. */
export async function drain(response: Response): Promise<void> {
  await response.body?.pipeTo(new WritableStream());
}
