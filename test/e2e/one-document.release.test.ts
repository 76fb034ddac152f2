// A meeting that is held and tidied on Run's page, in half a screen and by keyboard.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import { button } from './support/team.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
  await button(page, /^Start now/).click();
  await caretIn('Discussion');
  await page.getByLabel('New agenda item').pressSequentially('Dues\n');
  await minutes('Discussion').click();
  await page.setViewportSize({ width: 700, height: 800 });
});
afterAll(() => app?.close());

const minutes = (item: string) => page.getByRole('textbox', { name: `Minutes of ${item}` });
const caretIn = (item: string) => minutes(item).and(page.locator(':focus')).waitFor();
const sections = () => page.locator('[data-all-notes] > [data-files-of]');
const expectItems = (titles: string[]) =>
  expect.poll(() => sections().locator('h2').allTextContents()).toEqual(titles);
async function press(...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key);
}
async function command(name: string) {
  await press('ControlOrMeta+k');
  await page.keyboard.type(name);
  await page.getByRole('menuitem', { name }).first().waitFor();
  await press('Enter');
}

test('Down opens a line below a decision and then crosses, and the bar names the item that is written in', async () => {
  await page.keyboard.type('d: Pay Jon');
  await press('ArrowDown');
  await caretIn('Discussion');
  await press('ArrowDown', 'ControlOrMeta+Shift+l');
  await page.keyboard.type('Jon paid');
  expect(await minutes('Dues').getByRole('listitem').textContent()).toBe('Jon paid');
  expect(await page.locator('[data-clock-region]').textContent()).toMatch(/^Dues.*Timer: Discussion/);
  await press('ArrowUp');
  await caretIn('Discussion');
});

test('an unplanned item runs right after the current one, and is one step to undo', async () => {
  await page.keyboard.type('/new\nGate\n');
  await expectItems(['Discussion', 'Gate', 'Dues']);
  await press('ControlOrMeta+z');
  await expectItems(['Discussion', 'Dues']);
  await caretIn('Discussion');
  await page.keyboard.type('/new\nRoof\nJon saw it\nPay rises');
  expect(await minutes('Roof').textContent()).toBe('Jon saw itPay rises');
  await sections().nth(1).getByText('Now', { exact: true }).waitFor();
});

test('an item that is split from a confidential one, or added during one, is confidential', async () => {
  await command('Mark this item as confidential');
  await caretIn('Roof');
  await command('Next item starts here');
  await page.getByLabel('Or the title of a new item').pressSequentially('Wages');
  expect(await axeViolations(page)).toEqual([]);
  await press('Enter');
  await page.keyboard.type('/new\nBonus\n');
  await expectItems(['Discussion', 'Confidential item', 'Confidential item', 'Bonus', 'Dues']);
  await sections().nth(2).getByRole('button', { name: 'Open' }).click();
  await expect.poll(() => minutes('Wages').textContent()).toBe('Pay rises');
  for (const at of [2, 3]) await sections().nth(at).getByText('Confidential', { exact: true }).waitFor();
  await sections().nth(3).getByText('Now', { exact: true }).waitFor();
  await press(shortcut('liveItem'));
});

test('Tab reaches Replace with, and Replace everywhere offers its count and Undo', async () => {
  await press(shortcut('replace'));
  await page.getByRole('textbox', { name: 'Find' }).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('Jon');
  await press('Tab');
  await page.keyboard.type('Johan');
  await press('Tab', 'Tab', 'Tab', 'Enter', 'Escape');
  const toast = page.locator('[data-toasts]').filter({ hasText: '3 replaced.' });
  await toast.hover();
  await minutes('Dues').getByText('Johan paid').waitFor();
  await toast.getByRole('button', { name: 'Undo' }).click();
  await minutes('Dues').getByText('Jon paid').waitFor();
});

test('what is typed after a click on an option or on the arrow goes to the search’s fields', async () => {
  await press(shortcut('find'));
  await page.getByRole('textbox', { name: 'Find' }).and(page.locator(':focus')).waitFor();
  await button(page, 'Match case').click();
  await page.keyboard.type('Jon');
  await page.getByRole('search').getByRole('button', { name: 'Replace', expanded: false }).click();
  await page.keyboard.type('Johan');
  await button(page, 'Replace everywhere').click();
  await page.locator('[data-toasts]').getByText('3 replaced.').waitFor();
  await press('Escape');
  await minutes('Dues').getByText('Johan paid').waitFor();
  await press('ControlOrMeta+z');
  await minutes('Dues').getByText('Jon paid').waitFor();
});

test('words follow a move to another item that was chosen in the palette', async () => {
  for (const [name, item] of [
    ['Wages', 'Wages'],
    ['Dues', 'Dues'],
  ] as const) {
    await page.keyboard.type('Before');
    await command(name);
    await page.keyboard.type('Here');
    expect(await minutes(item).textContent()).toMatch(/Here$/);
  }
  // Neither "Back to Wages" nor "Skip Dues" was chosen.
  expect(await page.locator('[data-clock-region]').textContent()).toMatch(/Timer: Bonus.*Next/);
});

test('an item that is split from a finished one without a time does not come next, and is not offered', async () => {
  await press('ControlOrMeta+Enter');
  await button(page, /^End/).waitFor();
  await minutes('Discussion').getByText('Pay Jon').click();
  await command('Next item starts here');
  await page.getByLabel('Or the title of a new item').fill('Fees');
  await page.getByLabel('Started at').fill('');
  await press('Enter');
  await caretIn('Fees');
  await button(page, /^End/).waitFor();
  expect(await button(page, /^Take up/).count()).toBe(0);
});

test('the palette opens Replace', async () => {
  await command('Replace everywhere');
  await page.getByRole('textbox', { name: 'Find' }).and(page.locator(':focus')).waitFor();
  await page.getByRole('textbox', { name: 'Replace with' }).waitFor();
});
