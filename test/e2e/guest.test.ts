// A guest joins by link for one item. Then the host takes every way into a confidential item, and removes him.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { toggleOffline } from './support/apart.ts';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { appendToMinutes, inviteLink, minutesOf, openView } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';
import { button, go, join } from './support/team.ts';

const [WELCOME, NEWS, FEES] = [
  'Welcome and code of conduct',
  'News from the branches',
  'Should we end late fees?',
];

let apps: App[] = [];
let host: Page;
let guest: Page;
let link: string;

beforeAll(async () => {
  const first = await startApp();
  apps = [await startApp({ served: { url: first.url, close: async () => {} } }), first];
  for (const app of apps) await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  host = await first.open();
  await host.getByRole('heading', { level: 1 }).waitFor();
  await openSample(host);
  link = new URL(await inviteLink(host)).hash;
  await openView(host, 'Run');
  await button(host, /^Start: Welcome/).click();
  guest = await (apps[0] as App).open(link);
  await join(guest, 'Zeno');
  await button(guest, 'Confirm').click();
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

const heading = (page: Page, name: string): Locator => page.getByRole('heading', { level: 1, name });
const question = (): Locator =>
  host.getByRole('alertdialog', { name: 'A guest can read this confidential item' });
const notice = (): Locator => host.getByRole('status').filter({ hasText: 'Zeno is a guest and can read' });
const cover = (): Locator => guest.getByText('This item is confidential');
/** Long enough for a press not to be half of a double click. */
const pass = (): Promise<unknown> => Promise.all([host, guest].map((page) => page.clock.runFor(1_000)));

async function choose(item: string, command?: string): Promise<void> {
  await host.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: item }).click();
  if (!command) return;
  await button(host, `Options for ${item}`).click();
  await host.getByRole('menuitem', { name: command }).click();
}

async function cancel(): Promise<void> {
  await question().getByRole('button', { name: 'Cancel' }).click();
  await question().waitFor({ state: 'detached' });
}

test('the row of somebody who joined unlisted makes him a guest for the item, also after he was ticked', async () => {
  await button(host, /^Take attendance/).click();
  const row = host
    .getByRole('region', { name: 'Attendance' })
    .getByRole('listitem')
    .filter({ hasText: 'Zeno' });
  await row.getByText('Zeno').click();
  expect(await button(host, /^Guest for this item: /).count()).toBe(1);
  await button(host, 'Guest for this item: Zeno').click();
  await row.getByText('guest', { exact: true }).waitFor();
  expect(await row.getByRole('checkbox').and(host.locator(':focus:checked')).count()).toBe(1);
  await button(host, 'Done').click();
});

test('Next, its shortcut, the agenda’s menu and the small timer each ask first, also while the guest is offline', async () => {
  await choose(NEWS, 'Mark this item as confidential');
  await notice().waitFor();
  await toggleOffline(guest);
  await pass();
  await button(host, /^Next: /).click();
  await question().getByText(`Zeno is a guest and can read “${NEWS}”`).waitFor();
  await cancel();
  await host.keyboard.press(shortcut('next'));
  await cancel();
  await choose(NEWS, 'Move on to this item');
  await cancel();
  await toggleOffline(guest);
  const mini = await (apps[1] as App).open(new URL(host.url()).hash.replace(/run\/.*/, 'mini'));
  await button(mini, 'Next: Confidential item').click();
  await button(host, 'Start anyway').click();
  await button(mini, `Next: ${FEES}`).waitFor();
  await mini.close();
  expect(await notice().count()).toBe(0);
});

test('the guest’s page stays, also when he follows the host, and goes on with the next public item', async () => {
  await guest.getByText('You’re a guest, so your page stays here.').waitFor();
  await appendToMinutes(host, ' Quince');
  const people = guest.getByRole('region', { name: 'Here now' });
  await people.getByRole('button', { name: /^Follow / }).click();
  await people.getByRole('button', { name: /^Stop following / }).waitFor();
  expect(await heading(guest, WELCOME).count()).toBe(1);
  await people.getByRole('button', { name: /^Stop following / }).click();
  await pass();
  await button(host, /^Next: /).click();
  await heading(guest, FEES).waitFor();
});

test('marking the running item covers it on the guest’s page, in either layout, and tells the host', async () => {
  await choose(FEES, 'Mark this item as confidential');
  await notice().waitFor();
  await cover().waitFor();
  expect(await minutesOf(guest).count()).toBe(0);
  await guest.getByText('All notes').click();
  await expect.poll(() => cover().count()).toBe(2);
  await button(guest, 'Open anyway').first().click();
  await minutesOf(guest).getByText('Quince').waitFor();
});

test('Back asks too and leads to Share; once the guest is removed, nothing is asked', async () => {
  await pass();
  await host.keyboard.press(shortcut('back'));
  await question().getByRole('button', { name: 'Open Share' }).click();
  await button(host, 'Remove Zeno').click();
  await button(host, 'Remove').click();
  await host.getByText('Zeno was removed.').first().waitFor();
  await host.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await notice().waitFor({ state: 'detached' });
  await guest.getByText('You no longer have access to this meeting.').first().waitFor();
  expect(await cover().count(), 'the item that he did not open stays covered').toBe(1);
  await host.keyboard.press(shortcut('back'));
  await heading(host, NEWS).waitFor();
});

test('the link from before the removal opens the meeting without a warning', async () => {
  await go(host, link);
  await host.getByText('This older link only opens it.').waitFor();
  await host.getByRole('textbox', { name: 'Your name' }).fill('Ana');
  await button(host, 'Open meeting').click();
  await heading(host, NEWS).waitFor();
  expect(new URL(await inviteLink(host)).hash).not.toBe(link);
});
