// Every view with real content, on a phone and on a laptop: nothing sticks out or is squeezed, and axe finds nothing.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';

let app: App;
let page: Page;
let meeting: string;

beforeAll(async () => {
  app = await startApp();
  // The 12-hour clock makes the widest times.
  await app.context.addInitScript(() => Object.defineProperty(navigator, 'language', { value: 'en-US' }));
  await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  page = await app.open();
  await page.getByRole('button', { name: /sample meeting/ }).click();
  await page.getByRole('button', { name: 'Start day 1' }).click();
  await page.locator('[contenteditable]:focus').waitFor();
  await page.keyboard.type('\na: book the room by Friday\nq: Who pays?\nd: We go ahead');
  meeting = new URL(page.url()).hash.replace(/run.*/, '');
});
afterAll(() => app?.close());

/** Texts that reach beyond the window with no way to scroll to them, or wrap after every few letters. */
function misfits(): string[] {
  const found: string[] = [];
  const scrolls = (element: Element | null): boolean =>
    element !== null &&
    element.tagName !== 'MAIN' &&
    (getComputedStyle(element).textOverflow === 'ellipsis' ||
      (getComputedStyle(element).overflowX === 'auto' && element.clientHeight < 200) ||
      scrolls(element.parentElement));
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode()) {
    const parent = node.parentElement;
    if (
      !parent?.checkVisibility({ visibilityProperty: true }) ||
      parent.closest('.visually-hidden, [aria-live]') ||
      parent.offsetWidth === 1
    )
      continue;
    const range = new Range();
    range.selectNode(node);
    const text = node.textContent ?? '';
    const lines = range.getClientRects().length;
    const sticksOut = range.getBoundingClientRect().right > innerWidth + 1 && !scrolls(parent);
    if (sticksOut || (lines > 2 && text.length / lines < 7)) found.push(text);
  }
  return found.slice(0, 5);
}

test.each([
  ['run', '[contenteditable="true"]'],
  ['plan', '[data-item]'],
  ['actions', 'tr[data-index]'],
  ['publish', '[data-page] span'],
  ['history', 'main[aria-label="Version"] h2'],
  ['#/', 'text=Start now'],
  ['#/actions', 'tr[data-index]'],
  ['#/templates', 'h1:text("Templates")'],
  ['#/search', 'main input'],
  ['#/settings', 'text=Paper size'],
])('%s', async (view, ready) => {
  await page.evaluate((hash) => location.assign(hash), view.startsWith('#') ? view : meeting + view);
  await page.locator(ready).first().waitFor({ state: 'attached' });
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await page.evaluate(() => new Promise((done) => new ResizeObserver(done).observe(document.body)));
    expect.soft(await axeViolations(page), `${width} px`).toEqual([]);
    expect.soft(await page.evaluate(misfits), `${width} px`).toEqual([]);
  }
});

test.each(['actions', '#/actions'])(
  'on a phone, the filters of %s leave the screen to the tasks',
  async (view) => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.evaluate((hash) => location.assign(hash), view.startsWith('#') ? view : meeting + view);
    await page
      .getByRole('heading', { level: 1, name: view === 'actions' ? 'Action items' : 'All action items' })
      .waitFor();
    expect((await page.getByRole('table').boundingBox())?.y).toBeLessThan(view === 'actions' ? 230 : 200);
    await page.getByRole('button', { name: 'Filters', exact: true, expanded: false }).click();
    await page.getByRole('button', { name: /^Any due date/ }).click();
    await page.getByRole('option', { name: 'No date' }).click();
    await page.getByRole('button', { name: 'Filters (1)' }).click();
    await page.getByRole('button', { name: /^No date Due/ }).waitFor({ state: 'hidden' });
  },
);
