// Search through the app's own window: from a few letters to the line that was found, and back.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import { appendToMinutes, minutesOf, selectedItem } from './support/meeting.ts';
import { startNow } from './support/offline.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
});

afterAll(async () => {
  await app?.close();
  expect(app?.problems).toEqual([]);
});

async function axeFinds(): Promise<readonly string[]> {
  return runAxe(page);
}

test('a slip of the pen leads to the line, marked in its text, and Back to what was asked', async () => {
  await page.getByRole('heading', { level: 1 }).waitFor();
  await openSample(page);
  await page.keyboard.press(shortcut('search'));
  await page.getByRole('searchbox', { name: 'Search everything' }).waitFor();
  await page.keyboard.type('nobody chekced');
  const hit = page.getByRole('link', { name: /^Minutes.*nobody checked/ });
  await hit.waitFor();
  await page.getByText('1 result with similar spelling').waitFor();
  await expect.poll(() => page.locator('mark').allTextContents()).toEqual(['nobody', 'checked', 'nobody']);
  expect(await axeFinds()).toEqual([]);
  await page.waitForURL(/#\/search\/q=nobody\+chekced$/);
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  const line = minutesOf(page).getByText('nobody checked');
  await line.waitFor();
  await page.waitForFunction(() =>
    document.getAnimations().some(({ effect }) => {
      const target = effect instanceof KeyframeEffect ? effect.target : null;
      return target?.closest('[contenteditable]') && target.textContent?.includes('nobody checked');
    }),
  );
  await page.goBack();
  await hit.waitFor();
  await page.getByRole('searchbox').fill('');
  await page.getByRole('button', { name: 'All types Type' }).click();
  await page.getByRole('option', { name: 'Decision' }).click();
  await page.getByRole('link', { name: /^Decision.*oldest newspapers/ }).waitFor();
  await page.waitForURL(/#\/search\/kind=decision$/);
});

test('an item says where the same was discussed before, also one that is named later', async () => {
  await page.goto(`${app.url}#/`);
  await page
    .getByRole('button', { name: /^New meeting/ })
    .first()
    .click();
  // After the sample, which begins on the next working day.
  await page.getByRole('button', { name: /^Options for \w+day/ }).click();
  await page.getByRole('menuitem', { name: 'Change date…' }).click();
  await page.getByLabel('Date', { exact: true }).fill('2099-06-02');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  const talkedOf = async (title: string) => {
    const plan = page.url();
    const entry = page.getByRole('textbox', { name: 'Add an item' });
    await entry.fill(title);
    await entry.press('Enter');
    await page.getByRole('button', { name: `Options for ${title}` }).click();
    await page.getByRole('menuitem', { name: 'Open notes and minutes' }).click();
    await selectedItem(page).getByRole('button', { name: 'Discussed before' }).click();
    await page.getByRole('link', { name: new RegExp(`^${title}.*spring review`) }).waitFor();
    await page.goto(plan);
  };
  await talkedOf('Old newspapers');
  await talkedOf('The new website');
});

test('words that reach the index after the question are found without asking again', async () => {
  await page.evaluate(() => location.assign('#/search/q=zeppelin'));
  await page.getByRole('main').getByText('Nothing found').waitFor();
  const other = await app.open('#/');
  await startNow(other);
  await appendToMinutes(other, 'A zeppelin flew by');
  await other.evaluate(() => location.assign('#/'));
  await page.getByRole('link', { name: /^Minutes.*zeppelin/ }).waitFor();
  await other.close();
});

test('a storage error in the search worker is logged with its cause, and the next question is answered', async () => {
  const worker = page.workers().find((each) => each.url().includes('search-worker'));
  if (!worker) throw new Error('Search has no worker');
  const logged: string[] = [];
  page.on('console', (message) => logged.push(message.text()));
  await worker.evaluate(() => {
    IDBTransaction.prototype.objectStore = () => {
      throw new DOMException('The disk failed', 'UnknownError');
    };
  });
  await page.evaluate(() => location.assign('#/'));
  await startNow(page);
  await expect.poll(() => page.workers().includes(worker)).toBe(false);
  await page.evaluate(() => location.assign('#/search/q=zeppelin'));
  await page.getByRole('link', { name: /^Minutes.*zeppelin/ }).waitFor();
  expect(logged).toContainEqual(expect.stringContaining('The disk failed'));
  expect(await page.pageErrors()).toEqual([]);
});

test('leaving at once after typing does not lead back to the search', async () => {
  await page.evaluate(() => location.assign('#/search'));
  const field = page.getByRole('searchbox', { name: 'Search everything' });
  await field.waitFor();
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await field.fill('budget');
  // The address has changed, and the page has not heard of it yet.
  await page.evaluate(() => history.pushState(null, '', '#/settings'));
  await page.clock.runFor(1000);
  expect(new URL(page.url()).hash).toBe('#/settings');
});
