// The second meeting of a weekly series, which meets at 10:00. The tests follow one another.

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { appendToMinutes, exportAs, minutesOf, openView, selectedItem } from './support/meeting.ts';
import { button, go } from './support/team.ts';

let app: App;
let page: Page;

const agenda = (): Locator => page.getByRole('navigation', { name: 'Agenda' });
const row = (name: string | RegExp): Locator => agenda().getByRole('link', { name });

async function moveOn(name: RegExp, minutes: number): Promise<void> {
  await page.clock.fastForward(minutes * 60_000);
  await button(page, name).click();
}

beforeAll(async () => {
  app = await startApp({ timezoneId: 'UTC' });
  await app.context.clock.install({ time: '2027-01-04T10:00:00Z' });
  page = await app.open();
  await button(page, /New meeting/)
    .first()
    .click();
  for (const line of ['10:00 Roof 10m', 'Wages 10m', 'Questions', 'Fair 5m']) {
    await page.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await page.keyboard.press('Enter');
  }
  await button(page, 'Repeat: Does not repeat').click();
  await button(page, 'Save').click();
  await button(page, /^Repeat: Weekly/).waitFor();
});
afterAll(() => app.close());

test('Plan gives an estimated start after an item without a duration', async () => {
  await page.getByRole('row', { name: /Fair/ }).getByText('about 10:20').waitFor();
  await page.getByText(/^10:00–10:25.*end estimated$/).waitFor();
});

test('a week later, the review comes first and leaves the later times and the end in sight', async () => {
  await openView(page, 'Run');
  await button(page, /^Start: Roof/).click();
  await appendToMinutes(
    page,
    'It leaks above the hall.\nd: Ask for three quotes\na: @Marco call the roofer\n',
  );
  await moveOn(/^Next: Wages/, 10);
  await appendToMinutes(page, 'Ruth asks for more.\nd: Ruth gets a rise\n');
  await button(page, 'Options for Wages').click();
  await page.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
  await moveOn(/^Next: Questions/, 10);
  await moveOn(/^Next: Fair/, 1);
  await moveOn(/^End meeting/, 5);
  await page.clock.setSystemTime('2027-01-11T10:00:00Z');
  await go(page, '#/');
  await page.reload();
  await page
    .getByRole('main')
    .getByRole('link', { name: /Untitled meeting/ })
    .first()
    .click();
  await openView(page, 'Run');
  await button(page, /^Start: Review of action items/).click();
  await row(/^about 10:10 Confidential item/).waitFor();
  await agenda()
    .getByText(/^Ends about/)
    .waitFor();
});

test('Discussed before shows the last minutes in place, and no word of a confidential item', async () => {
  await row(/Confidential item/).click();
  await selectedItem(page).getByRole('button', { name: 'Discussed before' }).click();
  const talks = page.getByRole('dialog', { name: 'Discussed before' });
  await talks.getByRole('link', { name: /^Confidential item.*4 January/ }).waitFor();
  expect(await talks.textContent()).not.toMatch(/Ruth|Wages/);
  await page.keyboard.press('Escape');
  await moveOn(/^Next: Roof/, 2);
  await selectedItem(page).getByRole('button', { name: 'Discussed before' }).click();
  await talks.getByRole('region', { name: 'Last minutes' }).getByText('It leaks above the hall.').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
});

test('the running item can be skipped from its menu or by key, and Undo returns to it', async () => {
  await page.clock.fastForward(60_000);
  await button(page, 'Options for Roof').click();
  await page.getByRole('menuitem', { name: /^Skip for now/ }).click();
  await row(/Roof.*Skipped, still open/).waitFor();
  await page.locator('[data-toasts]').getByRole('button', { name: 'Undo' }).click();
  await page.getByRole('textbox', { name: 'Minutes of Roof' }).waitFor();
  await button(page, /^Next: Confidential item/).waitFor();
  await page.keyboard.press('ControlOrMeta+Shift+Period');
  await button(page, /^Next: Questions/).waitFor();
});

test('an item with minutes cannot be skipped for now', async () => {
  await page.keyboard.type('Agreed.');
  await expect.poll(() => minutesOf(page).textContent()).toContain('Agreed.');
  await button(page, 'More controls').click();
  await page.getByRole('menuitem', { name: /^Skip Questions/ }).waitFor();
  await page.getByRole('menuitem', { name: /^Skip for now/ }).waitFor({ state: 'detached' });
  await page.keyboard.press('Escape');
});

test('skipped items are offered at the end, and are not printed as held', async () => {
  await moveOn(/^Next: Questions/, 10);
  await moveOn(/^Next: Fair/, 1);
  await button(page, 'More controls').click();
  await page.getByRole('menuitem', { name: /^Skip for now: Fair/ }).click();
  await expect.poll(() => button(page, /^Take up/).allInnerTexts()).toEqual(['Take up Roof', 'Take up Fair']);
  await moveOn(/^End meeting/, 1);
  const printed = String(await exportAs(page, 'Markdown'));
  expect(printed.match(/Not discussed/g)).toHaveLength(2);
});
