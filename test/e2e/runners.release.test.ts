// A host and an attendee who clicks around, in one meeting from before its start until after its end.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { toggleOffline } from './support/apart.ts';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { inviteLink, minutesOf, openView, selectedTitle } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';
import { button, join } from './support/team.ts';

let apps: App[] = [];
let host: Page;
let guest: Page;

beforeAll(async () => {
  const first = await startApp();
  apps = [await startApp({ served: { url: first.url, close: async () => {} } }), first];
  for (const app of apps) await app.context.clock.install({ time: '2026-03-10T16:00:00Z' });
  host = await first.open();
  await host.getByRole('heading', { level: 1 }).waitFor();
  await openSample(host);
  guest = await (apps[0] as App).open(new URL(await inviteLink(host)).hash);
  await join(guest, 'Zeno');
  await openView(host, 'Run');
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

const messages = (page: Page): Locator => page.getByRole('region', { name: 'Messages' });
const welcome = (page: Page): Locator => selectedTitle(page, /^Welcome/);
const pass = (ms: number): Promise<unknown> =>
  Promise.all([host, guest].map((page) => page.clock.runFor(ms)));

async function more(page: Page, name: string): Promise<void> {
  await button(page, 'More controls').click();
  await page.getByRole('menuitem', { name }).click();
}

async function undoMessage(text: string): Promise<void> {
  await messages(host).filter({ hasText: text }).getByRole('button', { name: 'Undo' }).click();
}

test('an attendee’s early start asks first, and the host sees who runs the meeting without a message', async () => {
  await openView(guest, 'Plan');
  await button(guest, 'Start day 1').click();
  await guest.getByRole('alertdialog', { name: 'Start the meeting for everyone?' }).waitFor();
  await button(guest, 'Start meeting').click();
  await host.getByText(/^Run by Zeno/).waitFor();
  expect(await messages(host).getByText('Zeno: Started').count()).toBe(0);
  await messages(guest).getByRole('button', { name: 'Undo' }).click();
  await button(guest, /^Start: Welcome/).waitFor();
});

test('once the host has started, an attendee has no control of the timer', async () => {
  await button(host, /^Start: Welcome/).click();
  await guest.getByText(/^Run by /).waitFor();
  await pass(1_000);
  await guest.getByRole('navigation', { name: 'Agenda' }).getByRole('link').nth(3).click();
  await welcome(guest).waitFor({ state: 'detached' });
  for (const key of ['next', 'pause', 'addFive', 'skip'] as const) await guest.keyboard.press(shortcut(key));
  await messages(guest).getByText('Somebody else runs this meeting.').waitFor();
  expect(await button(guest, /^(Next: |Pause|\+5|More controls|Move on to)/).count()).toBe(0);
  await guest.keyboard.press('ControlOrMeta+k');
  await guest.keyboard.type('timer');
  await guest.getByRole('menuitem', { name: /second screen/ }).waitFor();
  expect(await guest.getByRole('menuitem', { name: /Clear the|pause/ }).count()).toBe(0);
  await guest.getByRole('dialog').locator('input').fill('take over');
  await guest.getByRole('menuitem', { name: 'Take over…' }).click();
  await button(guest, 'Cancel').click();
});

test('the host is told of a take-over, and the attendee’s keys before it did nothing', async () => {
  await button(guest, 'Take over…').click();
  await button(guest, 'Take over').click();
  await messages(host).getByText('Zeno took over the timer').waitFor();
  await more(host, 'Timer history…');
  await expect
    .poll(() => host.getByRole('dialog').getByRole('listitem').allTextContents())
    .toEqual([
      expect.stringContaining('Zeno took over the timer'),
      expect.stringContaining(': Started Welcome'),
      expect.stringContaining('Undone: Started Welcome'),
    ]);
  await host.getByRole('dialog').getByRole('button', { name: 'Close', exact: true }).click();
});

test('a writer who pauses in mid-sentence stays in the item, and undoes the move', async () => {
  await minutesOf(host).click();
  await host.keyboard.type('We agreed that');
  await pass(21_000);
  await button(guest, 'Move on to this item').click();
  await host.locator('[data-waiting-label]').waitFor();
  await host.keyboard.type(' it stays.');
  await minutesOf(host).getByText('We agreed that it stays.').waitFor();
  await undoMessage('Zeno: ');
  await welcome(guest).waitFor();
});

test('a writer whose sentence is finished moves on with the meeting', async () => {
  await minutesOf(host).and(host.locator(':focus')).waitFor();
  await pass(21_000);
  await button(guest, /^Next: /).click();
  await welcome(host).waitFor({ state: 'detached' });
});

test('the host undoes somebody else’s reset, also after a reload', async () => {
  const next = await button(host, /^Next: /).textContent();
  await more(guest, 'Clear the day’s times');
  await messages(host).getByText('Zeno: Timer reset').waitFor();
  await host.reload();
  await more(host, 'Timer history…');
  await button(host, 'Undo: Zeno: Timer reset').click();
  await host
    .getByRole('dialog')
    .getByText(/Undone: Timer reset/)
    .waitFor();
  await host.keyboard.press('Escape');
  expect(await button(guest, /^Next: /).textContent()).toBe(next);
});

test('the host is told of an End that was pressed offline long ago, and undoes it', async () => {
  await toggleOffline(guest);
  await more(guest, 'End day');
  for (const page of [host, guest]) await page.clock.fastForward(5 * 60_000);
  await toggleOffline(guest);
  await undoMessage('Zeno: Ended');
  await button(guest, /^Next: /).waitFor();
});

test('reopening an ended day asks first, and can be undone', async () => {
  await more(host, 'End day');
  await button(guest, /^Start: /).waitFor();
  await button(guest, 'Resume this item').click();
  await guest.getByRole('alertdialog', { name: 'Reopen the day?' }).waitFor();
  await button(guest, 'Reopen').click();
  await undoMessage('Zeno: Started');
  await button(guest, /^Start: /).waitFor();
});

test('an attendee whose take-over is undone is told so', async () => {
  await more(host, 'Timer history…');
  await button(host, 'Undo: Zeno took over the timer').click();
  await messages(guest).getByText('Your take-over was undone.').waitFor();
});
