// Parts of the page whose code is fetched when they are shown.
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/ui/page');
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  page = await bundled.browser.newPage();
  await page.goto(bundled.url);
});
afterEach(() => page.close());

test('code that arrives while the view is being put on the screen is shown', async () => {
  await page.evaluate(() => window.showInBetween());
  await page.getByText('The view is here').waitFor();
  expect(await page.getByText('Waiting').count()).toBe(0);
});

test('code that cannot be fetched is asked for again on a press', async () => {
  await page.evaluate(() => window.showFailing());
  await page.getByRole('alert').getByRole('button', { name: 'Try again' }).click();
  await page.getByText('The view is here').waitFor();
});
