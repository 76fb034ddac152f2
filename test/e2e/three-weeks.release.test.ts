// Three weeks of a team's weekly meeting: the host, Sam Lee on a phone, Sam Ortiz, and Dana who comes once, with one invite.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { exportAs, leaveOpen, openView } from './support/meeting.ts';
import { sendOtherWay } from './support/publish.ts';

let served: ServedApp;
let apps: [host: App, sam: App, namesake: App];
let host: Page;
let sam: Page;
let namesake: Page;

beforeAll(async () => {
  served = await serveApp(0);
  apps = await Promise.all([
    startApp({ served }),
    startApp({ served, viewport: { width: 390, height: 780 } }),
    startApp({ served }),
  ]);
  for (const { context } of apps) await context.clock.install({ time: '2026-10-20T10:00+02:00' });
  host = await apps[0].open();
});
afterAll(() => Promise.all(apps.map((app) => app.close())).finally(served.close));

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string | RegExp) => page.getByRole('link', { name, exact: true });
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const minutes = (page: Page, item: string) => page.getByRole('textbox', { name: `Minutes of ${item}` });
const meetings = (page: Page, list: string) => region(page, list).getByRole('link', { name: /^Meeting/ });
const ticks = (page: Page) =>
  page
    .getByRole('checkbox', { name: /^Done: / })
    .evaluateAll((all) => all.map((each) => each.ariaLabel?.slice(6)).sort());
const showItem = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name }).click();
const REVIEW = 'Review of action items';

/**
 * A second passes first, or the press would count as a double click. It is a real one: two browsers cannot be fast-forwarded
 * at the same instant, and would correct the room's time by the difference.
 */
async function moveOn(page: Page, name: RegExp): Promise<void> {
  await page.waitForTimeout(1000);
  await button(page, name).click();
}

async function join(app: App, invite: string, name: string): Promise<Page> {
  const page = await app.open(new URL(invite).hash);
  await page.getByRole('textbox', { name: 'Your name' }).fill(name);
  await button(page, 'Join').click();
  await region(page, 'Which of these are you?').waitFor();
  return page;
}

/** Everybody closes the app; `back` open it again at `time`. */
async function later(time: string, ...back: Page[]): Promise<void> {
  for (const page of [host, sam, namesake]) await page.goto('about:blank');
  for (const { context } of apps) await context.clock.setSystemTime(time);
  for (const page of back) await page.goto(served.url);
}

/** Selects the whole of an action's words. */
async function select(page: Page, words: string): Promise<void> {
  await page
    .getByRole('group', { name: /^Action item/ })
    .getByText(words)
    .click();
  await page.keyboard.press('End');
  for (const _ of words) await page.keyboard.press('Shift+ArrowLeft');
}

async function mailOf(page: Page): Promise<string> {
  await openView(page, 'Publish');
  await button(page, 'Send…').click();
  const summary = await page.getByRole('textbox', { name: 'Summary' }).inputValue();
  await sendOtherWay(page, 'Copy as Markdown');
  await page
    .getByRole('dialog')
    .getByText(/copied/i)
    .waitFor();
  await page.keyboard.press('Escape');
  return summary;
}

test('week 1: the default link shares the series, and who joins by name attends', async () => {
  await button(host, /^Start now/).click();
  await minutes(host, 'Discussion').and(host.locator(':focus')).waitFor();
  await host.keyboard.type(
    'Notes\na: @marco pay $500\nTODO: renew the lease\na: @sam fix the chart by Friday\n',
  );
  await host.getByLabel('New agenda item').pressSequentially('Budget 10m\n');
  await openView(host, 'Plan');
  await button(host, 'Repeat: Does not repeat').click();
  await host.getByText(/^Next: Tuesday 27 October/).waitFor();
  expect(await axeViolations(host)).toEqual([]);
  await button(host, 'Save').click();
  await button(host, /^Repeat: Weekly/).waitFor();
  await button(host, 'Share').click();
  await button(host, 'Copy team link').click();
  const invite = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');

  sam = await join(apps[1], invite, 'Sam Lee');
  await button(sam, 'Confirm').click();
  await sam.getByRole('group', { name: /^Action item.*Sam Lee/ }).waitFor();
  expect(await button(sam, /^Next/).count()).toBe(0);
  expect(await axeViolations(sam)).toEqual([]);
  namesake = await join(apps[2], invite, 'Sam Ortiz');
  await button(namesake, 'Confirm').click();
  const once = await startApp({ served });
  onTestFinished(() => once.close());
  await once.context.clock.install({ time: await host.evaluate(() => Date.now()) });
  await button(await join(once, invite, 'Dana'), 'Confirm').click();
  await host.getByText('3 attending').waitFor();

  await openView(host, 'Run');
  await moveOn(host, /^Next: /);
  await minutes(host, 'Budget').click();
  await host.keyboard.type('a: offer Ruth a rise\n');
  await minutes(sam, 'Budget').getByText('offer Ruth a rise').waitFor();
  await moveOn(host, /^End meeting/);
  expect(await mailOf(host)).toMatch(/A3 .*fix the chart/);
  expect(String(await exportAs(host, 'Quorum Markdown'))).toMatch(/Sam Lee.*Sam Ortiz.*Dana/s);
});

test('afterwards: a correction, a deletion and a confidential mark are the same everywhere', async () => {
  await link(host, 'Home').click();
  await meetings(host, 'Past').click();
  await openView(host, 'Plan');
  await host.getByRole('table').getByRole('button', { name: 'Options for Budget' }).click();
  await host.getByRole('menuitem', { name: 'Mark as confidential' }).click();
  await leaveOpen(host);
  await openView(host, 'Run');
  await showItem(host, 'Discussion');
  await select(host, 'pay $500');
  await host.keyboard.type('pay $5000');
  await host
    .getByRole('group', { name: /^Action item, marco/i })
    .getByRole('button', { name: /^Edit/ })
    .click();
  await host.keyboard.type('Dana\n');
  await host.locator('button[aria-label^="Remove marco" i]').click();
  await host.keyboard.press('Escape');
  await host.getByRole('group', { name: /^Action item, Dana/ }).waitFor();
  await select(host, 'renew the lease');
  for (const key of ['Backspace', 'Backspace']) await host.keyboard.press(key);
  await minutes(host, 'Discussion').getByText('Notes', { exact: true }).click();
  await host.keyboard.press('End');
  await host.keyboard.type('\nTODO: book the hall');
  await link(host, 'Home').click();

  await sam.goto(`${served.url}#/settings`);
  await sam.getByRole('textbox', { name: 'Name', exact: true }).fill('Samuel Lee');
  await sam.keyboard.press('Tab');
  await sam.goto(`${served.url}#/`);
  await meetings(sam, 'Upcoming').click();
  await openView(sam, 'Actions');
  await expect
    .poll(() => ticks(sam))
    .toEqual(['book the hall', 'fix the chart', 'offer Ruth a rise', 'pay $5000']);
  const mail = await mailOf(sam);
  expect(mail).toMatch(/20 Oct A3 .*fix the chart/);
  expect(mail).toMatch(/20 Oct A5 .*book the hall/);
  expect(mail).toContain('Dana: pay $5000');
  expect(mail).not.toMatch(/marco|lease|Ruth|Budget/i);
});

test('week 2, with the host away and the clocks changed: the right Sam is reminded, and a typing guest stays', async () => {
  await later('2026-10-27T10:00+01:00', sam, namesake);
  await sam
    .getByText(/^You have 1 action item due/)
    .first()
    .waitFor();
  await region(sam, 'My action items').getByText('fix the chart').waitFor();
  for (const page of [sam, namesake]) await meetings(page, 'Upcoming').click();
  await namesake.getByRole('link', { name: /^10:0\d Review/ }).waitFor();
  await moveOn(namesake, /^Start: Review/);
  await button(namesake, 'Start meeting').click();
  await region(namesake, 'Open action items').getByText('Samuel Lee').waitFor();
  expect(await namesake.getByText(/^You have \d+ action items? due/).count()).toBe(0);
  await sam.getByRole('checkbox', { name: 'Done: fix the chart' }).click();
  await minutes(sam, REVIEW).click();
  await sam.keyboard.type('Chart is live');
  await moveOn(namesake, /^Next: Discussion/);
  await moveOn(namesake, /^Next: /);
  await button(sam, 'Follow the meeting').waitFor();
  await sam.keyboard.type(' now');
  await button(sam, 'Follow the meeting').click();
  await minutes(sam, 'Budget').waitFor();
  await moveOn(namesake, /^End meeting/);
  await minutes(namesake, REVIEW).getByText('Chart is live now').waitFor();
  await region(namesake, 'Open action items')
    .getByRole('checkbox', { name: 'Done: fix the chart', checked: true })
    .waitFor();
});

test('week 3: the host opens Quorum offline, and has a new meeting beside the one that was held', async () => {
  await later('2026-11-03T10:00+01:00');
  const offline = await apps[0].context.newPage();
  await offline.routeWebSocket(/./, (socket) => socket.close());
  await offline.goto(served.url);
  await meetings(offline, 'Upcoming').click();
  await minutes(offline, REVIEW).click();
  await offline.keyboard.type('Written on the train');
  await link(offline, 'Home').click();
  await region(offline, 'Upcoming').getByText('Not synced').waitFor();
  await offline.close();

  for (const page of [host, sam]) await page.goto(served.url);
  await expect.poll(() => meetings(host, 'Past').count()).toBe(2);
  await meetings(sam, 'Upcoming').click();
  await minutes(sam, REVIEW).getByText('Written on the train').waitFor();
  await meetings(host, 'Upcoming').click();
  // Her answer was about the first minutes. The later meetings have only inherited the mark, so she is asked once about them.
  await leaveOpen(host);
  await showItem(host, REVIEW);
  await expect.poll(() => ticks(host)).toEqual(['book the hall', 'offer Ruth a rise', 'pay $5000']);
});

test('the calendar file is one series, in which a moved date is an exception', async () => {
  const calendar = async () => String(await exportAs(host, 'Calendar', 'Save calendar file'));
  const valuesOf = (file: string, name: string) => [
    ...new Set(file.match(new RegExp(`(?<=^${name}[:;]).*`, 'gm'))),
  ];
  const before = await calendar();
  await openView(host, 'Plan');
  await button(host, /^Date: /).click();
  await host.getByRole('dialog').getByLabel('Date').fill('2026-11-04');
  await button(host, 'Move the meeting').click();
  await button(host, 'This meeting').click();
  await apps[0].context.clock.fastForward(2000);
  const after = await calendar();
  expect(valuesOf(after, 'UID')).toEqual(valuesOf(before, 'UID'));
  expect(valuesOf(after, 'UID')).toHaveLength(1);
  expect(valuesOf(after, 'RRULE').join()).toMatch(/FREQ=YEARLY.*FREQ=WEEKLY/);
  expect(valuesOf(after, 'RECURRENCE-ID').join()).toContain('20261103T');
  expect(Number(valuesOf(after, 'SEQUENCE')[0])).toBeGreaterThan(Number(valuesOf(before, 'SEQUENCE')[0]));
});
