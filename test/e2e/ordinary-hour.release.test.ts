// One meeting from 10:00 to 11:00, chaired in half a screen, with an attendee on a phone. The tests follow one another.

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { appendToMinutes, exportAs, inviteLink, minutesOf } from './support/meeting.ts';
import { button, join, toggleOffline } from './support/team.ts';

let apps: App[] = [];
let chair: Page;
let phone: Page;

const bar = (page: Page): Locator => page.getByRole('region', { name: 'Clock', exact: true });
const agenda = (): Locator => chair.getByRole('navigation', { name: 'Agenda' });
const view = (page: Page, name: string): Promise<unknown> =>
  page.goto(page.url().replace(/(#\/m\/[^/]+).*/, `$1/${name}`));
const pass = (minutes: number): Promise<unknown> =>
  Promise.all([chair, phone].map((page) => page.clock.fastForward(minutes * 60_000)));

async function show(title: string): Promise<void> {
  await button(chair, 'Agenda').click();
  await agenda().getByRole('link', { name: title }).click();
  await agenda().waitFor({ state: 'detached' });
}

async function choose(title: string, entry: string): Promise<void> {
  await show(title);
  await button(chair, 'Agenda').click();
  await button(chair, `Options for ${title}`).click();
  await chair.getByRole('menuitem', { name: entry }).click();
  await chair.getByRole('menu').waitFor({ state: 'detached' });
  // A click outside the drawer closes it.
  await chair.mouse.click(600, 500);
  await agenda().waitFor({ state: 'detached' });
}

beforeAll(async () => {
  const first = await startApp({ timezoneId: 'UTC', viewport: { width: 700, height: 800 } });
  const served = { url: first.url, close: async () => {} };
  const second = await startApp({ timezoneId: 'UTC', viewport: { width: 390, height: 600 }, served });
  apps = [second, first];
  for (const app of apps) await app.context.clock.install({ time: '2027-01-04T09:55:00Z' });
  chair = await first.open();
  await button(chair, /New meeting/)
    .first()
    .click();
  for (const line of ['10:00 News 5m', 'Budget 15m', 'Roof 5m', 'Dues 30m', 'Fair 5m']) {
    await chair.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await chair.keyboard.press('Enter');
  }
  phone = await second.open(new URL(await inviteLink(chair)).hash);
  await join(phone, 'Zeno');
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

test('before the meeting, Open notes and minutes puts the caret in the preparation notes', async () => {
  await view(phone, 'plan');
  await button(phone, 'Options for Roof').click();
  await phone.getByRole('menuitem', { name: 'Open notes and minutes' }).click();
  const notes = phone.getByRole('textbox', { name: 'Preparation for Roof' });
  await notes.and(phone.locator(':focus')).waitFor();
  await phone.keyboard.type('It leaks.');
  await expect.poll(() => notes.textContent()).toContain('It leaks.');
});

test('a forgotten Start begins with the item that is being written', async () => {
  await view(chair, 'run');
  await appendToMinutes(chair, `${'Noted.\n'.repeat(25)}That is all.`);
  await show('Budget');
  await button(chair, 'Start: News').waitFor();
  await appendToMinutes(chair, 'Costs are');
  await pass(10);
  await button(chair, 'Start with Budget').click();
  await chair.keyboard.type(' down.');
  await button(chair, 'Next: Roof').waitFor();
  await expect.poll(() => minutesOf(chair).textContent()).toContain('Costs are down.');
});

test('a later item that is lengthened shows as overrun in Plan and in the bar', async () => {
  await view(chair, 'plan');
  await button(chair, '30 minutes').click();
  await chair.getByRole('textbox', { name: 'Duration of Dues' }).fill('45');
  await chair.keyboard.press('Enter');
  await chair.getByText('30 +15').waitFor();
  await view(chair, 'run');
  // The installed clock runs on while the test does.
  await bar(chair)
    .getByText(/^Ends 11:1\d, planned 11:00$/)
    .waitFor();
});

test('an item that a break cut short can be resumed beside Next', async () => {
  await pass(3);
  await button(chair, 'Agenda').click();
  await chair.getByRole('textbox', { name: 'New agenda item' }).fill('Break 5m');
  await chair.keyboard.press('Enter');
  await button(chair, 'Agenda').click();
  await choose('Break', 'Move on to this item');
  await button(chair, 'Next: Roof').waitFor();
  await pass(5);
  await button(chair, 'Resume Budget').click();
  await bar(phone).getByText('Budget', { exact: true }).waitFor();
});

test('a reader who scrolled up stays, and follows again from the running item', async () => {
  await choose('Roof', 'Skip for now');
  await view(phone, 'run');
  await phone.getByText('That is all.').waitFor();
  const page = phone.getByRole('main');
  await page.evaluate((main) => main.scrollTo(0, 0));
  await pass(12);
  await button(chair, 'Next: Dues').click();
  await button(phone, 'Follow the meeting').waitFor();
  expect(await page.evaluate((main) => main.scrollTop)).toBe(0);
  await page.getByRole('heading', { name: 'Dues' }).evaluate((heading) => heading.scrollIntoView());
  await pass(1);
  await button(chair, 'Next: Fair').click();
  await phone.locator('[data-current-minutes]').getByRole('textbox', { name: 'Minutes of Fair' }).waitFor();
});

test('a skipped item stands beside End, and one that was discussed without the timer does not', async () => {
  await button(chair, 'End meeting').waitFor();
  expect(await button(chair, /^Take up/).allInnerTexts()).toEqual(['Take up Roof']);
  await button(chair, 'Take up Roof').click();
  await bar(phone).getByText('Roof', { exact: true }).waitFor();
});

test('next morning, an attendee who is offline sees when the action items were last synced', async () => {
  await toggleOffline(phone);
  await pass(22 * 60);
  await view(phone, 'actions');
  await phone.reload();
  await phone
    .getByRole('main')
    .getByText(/^Last synced Mon 4 Jan (09|10):\d\d/)
    .waitFor();
});

test('next morning, End stands beside Next, and the minutes keep the planned end', async () => {
  await button(chair, 'Agenda').click();
  await chair.getByRole('textbox', { name: 'New agenda item' }).fill('Keys 5m');
  await chair.keyboard.press('Enter');
  await button(chair, 'Next: Keys').waitFor();
  expect(await agenda().textContent()).not.toContain('Skipped');
  await button(chair, 'End meeting').click();
  await chair.getByRole('dialog').getByRole('button', { name: 'End meeting' }).click();
  await bar(chair).getByRole('link', { name: 'Send minutes' }).waitFor();
  expect(String(await exportAs(chair, 'Markdown'))).toContain('planned 10:00–11:00');
});
