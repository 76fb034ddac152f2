// A series' tasks in its review, on Home and in the task report, for somebody who has given no name.

import { readFileSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { minutesOf, openView, saveExport, selectedTitle } from './support/meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
  await app.context.clock.install({ time: '2026-10-20T10:00+02:00' });
  page = await app.open();
  await button(/^Start now/).click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('a: @sam fix the chart by Friday\nTODO: renew the lease\n');
  await page.clock.fastForward('10:00');
  await button(/^End meeting/).click();
  await openView(page, 'Plan');
  await button('Repeat: Does not repeat').click();
  await button('Save').click();
  await button(/^Repeat: (?!Does not)/).waitFor();
  await link('Home').click();
  await region('Upcoming').waitFor();
  await page.goto('about:blank');
  await app.context.clock.setSystemTime('2026-10-27T09:00+01:00');
  await page.goto(app.url);
});
afterAll(() => app?.close());

const button = (name: string | RegExp, within: Page | Locator = page) =>
  within.getByRole('button', { name, exact: true });
const link = (name: string | RegExp) => page.getByRole('link', { name, exact: true });
const region = (name: string) => page.getByRole('region', { name, exact: true });
const row = (list: string, text: string) =>
  region(list)
    .getByRole('listitem')
    .filter({ has: tick(text) });
const tick = (text: string) => page.getByRole('checkbox', { name: `Done: ${text}` });
const undo = (text: string) =>
  button('Undo', region('Messages').locator('div').filter({ hasText: text }).last()).click();

test('Home asks who I am, since nobody has my name', async () => {
  await region('Which action items are yours?').getByRole('combobox', { name: 'You' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);
});

test('the review takes ticks and live notes, and a rewording corrects the minutes where the task arose', async () => {
  await region('Upcoming')
    .getByRole('link', { name: /^Meeting/ })
    .first()
    .click();
  await openView(page, 'Plan');
  await page.getByText('2 open action items').waitFor();
  await openView(page, 'Run');
  await page.getByRole('link', { name: /Review of action items/ }).click();
  await button(/^Overdue, due Fri 23 Oct/, row('Open action items', 'fix the chart')).waitFor();
  await tick('renew the lease').press('Space');
  await button('0 progress notes: renew the lease').click();
  await row('Open action items', 'renew the lease').getByRole('listitem').getByText(/Done$/).waitFor();
  // The pointer keeps the offer to undo from running out.
  await region('Messages').getByText('Done: renew the lease').hover();
  expect(await axeViolations(page)).toEqual([]);
  await undo('Done: renew the lease');
  await expect.poll(() => tick('renew the lease').isChecked()).toBe(false);
  await button('Action item: fix the chart').click();
  await page.getByRole('textbox', { name: 'Action item', exact: true }).fill('fix the sales chart');
  await page.getByText('This corrects the minutes in which it was agreed').waitFor();
  await page.keyboard.press('Enter');
  await tick('fix the sales chart').press('Space');
  await region('Messages').getByText('Done: fix the sales chart').waitFor();
  const note = (text: string) => page.getByRole('textbox', { name: `Note on ${text}` });
  await note('fix the sales chart').click();
  await page.keyboard.type('The axis was');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.type('Oops');
  await note('renew the lease').getByText('Oops').waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => note('renew the lease').textContent()).toBe('');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type(' wrong');
  expect(await axeViolations(page)).toEqual([]);
  const notes = async () => JSON.parse(String(await saveExport(page, 'json'))).review.tasks[0].notes;
  await expect.poll(notes).toMatchObject([{ text: 'The axis was wrong' }]);

  await openView(page, 'Actions');
  await expect
    .poll(() => row('From earlier meetings', 'fix the sales chart').getByRole('checkbox').isChecked())
    .toBe(true);
  await link('20 Oct A1').click();
  await button('Done Tue 27 Oct').click();
  await page.getByRole('dialog').getByText('The axis was wrong').waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
});

test('a tick on the line of an earlier meeting leaves its minutes as they were', async () => {
  const line = page.getByRole('group', { name: /^Action item/ }).filter({ hasText: 'renew the lease' });
  await line.getByRole('checkbox').click();
  await region('Messages').getByText('Done: renew the lease').waitFor();
  await button('Done Tue 27 Oct', line).waitFor();
  const run = page.url();
  const minutes = String(await saveExport(page, 'readable'));
  expect(minutes).toMatch(/\[ \].*fix the sales chart.*\[ \].*renew the lease/s);
  expect(minutes).not.toContain('axis');
  await page.goto(run);
  await line.getByRole('checkbox', { checked: true }).click();
  await region('Messages').getByText('Open: renew the lease').waitFor();
  await line.getByText('renew the lease').click();
  await page.keyboard.press('ControlOrMeta+Shift+a');
  await region('Messages').getByText('was followed up later').waitFor();
  await page.keyboard.press('ControlOrMeta+z');
  await line.waitFor();
});

test('tasks added outside a meeting are mine on Home, and go into a calendar file', async () => {
  await link('Home').click();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('menuitem', { name: 'Add an action item' }).waitFor();
  expect(await region('My action items').count()).toBe(0);
  await page.getByRole('menuitem', { name: 'Add an action item' }).click();
  await page.getByRole('textbox', { name: 'Action item', exact: true }).fill('call the bank');
  await page.keyboard.press('Enter');
  await button('Add an action item', region('My action items')).click();
  await page.getByRole('textbox', { name: 'Action item', exact: true }).fill('order chairs by Friday');
  await button(/Add to/).click();
  await page.getByRole('option').last().click();
  await button('Add').click();
  await button(/^Due Fri 30 Oct/, row('My action items', 'order chairs')).waitFor();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await axeViolations(page)).toEqual([]);

  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button('Save as a calendar file').click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8').match(/^SUMMARY:[^\r]*/gm)).toEqual([
    'SUMMARY:order chairs',
  ]);
  await region('Messages').getByText('1 action item without a due date is left out.').waitFor();
});

test('the report names a task list without a link, and deletes its task with a way back', async () => {
  await region('My action items').getByRole('link', { name: 'All action items' }).click();
  const rowOf = (text: string) => page.getByRole('row').filter({ hasText: text });
  await rowOf('renew the lease').getByText('20 Oct A2').waitFor();
  await rowOf('call the bank').getByText('My action items').waitFor();
  expect(await rowOf('call the bank').getByRole('link').count()).toBe(0);
  await button(/^A1 ?call the bank/).click();
  await button('Delete action item').click();
  await rowOf('call the bank').waitFor({ state: 'detached' });
  await undo('Action item deleted');
  await rowOf('call the bank').waitFor();
});

test('the series’ page adds a task for somebody who was only named last week', async () => {
  await page
    .getByRole('navigation')
    .getByRole('link', { name: /^(M )?Meeting$/ })
    .click();
  await page.getByRole('textbox', { name: 'Add an action item' }).fill('@sam paint the hall by Friday');
  await page.keyboard.press('Enter');
  await button(/^Sam\b/, row('Other open action items', 'paint the hall')).waitFor();
  await button('0 progress notes: paint the hall').click();
  await page.getByRole('textbox', { name: 'Add a note' }).fill('Paint is ordered');
  await page.keyboard.press('Enter');
  await row('Other open action items', 'paint the hall').getByText('Paint is ordered').waitFor();
});

test('my own action item is handed over in one go, and a search hit shows it whatever the filter was', async () => {
  const series = page.url();
  await page.goto(`${app.url}#/actions`);
  await page.getByRole('radio', { name: 'Mine' }).click();
  const chairs = page.getByRole('row').filter({ hasText: 'order chairs' });
  await chairs.getByRole('button', { name: /ssigned to/ }).click();
  const picker = page.getByRole('dialog');
  await picker.getByRole('checkbox', { name: /^Assignee/, checked: true }).press('Space');
  await picker.getByRole('checkbox', { name: 'Assignee: Sam' }).press('Space');
  await picker.getByRole('checkbox', { name: 'Assignee: Sam', checked: true }).waitFor({ state: 'attached' });
  await page.keyboard.press('Escape');
  await chairs.waitFor({ state: 'detached' });

  await page.goto(`${app.url}#/search/q=S1+sam`);
  await page.getByRole('link', { name: /^Action item.*S1 order chairs.*Sam/ }).waitFor();
  await page.getByRole('link', { name: /^Action item.*S1 order chairs.*Sam/ }).click();
  await chairs.getByText('Sam', { exact: true }).waitFor();
  await page.goto(series);
});

test('Next shows a long review from its start, to the note taker too', async () => {
  for (let count = 0; count < 12; count += 1) {
    await page.getByRole('textbox', { name: 'Add an action item' }).fill(`@me count shelf ${count}`);
    await page.keyboard.press('Enter');
    await row('My action items', `count shelf ${count}`).first().waitFor();
  }
  await link('Home').click();
  await row('My action items', 'count shelf').first().waitFor();
  await region('Upcoming')
    .getByRole('link', { name: /^Meeting/ })
    .first()
    .click();
  await openView(page, 'Run');
  await page.setViewportSize({ width: 1280, height: 600 });
  // The review is to follow an item whose minutes are long.
  await button('Options for Review of action items').click();
  await page.getByRole('menuitem', { name: 'Move down' }).click();
  await button(/^Start: Discussion/).click();
  await page.getByRole('button', { name: /^Next/ }).waitFor();
  await page.getByText('Saved on this device').waitFor();
  // The review then arrives after the minutes have the caret.
  await page.reload();
  await minutesOf(page).click();
  await page.keyboard.type('Fine\n'.repeat(25));
  await page.clock.fastForward('01:00');
  await button(/^Next/).click();
  await row('Open action items', 'count shelf 11').waitFor();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  const [view, title] = [await page.getByRole('main').boundingBox(), await selectedTitle(page).boundingBox()];
  expect(Number(title?.y) - Number(view?.y)).toSatisfy((top: number) => top > 0 && top < 100);
});

test('picking oneself gives a name to somebody who has none', async () => {
  const other = await startApp();
  onTestFinished(() => other.close());
  page = await other.open();
  await button(/^Start now/).click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('a: @ana ring the bank\n');
  await openView(page, 'Plan');
  await button('Repeat: Does not repeat').click();
  await button('Save').click();
  await button(/^Repeat: (?!Does not)/).waitFor();
  await link('Home').click();
  await region('Which action items are yours?').getByRole('combobox').fill('An');
  await page.getByRole('option', { name: 'Ana' }).click();
  await row('My action items', 'ring the bank').waitFor();
  await page.evaluate(() => location.assign('#/settings'));
  expect(await page.getByRole('textbox', { name: 'Name', exact: true }).inputValue()).toBe('Ana');
});

test('"@me" is its writer before the line is ended, also where a listed name begins alike', async () => {
  const fresh = await startApp();
  onTestFinished(() => fresh.close());
  const own = await fresh.open();
  await button(/^Start now/, own).click();
  await minutesOf(own).and(own.locator(':focus')).waitFor();
  await own.keyboard.type('a: @Melissa call the bank\na: @me check Dwolla');
  await minutesOf(own).getByText('Me', { exact: true }).waitFor();
  expect(await minutesOf(own).textContent()).toMatch(/^[^@]*Melissa[^@]*check Dwolla[^@]*$/);
});

test('"@me" in a meeting that has ended gets the name that is given afterwards', async () => {
  const fresh = await startApp();
  onTestFinished(() => fresh.close());
  await fresh.context.clock.install();
  const own = await fresh.open();
  await button(/^Start now/, own).click();
  await minutesOf(own).and(own.locator(':focus')).waitFor();
  await own.keyboard.type('a: @me call the roofer\n');
  await own.clock.fastForward('01:00');
  await button(/^End meeting/, own).click();
  await own.getByText('Saved on this device').waitFor();
  const meeting = own.url();
  await own.goto(`${fresh.url}#/settings`);
  await own.getByRole('textbox', { name: 'Name', exact: true }).pressSequentially('Fay');
  await own.clock.runFor(5_000);
  await own.keyboard.type(' Moss');
  await own.goto(meeting);
  await minutesOf(own).getByText('Fay Moss').waitFor();
});
