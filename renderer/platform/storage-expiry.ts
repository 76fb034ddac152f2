/** Whether the browser may clear this site's data by itself: never, when the disk runs short, or also after a week unused. */
export type StorageExpiry = 'never' | 'low-space' | 'seven-days';

/** Safari, and every browser on iOS. Chromium's user agent names WebKit too, but on iOS it says "CriOS", not "Chrome". */
const WEBKIT = /^(?!.*Chrom(?:e|ium)\/).*AppleWebKit\//;

export async function readStorageExpiry(): Promise<StorageExpiry> {
  if (await navigator.storage?.persisted?.().catch(() => false)) return 'never';
  const isInstalled = matchMedia('(display-mode: standalone)').matches;
  return WEBKIT.test(navigator.userAgent) && !isInstalled ? 'seven-days' : 'low-space';
}
