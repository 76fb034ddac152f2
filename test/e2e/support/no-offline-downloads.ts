import type { BrowserContext } from 'playwright-core';

/** Without a service worker a page downloads 16 MB ahead. It starts with the list of files, which here never comes. */
export async function withoutOfflineDownloads(context: BrowserContext): Promise<BrowserContext> {
  await context.addInitScript(() => {
    const original = fetch;
    window.fetch = (...request) =>
      /^assets\/index-.*\.json$/.test(String(request[0])) ? new Promise(() => {}) : original(...request);
  });
  return context;
}
