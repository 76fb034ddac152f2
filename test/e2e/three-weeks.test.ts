// Three weeks of a team's weekly meeting: the host on a laptop, a guest on a phone, one invite.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';

let served: ServedApp;
let apps: [App, App];
let host: Page;
let guest: Page;

beforeAll(async () => {
  served = await serveApp(0);
  apps = await Promise.all([
    startApp({ served }),
    startApp({ served, viewport: { width: 390, height: 780 } }),
  ]);
  for (const { context } of apps) await context.clock.install({ time: '2026-10-20T10:00+02:00' });
  host = await apps[0].open();
});
afterAll(() => Promise.all(apps.map((app) => app.close())).finally(served.close));

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const minutes = (page: Page, item: string) => page.getByRole('textbox', { name: `Minutes of ${item}` });
const task = (page: Page, text: string) =>
  page.getByRole('group', { name: /^Action item/ }).filter({ hasText: text });
const REVIEW = 'Review of action items';

/**
 * A second passes first, or the press would count as a double click. It is a real one: two browsers cannot be fast-forwarded
 * at the same instant, and would correct the room's time by the difference.
 */
async function moveOn(name: RegExp): Promise<void> {
  await host.waitForTimeout(1000);
  await button(host, name).click();
}

/** Both go home, find the next meeting there, and come back to it at `time`. */
async function nextWeek(count: number, time: string): Promise<void> {
  await moveOn(/^End meeting/);
  for (const page of [host, guest]) {
    await link(page, 'Home').click();
    await page
      .getByRole('main')
      .getByRole('link', { name: /^Meeting/ })
      .nth(count - 1)
      .waitFor();
  }
  for (const page of [host, guest]) await page.goto('about:blank');
  for (const { context } of apps) await context.clock.setSystemTime(time);
  for (const page of [host, guest]) {
    await page.goto(served.url);
    if (page === guest && count === 2)
      await page
        .getByText(/^You have 1 task due/)
        .first()
        .waitFor();
    await page
      .getByRole('region', { name: 'Upcoming' })
      .getByRole('link', { name: /^Meeting/ })
      .click();
    await minutes(page, 'Discussion').waitFor();
  }
  await host.getByRole('link', { name: /^10:0\d Discussion/ }).waitFor();
  await moveOn(/^Start: Discussion/);
  await moveOn(/^Next: Review/);
  await minutes(guest, REVIEW).waitFor();
}

test('week 1: the host starts at once, makes it weekly and invites; the guest follows', async () => {
  await button(host, /^Start now/).click();
  await minutes(host, 'Discussion').and(host.locator(':focus')).waitFor();
  await host.keyboard.type('a: @sam fix the chart by Friday\nTODO: renew the lease\n');
  await host.getByLabel('New agenda item').pressSequentially('Budget 10m\n');
  await link(host, 'Plan').click();
  await button(host, 'Repeat: Does not repeat').click();
  await host.getByText(/^Next: Tuesday 27 October/).waitFor();
  expect(await axeViolations(host)).toEqual([]);
  await button(host, 'Save').click();
  await link(host, 'Run').click();
  await button(host, 'Share').click();
  await button(host, /Gives access to/).click();
  await host.getByRole('option', { name: /^The series/ }).click();
  await button(host, 'Copy link').click();
  const invite = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');

  guest = await apps[1].open(new URL(invite).hash);
  await guest.getByRole('textbox', { name: 'Your name' }).fill('Sam Lee');
  await button(guest, 'Join').click();
  await task(guest, 'fix the chart').waitFor();
  expect(await button(guest, /^Next/).count()).toBe(0);
  expect(await axeViolations(guest)).toEqual([]);
  await moveOn(/^Next: Budget/);
  await minutes(guest, 'Budget').waitFor();
}, 120_000);

test('week 2, after the clocks changed: the open tasks are there; a typing guest stays, then catches up', async () => {
  await nextWeek(2, '2026-10-27T10:00+01:00');
  await task(guest, 'fix the chart').getByRole('checkbox').click();
  await minutes(guest, REVIEW).locator('p').last().click();
  await guest.keyboard.type('Chart is live');
  await moveOn(/^Next: Budget/);
  await button(guest, 'Go to current item').waitFor();
  await guest.keyboard.type(' now');
  await button(guest, 'Go to current item').click();
  await minutes(guest, 'Budget').waitFor();
  await host.getByRole('radio', { name: 'All notes' }).click();
  await minutes(host, REVIEW).getByText('Chart is live now').waitFor();
}, 120_000);

test('week 3: only the unfinished task is left, and the report lists it once', async () => {
  await nextWeek(3, '2026-11-03T10:00+01:00');
  await task(guest, 'renew the lease').waitFor();
  expect(await task(guest, 'fix the chart').count()).toBe(0);
  await host.goto(`${served.url}#/actions`);
  await host.getByRole('checkbox', { name: 'Done: renew the lease' }).waitFor();
  expect(await host.getByRole('checkbox', { name: /^Done: / }).count()).toBe(1);
}, 120_000);
