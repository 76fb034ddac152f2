// Action items and decisions after the meeting: in its own register, and in the report over all meetings while it is closed.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open('#/settings');
  await page.getByRole('textbox', { name: 'Name' }).fill('Yael Adler');
  await openSample(page);
});
afterAll(async () => {
  await app?.close();
});

async function axeFinds(): Promise<string[]> {
  await page.evaluate(() => Promise.all(document.getAnimations().map((animation) => animation.finished)));
  return runAxe(page);
}

const row = (words: string | RegExp) => page.getByRole('row').filter({ hasText: words });
const details = () => page.getByRole('complementary', { name: /^Action item/ });
const find = (words: string) => page.getByRole('textbox', { name: /^Find/ }).fill(words);
const undo = () =>
  page.getByRole('region', { name: 'Messages' }).getByRole('button', { name: 'Undo' }).last().click();
const stateOf = (words: string) =>
  page.getByRole('row').getByRole('button', { name: new RegExp(`Status: ${words}`) });

test('the register of a meeting is edited in place, with notes, reasons and the way back', async () => {
  await page.keyboard.press(shortcut('actions'));
  await find('staff training');
  await page.getByRole('button', { name: /^A\d+ ?book a two-day staff training/, expanded: false }).click();
  await details().getByRole('textbox', { name: 'Add a note' }).fill('Lyon offers 19 May');
  await page.keyboard.press('Enter');
  await details()
    .getByRole('listitem')
    .filter({ hasText: 'Yael Adler' })
    .getByText('Lyon offers 19 May')
    .waitFor();

  await stateOf('book a two-day').click();
  await page.getByRole('option', { name: 'Cancelled' }).click();
  await page.getByText('No matching action items').waitFor();
  await details().getByRole('textbox', { name: 'Why is it cancelled?' }).fill('No quiet days');
  await page.keyboard.press('Enter');
  await details().getByText('Cancelled: No quiet days').waitFor();
  expect(await axeFinds()).toEqual([]);
  await details().getByRole('textbox', { name: 'Add a note' }).fill('Ask again in June');
  await page.keyboard.press('Escape');
  await details().getByRole('listitem').getByText('Ask again in June').waitFor();
  await details().getByRole('button', { name: 'Close details' }).click();

  await page.getByRole('button', { name: 'Clear filters' }).first().click();
  await page.getByRole('checkbox', { name: 'Select all' }).press('Space');
  const bar = page.getByRole('toolbar', { name: 'Selected action items' });
  await bar.getByRole('button', { name: 'Done' }).click();
  await page.getByText('No open action items').waitFor();
  await undo();
  await row('book a room at Riverside').first().waitFor();
  expect(await axeFinds()).toEqual([]);
});

test('a due date that is typed is written once, when it is whole', async () => {
  const due = page.getByRole('row').getByRole('button', { name: /^(Overdue, due|Due) / });
  const before = await due.first().textContent();
  await due.first().click();
  await page.getByRole('textbox', { name: 'Due date' }).pressSequentially('03032020');
  expect(await due.first().textContent()).toBe(before);
  await page.keyboard.press('Enter');
  await page
    .getByRole('region', { name: 'Messages' })
    .getByText(/^Due 3 Mar 2020: /)
    .waitFor();
  await undo();
  await expect.poll(() => due.first().textContent()).toBe(before);
});

test('who ticks off by key goes on with the next one', async () => {
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? '');
  const names = () =>
    page
      .getByRole('checkbox', { name: /^Done: / })
      .evaluateAll((ticks) => ticks.map((tick) => tick.getAttribute('aria-label')));
  const [first, second] = await names();
  await page.getByRole('checkbox', { name: first ?? '' }).press('Space');
  await expect.poll(focused).toBe(second);
  await undo();
  await expect.poll(names).toContain(first);
});

test('a decision says which earlier one it replaces', async () => {
  await page.getByRole('button', { name: /^Decisions/ }).click();
  await page.getByRole('button', { name: 'D2 replaces: None' }).click();
  await page.keyboard.press('ArrowDown');
  await page.getByRole('option', { name: /^D1 / }).click();
  await row(/^D1/).getByText('Replaced by').getByRole('link', { name: 'D2' }).waitFor();
  expect(await axeFinds()).toEqual([]);
});

test('questions and parked topics are listed until they are settled', async () => {
  await page.keyboard.press(shortcut('run'));
  await minutesOf(page).click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.press('Enter');
  await page.keyboard.type('q: Who tells Lyon?');
  await page.keyboard.press(shortcut('actions'));
  await page.getByRole('button', { name: /^Questions, topics/ }).click();
  await page.getByRole('checkbox', { name: 'Answered: Who tells Lyon?' }).press('Space');
  await row('Who tells Lyon?').getByText('Answered').waitFor();
  expect(await axeFinds()).toEqual([]);
});

test('the task report shows what is mine, and its tick shows beside the line in a meeting of a series', async () => {
  await page.getByRole('link', { name: 'All meetings' }).click();
  await page.getByRole('heading', { level: 1, name: 'All action items' }).waitFor();
  const mine = page.getByRole('checkbox', { name: /^Done: / });
  await mine.first().waitFor();
  const count = await mine.count();
  await page.getByRole('radio', { name: 'Everyone' }).click();
  await expect.poll(() => mine.count()).toBeGreaterThan(count);
  await page.getByRole('radio', { name: 'Mine' }).click();
  await expect.poll(() => mine.count()).toBe(count);
  const words = ((await mine.first().getAttribute('aria-label')) ?? '').replace('Done: ', '');
  await mine.first().press('Space');
  await page.getByRole('region', { name: 'Messages' }).getByText(`Done: ${words}`).waitFor();
  expect(await axeFinds()).toEqual([]);
  await page.getByRole('radio', { name: /^Done/ }).click();
  await row(words).getByRole('link').first().click();
  await page
    .getByRole('group', { name: /^Action item, Yael Adler/ })
    .filter({ hasText: words })
    .filter({ has: page.getByRole('checkbox', { checked: true }) })
    .getByRole('button', { name: /^Done / })
    .waitFor();
  expect(app.problems).toEqual([]);
});
