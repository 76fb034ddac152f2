// Minutes become a version that people can refer to, say when they were changed since, and keep to themselves what is
// confidential.

import type { Page } from 'playwright-core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { exportAs, minutesOf, selectedItem, selectedTitle } from './support/meeting.ts';
import { pdfText, previewOf } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;

beforeEach(async () => {
  app = await startApp();
  page = await app.open('#/settings');
  await page.getByRole('textbox', { name: 'Name' }).fill('Ines Maur');
  await page.goto(`${app.url}#/`);
  await page.locator('main h1').first().waitFor();
  await openSample(page);
});
afterEach(async () => {
  await app.close();
});

const view = (name: string) =>
  page.getByRole('navigation', { name: 'Meeting views' }).getByRole('link', { name }).click();
const options = () => page.getByRole('region', { name: 'What to publish' });
/** The copy as it will be; its margins repeat what it is called. */
const copy = () => previewOf(page);
const called = (words: string) => copy().getByText(words).first().waitFor();

async function write(words: string): Promise<void> {
  await view('Run');
  const minutes = minutesOf(page);
  await minutes.click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type(words);
}

test('minutes are published as a version, and say so when they are changed', async () => {
  await write('Agreed by all.');
  await view('Publish');
  await called('Draft minutes');
  await options().getByRole('button', { name: 'Publish version 1…' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Publish', exact: true }).click();
  await options().getByRole('button', { name: 'Version 1 Version to export' }).waitFor();
  await options()
    .getByText(/^Published by Ines Maur on /)
    .waitFor();
  await called('Minutes, version 1');

  await write(' But for one.');
  await view('Publish');
  await called('Minutes, changed since version 1');
  await options().getByRole('link', { name: 'What changed' }).click();
  const change = page.getByRole('main', { name: 'Version' }).locator('ins').first();
  await expect.poll(() => change.textContent()).toBe(' But for one.');

  await view('Publish');
  await options().getByRole('button', { name: 'Publish version 2…' }).click();
  await page.keyboard.press('Enter');
  await options().getByRole('button', { name: 'Version 2 Version to export' }).waitFor();
  await options().getByRole('button', { name: 'Withdraw version 2' }).click();
  await page.getByRole('alertdialog').getByRole('button', { name: 'Withdraw' }).click();
  await options().getByText('Changed since version 1').waitFor();
  await options().getByRole('button', { name: 'Publish version 3…' }).waitFor();
});

test('an item is marked confidential while it is spoken of, and copies know nothing of it', async () => {
  await write('Nobody may read this.');
  const title = (await selectedTitle(page).textContent()) ?? '';
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('confidential');
  await page.keyboard.press('Enter');
  await selectedItem(page).getByText('Confidential', { exact: true }).waitFor();
  await view('Publish');
  const printed = pdfText(await exportAs(page, 'PDF'));
  expect(printed).toContain('spring review');
  expect(printed).not.toContain('Nobody may read this.');
  expect(printed).not.toContain(title);
  await options().getByText('Confidential items').click();
  expect(pdfText(await exportAs(page, 'PDF'))).toContain('Nobody may read this.');
});

test('an owner is read on Enter, and Publish offers the one of a line that was never ended', async () => {
  await write('\nAction: Ines to book the hall\nAction: Ines will print the plan');
  const action = (words: string) =>
    page.getByRole('group', { name: /^Action item, Ines Maur/ }).filter({ hasText: words });
  await action('book the hall').waitFor();
  await page.getByRole('button', { name: /^Assign to Ines/ }).waitFor();
  await view('Publish');
  await options().getByRole('button', { name: 'Assign to Ines Maur' }).click();
  await view('Run');
  await action('Ines will print the plan').waitFor();
});
