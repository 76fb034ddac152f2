// Where the next words go when the find bar closes.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { button } from './support/team.ts';

let app: App;
let page: Page;

const TITLES = ['Discussion', 'Pay', 'Dues', 'Pay', 'Roof'];
const minutes = () => page.locator('[data-current-minutes] [contenteditable=true]');
const lines = () => minutes().locator('p').allTextContents();
const type = (text: string) => page.keyboard.type(text);
const press = (key: string) => page.keyboard.press(key);

async function writeIn(at: number, text: string) {
  const row = page.locator('nav li[data-files-of]').nth(at);
  await row.getByText(TITLES[at] ?? '').click();
  const item = await row.getAttribute('data-files-of');
  await page.locator(`[data-minutes-of="${item}"][data-current-minutes] [contenteditable=true]`).click();
  await type(text);
}

async function find(words: string) {
  await press(shortcut('find'));
  await page.getByRole('textbox', { name: 'Find' }).and(page.locator(':focus')).waitFor();
  await type(words);
}

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
});
afterAll(() => app?.close());

describe('in a running meeting', () => {
  beforeEach(async () => {
    await page.goto('about:blank');
    await page.goto(app.url);
    await button(page, /^Start now/).click();
    await minutes().and(page.locator(':focus')).waitFor();
    await page.getByLabel('New agenda item').pressSequentially(`${TITLES.slice(1).join('\n')}\n`);
  });

  test('Close leaves the caret in the item that was written in while the bar was open', async () => {
    await writeIn(0, 'Open talk');
    await find('talk');
    await writeIn(2, 'Closed talk');
    await page.getByRole('search').getByRole('button', { name: 'Close' }).click();
    await type(' on wages');
    await expect.poll(lines).toEqual(['Closed talk on wages']);
  });

  test('Escape returns to the latest caret, and not to an earlier selection', async () => {
    await writeIn(0, 'The fee is 4500');
    await press('Shift+Home');
    await find('fee');
    await minutes().click();
    await type('\nIt is due in');
    await find('due');
    await press('Escape');
    await type(' April');
    await expect.poll(lines).toEqual(['The fee is 4500', 'It is due in April']);
  });

  test('Escape tells two items with one title apart', async () => {
    await writeIn(1, 'Public figures');
    await writeIn(3, 'Private');
    await find('figures\n');
    await minutes().getByText('Public figures').waitFor();
    await press('Escape');
    await minutes().and(page.locator(':focus')).waitFor();
    await type(' sums');
    await expect.poll(lines).toEqual(['Private sums']);
  });

  test('Escape puts the caret’s line back where it was on the screen', async () => {
    for (const at of [0, 2, 4]) await writeIn(at, `${'x\n'.repeat(25)}end`);
    const top = async () => Math.round((await minutes().getByText('end').boundingBox())?.y ?? Number.NaN);
    const before = await top();
    await find('x');
    await press('Escape');
    await minutes().and(page.locator(':focus')).waitFor();
    await expect.poll(top).toBeCloseTo(before, -1);
  });

  test.each([
    ['this item', 2],
    ['another item', 4],
  ])('Alt Enter selects a match in %s', async (_, other) => {
    await writeIn(2, 'The zebra came');
    if (other !== 2) await writeIn(other, 'Nothing');
    await find('zebra');
    await press('Alt+Enter');
    await minutes().and(page.locator(':focus')).waitFor();
    await type('horse');
    await expect.poll(lines).toEqual(['The horse came']);
  });
});
