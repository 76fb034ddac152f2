import { afterAll, beforeAll, expect, test } from 'vitest';
import { type BundledPage, bundleProductionPage } from './support/bundled-page.ts';

declare const window: { readonly play: (seed: number, acts: number) => Promise<string> };

/** Each of so many acts that it stays as large as minutes are. Fifty meetings take about a minute. */
const MEETINGS = Number(process.env.QUORUM_MEETINGS ?? 20);
const ACTS = 200;
const FIRST = Number(process.env.QUORUM_SEED ?? 1);
/** A line that is kept after its creation was undone, and one that is deleted while it is joined. */
const RARE = [33, 83];

let bundled: BundledPage;
beforeAll(async () => {
  bundled = await bundleProductionPage('test/renderer/editor/at-random');
});
afterAll(async () => {
  await bundled?.close();
});

test('D52: whatever three people do at once, texts are valid and the same, and every action item is there once', async () => {
  const page = await bundled.browser.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(bundled.url);
  await page.waitForFunction(() => 'play' in window);
  for (const seed of [...Array.from({ length: MEETINGS }, (_, i) => FIRST + i), ...RARE]) {
    const found = await page.evaluate(([seed, acts]) => window.play(seed, acts), [seed, ACTS] as const);
    expect(found).toBe('');
    expect(errors, `Seed ${seed}`).toEqual([]);
  }
}, 600_000);
