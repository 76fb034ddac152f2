// Meetings made of others through the app's own window: of a template, of one that is held again, as the next of a series,
// out of a pasted agenda. With what axe finds in each dialog on the way.
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { minutesOf, openDetails } from './support/meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
});

afterAll(async () => {
  await app?.close();
});

beforeEach(async () => {
  page = await app.open();
});

afterEach(async () => {
  await page.close();
  expect(app.problems).toEqual([]);
});

const dialog = (name: string) => page.getByRole('dialog', { name });
const titles = () => page.locator('[data-item] [data-cell="title"]').allTextContents();
const heading = (level: number, name: string) => page.getByRole('heading', { level, name });

async function newFrom(template: string): Promise<void> {
  await page.getByRole('button', { name: 'New from template' }).click();
  await page.getByRole('menuitem', { name: template }).click();
}

/** Axe looks at what is on screen once nothing moves any more. */
async function axeFinds(): Promise<string[]> {
  await page.evaluate(() => Promise.all(document.getAnimations().map((animation) => animation.finished)));
  return runAxe(page);
}

test('an empty library leads to the templates, one press and a date make a meeting', async () => {
  await page.getByRole('button', { name: 'Start from a template' }).click();
  await heading(1, 'Templates').waitFor();
  expect(await axeFinds()).toEqual([]);
  await page.getByRole('button', { name: 'Use template: Multi-day virtual meeting' }).click();
  await dialog('New from template').getByLabel('First day').fill('2027-05-13');
  await dialog('New from template').getByText('Thu 13 May · Fri 14 May · Mon 17 May').waitFor();
  expect(await axeFinds()).toEqual([]);
  await dialog('New from template').getByLabel('Title').fill('Spring days');
  await page.keyboard.press('Enter');
  await heading(1, 'Spring days').waitFor();
  await expect.poll(() => page.getByRole('radio', { name: /^Day \d/ }).count()).toBe(3);
  expect((await titles())[0]).toContain('Welcome and goals');
});

test('a meeting becomes a template, which is edited like a plan, listed apart and never run', async () => {
  await page.getByRole('button', { name: 'Options for Spring days' }).click();
  await page.getByRole('menuitem', { name: 'Save as template' }).click();
  await page
    .locator('[data-toasts]')
    .getByText('Saved as a template: Spring days', { exact: true })
    .waitFor();
  await page.getByRole('link', { name: /^Templates/ }).click();
  await page.getByRole('link', { name: 'Spring days' }).click();
  await page.getByText(/^Meetings created from this template/).waitFor();
  expect(await axeFinds()).toEqual([]);
  expect(await page.getByRole('link', { name: 'Run' }).count()).toBe(0);
  await page.goto(page.url().replace('/plan', '/run'));
  await page.waitForURL(/\/plan$/);
  await heading(1, 'Spring days').getByRole('button').click();
  await page.getByRole('textbox', { name: 'Meeting title' }).fill('House days');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Use template' }).click();
  await dialog('New from template').getByRole('button', { name: 'Create meeting' }).click();
  await page.getByRole('link', { name: 'Run' }).waitFor();
  await page.getByRole('link', { name: 'Home' }).click();
  await newFrom('House days');
  await dialog('New from template').getByLabel('Title').and(page.locator(':focus')).waitFor();
});

test('a copy has its plan on days that stay working days', async () => {
  await page.getByRole('button', { name: 'Options for Spring days' }).click();
  await page.getByRole('menuitem', { name: 'Duplicate…' }).click();
  await dialog('Duplicate').getByLabel('First day').fill('2027-06-02');
  await dialog('Duplicate').getByText('Wed 2 Jun · Thu 3 Jun · Fri 4 Jun').waitFor();
  expect(await axeFinds()).toEqual([]);
  await dialog('Duplicate').getByLabel('Title').fill('Summer days');
  await page.keyboard.press('Enter');
  await heading(1, 'Summer days').waitFor();
  await page.getByText('2–4 Jun 2027').first().waitFor();
});

test('a meeting announces the next, plans it, and the two lead to each other', async () => {
  await page.getByRole('link', { name: 'Summer days' }).click();
  const inAgenda = page.getByRole('link', { name: 'Run', exact: true });
  await inAgenda.click();
  const minutes = minutesOf(page);
  await minutes.click();
  await page.keyboard.type('a: Order the lunch\nt: The new house');
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  await openDetails(page);
  await page.getByRole('button', { name: 'Announce…' }).click();
  await dialog('Announce a meeting').getByLabel('Dates').fill('4–5 October 2027');
  await dialog('Announce a meeting').getByText('Monday 4 October to Tuesday 5 October').waitFor();
  expect(await axeFinds()).toEqual([]);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Plan meeting: 4–5 October 2027' }).click();
  const plan = dialog('Plan the next meeting');
  await expect.poll(() => plan.getByLabel('First day').inputValue()).toBe('2027-10-04');
  await plan.getByRole('radio', { name: 'Structure only' }).click();
  await plan.getByLabel('Series').fill('House days');
  expect(await axeFinds()).toEqual([]);
  await plan.getByRole('button', { name: 'Create meeting' }).click();
  await page.getByRole('button', { name: /^Dates: Mon 4/ }).waitFor();
  expect((await titles()).map((title) => title.trim())).toEqual(['Review of action items', 'Break', 'Close']);
  const inbox = page.getByRole('region', { name: 'Topic inbox' });
  await inbox.getByText('Parked on Wed 2 Jun').waitFor();
  expect(await axeFinds()).toEqual([]);
  await inbox.getByRole('button', { name: 'Add to agenda: The new house' }).click();
  await inbox.waitFor({ state: 'detached' });
  expect((await titles()).map((title) => title.trim())).toContain('The new house');
  await openDetails(page);
  await page.getByRole('link', { name: '2–4 Jun 2027' }).click();
  await page.getByRole('button', { name: /^Dates: Wed 2/ }).waitFor();
  await openDetails(page);
  await page.getByRole('link', { name: 'Planned: Summer days' }).waitFor();

  // What waits in the next meeting is not offered to another.
  await page.getByRole('link', { name: 'House days', exact: true }).click();
  await page.getByRole('region', { name: 'Standing items' }).waitFor();
  expect(await inbox.count()).toBe(0);
});

test('Back leads to a deleted meeting that is read-only until it is restored', async () => {
  await page.getByRole('link', { name: 'Spring days' }).click();
  await page.getByRole('button', { name: 'Meeting options' }).click();
  await page.getByRole('menuitem', { name: 'Delete', exact: true }).click();
  await page.getByText('Deleted Spring days').first().waitFor();
  await page.goBack();
  const notice = page.getByText('This meeting was deleted.');
  await notice.waitFor();
  expect(await page.getByText('Saved on this device').count()).toBe(0);
  expect(await page.locator('main').getByRole('textbox').count()).toBe(0);
  await page.getByRole('button', { name: 'Restore', exact: true }).click();
  await notice.waitFor({ state: 'detached' });
  await page.getByText('Saved on this device').waitFor();
  await page.goForward();
});

test('a deleted meeting is kept for a while, and restored from its list', async () => {
  await page.getByRole('button', { name: 'Options for Spring days' }).click();
  await page.getByRole('menuitem', { name: 'Delete' }).click();
  await page.getByText('Deleted Spring days').first().waitFor();
  await page.getByRole('link', { name: 'Deleted meetings' }).click();
  await page.getByText(/^Deleted \w{3} \d+ \w{3}, kept until /).waitFor();
  expect(await axeFinds()).toEqual([]);
  await page.getByRole('button', { name: 'Restore Spring days' }).click();
  await page.getByText('No deleted meetings').waitFor();
  await page.getByRole('link', { name: 'Home' }).click();
  await page.getByRole('link', { name: 'Spring days' }).waitFor();
});

test('a task that is ticked in the next meeting’s review is one task, and is done where it was written', async () => {
  await page.getByRole('link', { name: 'Summer days' }).last().click();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await page.getByRole('checkbox', { name: /Order the lunch/ }).click();

  const goTo = (hash: string) => page.evaluate((place) => location.assign(place), hash);
  const rows = page.getByRole('row').filter({ hasText: 'Order the lunch' });
  await goTo('#/actions');
  await page.getByRole('radio', { name: /^All/ }).click();
  await rows.getByRole('button', { name: 'Status: Order the lunch: Done' }).waitFor();
  await expect.poll(() => rows.count()).toBe(1);

  await goTo('#/meetings');
  await page.getByRole('link', { name: 'Summer days' }).first().click();
  await page.getByRole('link', { name: /^Actions/ }).click();
  await expect.poll(() => rows.getByRole('checkbox', { name: /^Done/ }).isChecked()).toBe(true);
  expect(await axeFinds()).toEqual([]);
});

test('cells of a spreadsheet pasted on the page become the agenda of the day', async () => {
  await page.getByRole('link', { name: 'Summer days' }).first().click();
  await page.getByRole('table').first().waitFor();
  await page.evaluate(() => {
    const data = new DataTransfer();
    data.setData(
      'text/plain',
      'Time\tMinutes\tTopic\tPresenter\n16:00\t20\tMaps\tNova Lind\n16:20\tsoon\tNets\t',
    );
    document.body.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
    );
  });
  const paste = dialog('Paste an agenda');
  await paste.getByRole('row', { name: '16:00 20 Maps Nova Lind' }).waitFor();
  await paste.getByText('This duration wasn’t recognised.').waitFor();
  expect(await axeFinds()).toEqual([]);
  await paste.getByRole('button', { name: 'Add 2 items' }).click();
  await expect
    .poll(async () => (await titles()).slice(-3).map((title) => title.trim()))
    .toEqual(['Maps', 'Nets', 'Close']);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(async () => (await titles()).join()).not.toContain('Maps');
});

test('the series page keeps topics and dates, and tasks outlive their meeting', async () => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const inbox = page.getByRole('region', { name: 'Topic inbox' });
  await page.getByRole('link', { name: 'Summer days' }).first().click();
  await page.getByRole('link', { name: 'Run', exact: true }).click();
  await minutesOf(page).locator('p').last().click();
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('\n\na: Book the boat');
  await button('Meeting options').click();
  await page.getByRole('menuitem', { name: 'Delete', exact: true }).click();
  // The lunch is done, but the next meeting's review lists it.
  await page
    .getByRole('alertdialog')
    .getByText(/^It has 2 action items that are open/)
    .waitFor();
  await button('Move action items and delete').click();
  await page.getByText('Deleted Summer days').first().waitFor();

  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('textbox').fill('House days');
  await page.getByRole('menuitem', { name: 'House days Series' }).click();
  await button('Action item: Book the boat').waitFor();
  const next = page.getByRole('region', { name: 'Next meeting' });
  await next.getByRole('textbox').fill('Salaries 10m');
  await next.getByText('Confidential').click();
  await next.getByRole('textbox').press('Enter');
  await button('Dismiss Salaries').click();
  await page.getByText('Dismissed Salaries').first().waitFor();
  await page.getByRole('button', { name: 'Undo' }).last().click();
  await inbox
    .getByRole('listitem')
    .filter({ hasText: /Salaries.*10 min Confidential/ })
    .waitFor();

  await button('Repeat: Does not repeat').click();
  await dialog('Repeat').getByLabel('Starting on').fill('2027-10-11');
  await button('Save').click();
  await button('More dates').click();
  await button(/^Skip Mon 11 Oct/).click();
  await button(/^Restore Mon 11 Oct/).waitFor();
  expect(await axeFinds()).toEqual([]);
  await button('Add to next meeting: Salaries').click();
  await inbox.waitFor({ state: 'detached' });
  await next.getByRole('link').first().click();
  await page.getByRole('radio', { name: /^Day 2/ }).click();
  await page.getByRole('row').filter({ hasText: 'Salaries' }).getByText('Confidential').waitFor();
});

test('a double click on New meeting makes one meeting, whose Files the command palette opens', async () => {
  const fresh = await startApp();
  onTestFinished(() => fresh.close());
  const own = await fresh.open();
  await own.getByRole('button', { name: /^New meeting/ }).dblclick();
  await own.getByRole('textbox', { name: 'Meeting title' }).fill('Budget');
  await own.keyboard.press('ControlOrMeta+k');
  await own.getByRole('dialog').getByRole('textbox').fill('Files');
  await own.getByRole('menuitem', { name: 'Files', exact: true }).click();
  await own.getByRole('dialog', { name: 'Files' }).waitFor();
  await own.goto(`${fresh.url}#/meetings`);
  await own.getByRole('main').getByText('Budget').first().waitFor();
  expect(await own.getByRole('main').getByText('Untitled meeting').count()).toBe(0);
});
