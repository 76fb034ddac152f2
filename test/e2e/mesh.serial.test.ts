// The mesh in real Chromium, over real WebRTC and the real relay: pages that start in the same instant, large documents,
// what a key costs.
import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { type BundledPage, bundlePage, PEER_FLAGS } from './support/bundled-page.ts';

let bundled: BundledPage;
let context: BrowserContext;
let problems: string[] = [];
let rooms = 0;

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/sync/direct/page', PEER_FLAGS);
});
afterAll(async () => {
  await bundled?.close();
});
afterEach(async () => {
  await context.close();
  expect(problems).toEqual([]);
});

async function openPages(size: number): Promise<Page[]> {
  context = await bundled.browser.newContext();
  problems = [];
  return Promise.all(
    Array.from({ length: size }, async () => {
      const page = await context.newPage();
      page.on('pageerror', (error) => problems.push(String(error)));
      page.on('console', (message) => {
        if (message.type() === 'error') problems.push(message.text());
      });
      await page.goto(bundled.url);
      return page;
    }),
  );
}

async function joinAll(pages: readonly Page[]): Promise<void> {
  rooms += 1;
  await Promise.all(
    pages.map((page, index) =>
      page.evaluate(([name, room]) => window.meshPeer.join(name, room), [`p${index}`, rooms] as const),
    ),
  );
}

/** All have all marks, each once, and the same digest. */
async function expectConverged(
  pages: readonly Page[],
  marks: readonly string[],
  timeout: number,
): Promise<void> {
  await Promise.all(
    pages.map((page) =>
      page.waitForFunction(
        ([marks, others]) =>
          marks.every((mark) => window.meshPeer.text().split(mark).length === 2) &&
          window.meshPeer.state().peers.filter(({ equal }) => equal).length === others,
        [marks, pages.length - 1] as const,
        { timeout, polling: 20 },
      ),
    ),
  );
  const digests = await Promise.all(pages.map((page) => page.evaluate(() => window.meshPeer.state().digest)));
  expect(new Set(digests).size).toBe(1);
}

test.each([2, 5, 10])(
  '%i peers that start in the same instant have everything of each other',
  async (size) => {
    const pages = await openPages(size);
    await joinAll(pages);
    const marks = pages.map((_, index) => `<start ${index}>`);
    await Promise.all(
      pages.map((page, index) => page.evaluate((mark) => window.meshPeer.type(mark), marks[index] ?? '')),
    );
    await expectConverged(pages, marks, 40_000);
    // Presence travels in messages of its own.
    for (const page of pages)
      await expect
        .poll(() => page.evaluate(() => window.meshPeer.presence()))
        .toEqual(pages.map((_, index) => `p${index}`).sort());
  },
);

test('ten peers: three type; a key costs nine messages, and arrives everywhere', async () => {
  const pages = await openPages(10);
  await joinAll(pages);
  await expectConverged(pages, [], 40_000);
  const sum = async () => {
    const all = await Promise.all(pages.map((page) => page.evaluate(() => window.meshPeer.counters())));
    return all.reduce((frames, counters) => frames + counters.framesSent, 0);
  };
  const before = await sum();
  const written: string[] = [];
  await Promise.all(
    pages.slice(0, 3).map(async (page, writer) => {
      const typed = await page.evaluate(async (writer) => {
        const marks: string[] = [];
        for (let key = 0; key < 60; key += 1) {
          const mark = `<${writer}-${key}>`;
          marks.push(mark);
          window.meshPeer.type(mark);
          await new Promise((resolve) => setTimeout(resolve, 83));
        }
        return marks;
      }, writer);
      written.push(...typed);
    }),
  );
  await expectConverged(pages, written, 40_000);
  const messages = (await sum()) - before;
  expect(messages / 180).toBeLessThanOrEqual(12);
});

test('a document of 5 MB reaches somebody who joins while the others write', async () => {
  const pages = await openPages(3);
  const [host, second, joiner] = pages;
  if (!host || !second || !joiner) throw new Error('no pages');
  await joinAll([host, second]);
  await host.evaluate(() => window.meshPeer.fill(5 * 1024 * 1024));
  await expectConverged([host, second], [], 40_000);
  await joiner.evaluate((room) => window.meshPeer.join('late', room), rooms);
  const marks = Array.from({ length: 10 }, (_, key) => `<big ${key}>`);
  for (const mark of marks) await second.evaluate((mark) => window.meshPeer.type(mark), mark);
  await expectConverged(pages, marks, 40_000);
  expect(await joiner.evaluate(() => window.meshPeer.state().dropped)).toEqual([]);
});
