// Steps for tests of working without the server.
import type { BrowserContext, Page } from 'playwright-core';
import { expect, vi } from 'vitest';
import type { App } from './app.ts';
import { minutesOf } from './meeting.ts';

export async function startNow(page: Page): Promise<void> {
  await page
    .getByRole('button', { name: /^Start now/ })
    .first()
    .click();
  await minutesOf(page).waitFor();
}

/** The engine is the last of the PDF tools to be stored. */
export function hasPdfEngine(page: Page): Promise<boolean> {
  return page.evaluate(async () => {
    const name = (await caches.keys()).find((each) => each.endsWith('.wasm'));
    return name !== undefined && (await caches.match(name)) !== undefined;
  });
}

export function untilPdfEngine(page: Page): Promise<void> {
  return vi.waitFor(async () => expect(await hasPdfEngine(page)).toBe(true), {
    // A busy machine passes for a slow connection, and the app waits longer before each new attempt.
    timeout: 240_000,
    interval: 200,
  });
}

export const shows = (page: Page, title: string | RegExp): Promise<void> =>
  page.getByRole('heading', { level: 1, name: title }).waitFor();

export async function search(page: Page, words: string): Promise<void> {
  await page.evaluate(() => location.assign('#/search'));
  await page.getByRole('searchbox', { name: 'Search everything' }).fill(words);
  await page.getByRole('link', { name: new RegExp(`^Minutes.*${words}`) }).waitFor();
  // Writing the question into the address would cancel a `goto` that is under way.
  await page.waitForURL(/#\/search\/q=/);
}

/** Chromium logs each request that finds no server, or nothing in the cache. */
export function forgetFailedRequests({ problems }: App): void {
  problems.splice(0, Infinity, ...problems.filter((problem) => !problem.includes('net::ERR_')));
}

export function saveData(context: BrowserContext): Promise<unknown> {
  return context.addInitScript(() =>
    Object.defineProperty(navigator, 'connection', { value: { saveData: true } }),
  );
}

/** Makes the page's server one that only serves files. */
export async function withoutOwnRelay(page: Page): Promise<void> {
  await page.routeWebSocket(/signal/, (socket) => socket.close());
  await page.route('**/health', (route) => route.fulfill({ status: 204 }));
}
