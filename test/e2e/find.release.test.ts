// Finding and replacing words in the Run view, as a note-taker does it: from the text, by the keyboard, and back.

import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf } from './support/meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
  await importPage(page, join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md'));
  await page.goto(page.url().replace(/plan$/, 'run'));
  await minutes().waitFor();
});
afterAll(async () => {
  await app.close();
});

const minutes = () => minutesOf(page);
const bar = () => page.getByRole('search');
const count = () => bar().getByRole('status').textContent();
const press = async (...keys: readonly string[]) => {
  for (const key of keys) await page.keyboard.press(key);
};

test('from the text through the whole meeting and back, replacing on the way', async () => {
  await minutes().click();
  await press('ControlOrMeta+End', 'Enter');
  await page.keyboard.type('One zebra, two Zébras, three zebras. Zebr');
  const { hash } = new URL(page.url());
  await press('ControlOrMeta+f');
  await bar().waitFor();
  await page.keyboard.type('zebra');
  await expect.poll(count).toBe('1 of 3');
  await press('Enter', 'Enter');
  await expect.poll(count).toBe('3 of 3');

  // Nothing else in the meeting has it; the next one is the first again.
  await press('Enter');
  await expect.poll(count).toBe('1 of 3');
  await bar().getByRole('button', { name: 'Whole words' }).click();
  await expect.poll(count).toBe('1 of 1');
  await bar().getByRole('button', { name: 'Whole words' }).click();

  await press(shortcut('replace'));
  // "Zébras" is spelled differently.
  await expect.poll(count).toBe('1 of 2');
  await bar().getByRole('textbox', { name: 'Replace with' }).fill('horse');
  await bar()
    .getByRole('button', { name: /^Replace all 2/ })
    .click();
  await expect.poll(count).toBe('0 of 0');
  await press('Escape');
  await bar().waitFor({ state: 'detached' });
  // The caret is where it was, behind "Zebr".
  await page.keyboard.type('a');
  await minutes().getByText('One horse, two Zébras, three horses. Zebra').waitFor();
  await press('ControlOrMeta+z', 'ControlOrMeta+z');
  await minutes().getByText('One zebra, two Zébras, three zebras. Zebr').waitFor();

  // A word of other items: on to them, and back to where one was.
  await press('ControlOrMeta+f');
  await bar().getByRole('textbox', { name: 'Find' }).fill('the');
  await bar()
    .getByRole('button', { name: /^In \d+ items$/ })
    .waitFor();
  for (let step = 0; new URL(page.url()).hash === hash && step < 200; step += 1) await press('Enter');
  expect(new URL(page.url()).hash).not.toBe(hash);
  await expect.poll(count).toMatch(/^[1-9]\d* of [1-9]/);
  await press('Escape');
  await page.waitForURL((url) => url.hash === hash);
  await expect.poll(() => minutes().evaluate((field) => field === document.activeElement)).toBe(true);
  await page.keyboard.type('!');
  await minutes().getByText('three zebras. Zebr!').waitFor();
  expect(app.problems).toEqual([]);
});

test('Find stays on the page, and one count runs through the whole meeting', async () => {
  await page.goto('about:blank');
  await page.goto(app.url);
  await page.getByRole('button', { name: /^Start now/ }).click();
  await minutes().and(page.locator(':focus')).waitFor();
  await page.getByLabel('New agenda item').pressSequentially('Dues\nRoof\nGate\n');
  const long = 'x\n'.repeat(40);
  for (const [title, text] of [
    ['Gate', `${long}yak 5`],
    ['Roof', `yak 3\n${long}yak 4`],
    ['Dues', 'yak 2'],
    ['Discussion', 'yak 1'],
  ] as const) {
    await page.locator('nav li[data-files-of]').getByText(title).click();
    await page.getByRole('textbox', { name: `Minutes of ${title}` }).click();
    await page.keyboard.type(text);
  }
  /** The count, and the line of the current match if nothing hides it. */
  const seen = async () => [
    await count(),
    await page.evaluate(() => {
      const [hit] = CSS.highlights.get('found-current') ?? [];
      if (!(hit instanceof Range)) return null;
      const { x, y, height } = hit.getBoundingClientRect();
      return document.elementFromPoint(x + 2, y + height / 2)?.closest('[data-all-notes] p')?.textContent;
    }),
  ];
  await press('ControlOrMeta+f');
  await bar().getByRole('textbox', { name: 'Find' }).fill('yak');
  await expect.poll(seen).toEqual(['1 of 5', 'yak 1']);
  await bar().getByRole('button', { name: 'In 4 items' }).waitFor();
  // The neighbours' matches are marked too.
  expect(await page.evaluate(() => CSS.highlights.get('found')?.size)).toBeGreaterThan(2);
  for (const [key, places] of [
    ['Enter', [2, 3, 4, 5, 1]],
    ['Shift+Enter', [5, 4, 3, 2]],
  ] as const)
    for (const place of places) {
      await press(key);
      await expect.poll(seen).toEqual([`${place} of 5`, `yak ${place}`]);
    }

  await press(shortcut('replace'));
  await bar().getByRole('textbox', { name: 'Replace with' }).fill('ox');
  await bar().getByRole('button', { name: 'Replace all in this item' }).click();
  await expect.poll(count).toBe('0 of 4');
  await bar().getByRole('button', { name: 'Replace everywhere' }).click();
  await expect.poll(count).toBe('0 of 0');
  expect(app.problems).toEqual([]);
});

test('typing leads to the first match but opens no confidential item, and Enter replaces one match after the other', async () => {
  await page.goto('about:blank');
  await page.goto(app.url);
  await page.getByRole('button', { name: /^Start now/ }).click();
  await minutes().and(page.locator(':focus')).waitFor();
  await page.getByLabel('New agenda item').pressSequentially('Pay\nRoof\n');
  const open = async (title: string) => {
    await page.locator('nav li[data-files-of]').getByText(title).click();
    await page.getByRole('textbox', { name: `Minutes of ${title}` }).click();
  };
  await open('Pay');
  await page.keyboard.type('quux');
  await press('ControlOrMeta+k');
  await page.keyboard.type('Mark this item as confidential');
  await page.getByRole('menuitem', { name: 'Mark this item as confidential' }).first().click();
  await open('Roof');
  await page.keyboard.type('Anne met Ann, ANN and Ann at www.example.org now');
  await press(...Array<string>(7).fill('ArrowLeft'), 'ControlOrMeta+k');
  expect(await page.getByRole('textbox', { name: 'Address' }).inputValue()).toContain('www.example.org');
  await press('Escape');
  await open('Discussion');

  await press(shortcut('replace'));
  const field = bar().getByRole('textbox', { name: 'Find' });
  await field.pressSequentially('quux');
  await expect.poll(count).toBe('0 of 1');
  expect(await page.locator('[data-all-notes]').textContent()).not.toContain('quux');
  await press('Enter');
  await expect.poll(count).toBe('1 of 1');

  await field.fill('Ann');
  await expect.poll(count).toBe('1 of 3');
  await bar().getByRole('textbox', { name: 'Replace with' }).fill('Anne');
  await press('Enter', 'Enter');
  await expect.poll(count).toBe('1 of 1');
  await press('Enter', 'Enter', 'Enter', 'Enter');
  expect(await minutes().textContent()).toBe('Anne met Anne, ANNE and Anne at www.example.org now');
  expect(app.problems).toEqual([]);
});
