import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';

let app: App;
let page: Page;

const line = (name: string) => page.getByRole('menuitem', { name });
const highlighted = () => page.locator('[role=menuitem][data-focused]').allTextContents();
const heading = () => page.getByRole('heading', { level: 1 }).textContent();

beforeAll(async () => {
  app = await startApp();
  await app.context.clock.install();
  page = await app.open();
});

afterAll(() => app.close());

beforeEach(async () => {
  await page.clock.resume();
  await page.goto('about:blank');
  await page.goto(app.url);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.keyboard.press('ControlOrMeta+k');
  // A line is entered before the first move has told React Aria that a mouse is in use.
  await line('Templates').hover();
  await line('Settings').hover();
  await expect.poll(highlighted).toEqual([expect.stringContaining('Settings')]);
  // React Aria follows the highlight half a second after a letter. With a stopped clock, every typist is faster.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 10_000));
});

test.each([
  ['the line under the pointer', [], 'Settings'],
  ['the line that is typed while the pointer rests on it', ['s', 'e', 't'], 'Settings'],
  ['another line that is typed', ['t', 'e', 'm', 'p'], 'Templates'],
  ['the line that an arrow key chooses', ['s', 'e', 'ArrowDown'], 'Settings'],
  ['the first line after a correction', ['t', 'e', 'm', 'x', 'Backspace'], 'Templates'],
])('Enter in the command palette takes %s', async (_, keys, title) => {
  for (const key of [...keys, 'Enter']) await page.keyboard.press(key);
  await page.clock.resume();
  await expect.poll(heading).toBe(title);
});
