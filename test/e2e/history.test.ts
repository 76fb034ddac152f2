// History as its user meets it: keep a version by name, write on, see what changed and by whom, go back, and undo that.

import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;

beforeEach(async () => {
  app = await startApp();
  page = await app.open('#/settings');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ines Maur');
  await page.goto(`${app.url}#/`);
  await page.locator('main h1').first().waitFor();
});
afterEach(async () => {
  await app.close();
});

const versions = () => page.getByRole('listbox', { name: 'Versions' }).getByRole('option');
const version = () => page.getByRole('main', { name: 'Version' });
const minutes = () => minutesOf(page);
const view = (name: string) =>
  page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();

async function write(words: string): Promise<void> {
  await view('Run');
  await minutes().click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(words);
}

test('a version is kept by name, compared, restored and the restore undone', async () => {
  await openSample(page);
  await write(`${'Read aloud\n'.repeat(9)}For now the old index stays.`);
  await page.keyboard.press(shortcut('history'));
  await page.getByRole('button', { name: 'Save version' }).click();
  await page.keyboard.type('Before the vote');
  await page.keyboard.press('Enter');
  await versions().filter({ hasText: 'Before the vote' }).waitFor();

  await write(' Nobody knows why.');
  await view('Plan');
  await page.keyboard.press(shortcut('history'));
  const change = version().getByRole('listitem').filter({ hasText: 'Nobody knows why.' });
  await change.getByText('by Ines Maur').waitFor();
  await expect.poll(() => change.locator('ins').textContent()).toBe(' Nobody knows why.');
  await page.keyboard.press(']');
  await expect.poll(() => change.getAttribute('aria-current')).toBe('true');

  // The list has the focus: the arrow chooses, and the address keeps it.
  await page.keyboard.press('ArrowDown');
  await version()
    .getByRole('heading', { name: /^Before the vote/ })
    .waitFor();
  await page.reload();
  await version().getByText('For now the old index stays.').waitFor();
  expect(await version().getByText('Nobody knows why.').count()).toBe(0);

  await page.getByRole('button', { name: 'Restore…' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Restore' }).click();
  await versions().filter({ hasText: 'Before a restore' }).waitFor();
  await expect.poll(() => change.locator('del').textContent()).toBe(' Nobody knows why.');
  // What was folded is read on by key.
  const fold = version()
    .getByRole('button', { name: /unchanged lines$/ })
    .first();
  await fold.press('Enter');
  await expect.poll(() => fold.evaluate((button) => button === document.activeElement)).toBe(true);
  await page.getByRole('button', { name: 'Undo' }).click();
  await version().getByText('No changes').waitFor();
  await view('Run');
  await minutes().getByText('For now the old index stays. Nobody knows why.').waitFor();
  expect(app.problems).toEqual([]);
});
