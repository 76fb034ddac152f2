// Sharing a series from the Share dialog, the series page and the Repeat form.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { button, go, join } from './support/team.ts';

let served: ServedApp;
let apps: [App, App];

beforeAll(async () => {
  served = await serveApp(0);
  apps = await Promise.all([startApp({ served }), startApp({ served })]);
});
afterAll(() => Promise.all(apps.map((app) => app.close())).finally(served.close));

async function startMeeting(): Promise<Page> {
  const page = await apps[0].open();
  await button(page, /^Start now/).click();
  await page.getByRole('textbox', { name: 'Minutes of Discussion' }).and(page.locator(':focus')).waitFor();
  await page.keyboard.type('TODO: renew the lease\n');
  await page.getByRole('link', { name: 'Plan', exact: true }).click();
  return page;
}

async function copyLink(page: Page, name: string): Promise<string> {
  await button(page, name).click();
  const link = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await page.keyboard.press('Escape');
  return new URL(link).hash;
}

async function openSeries(page: Page): Promise<void> {
  await page.locator('a[href^="#/series/"]').first().click();
}

test('the team link shares the series, and the earlier meetings on request', async () => {
  const host = await startMeeting();
  await button(host, 'Repeat: Does not repeat').click();
  await button(host, 'Save').click();
  await button(host, 'Meeting details').click();
  await host
    .locator('a[href^="#/m/"]')
    .and(host.locator(`:not([href*="${host.url().split('/').at(-2)}"])`))
    .first()
    .click();
  await button(host, 'Share').click();
  await button(host, 'Copy guest link').waitFor();
  expect(await host.getByRole('textbox', { name: 'Invite link' }).count()).toBe(0);
  await button(host, 'Copy team link').click();
  const hidden = host.getByText(
    '1 meeting of this series is private. Your colleagues can’t see 1 open action item.',
  );
  await hidden.waitFor();
  expect(await axeViolations(host)).toEqual([]);
  const guest = await apps[1].open(await copyLink(host, 'Copy team link'));
  await join(guest, 'Ben');

  await openSeries(host);
  await hidden.waitFor();
  await button(host, 'Share all…').click();
  await button(host, 'Share all').click();
  await hidden.first().waitFor({ state: 'detached' });
  await go(guest, new URL(host.url()).hash);
  await guest.getByText('renew the lease').first().waitFor();
  await Promise.all([host.close(), guest.close()]);
});

test('a link to the next meeting says what it lacks, and its review shares the earlier one', async () => {
  const host = await startMeeting();
  await button(host, 'Meeting details').click();
  await button(host, 'Plan the next one…').click();
  await button(host, 'Create meeting').click();
  await host.getByText('1 open action item', { exact: true }).waitFor();
  const review = new URL(host.url()).hash.replace(/plan$/, 'run/review');
  await button(host, 'Share').click();
  await button(host, 'Copy guest link').click();
  await host.getByText(/^This link lacks the earlier meetings.*only in its published minutes/).waitFor();
  const guest = await apps[1].open(await copyLink(host, 'Copy guest link'));
  await button(guest, 'Join').click();
  await go(host, review);
  await host.getByText('Ben has only this meeting, and can’t see this action item.').waitFor();
  await button(host, 'Share earlier meetings…').click();
  const meetings = host.getByRole('list', { name: 'Meetings to share' }).getByRole('listitem');
  await expect.poll(() => meetings.count()).toBe(2);
  await host.getByText('Share the series with Ben').click();
  await button(host, 'Share all').click();
  await go(guest, review);
  await guest.getByRole('checkbox', { name: /renew the lease/ }).waitFor();
  await Promise.all([host.close(), guest.close()]);
});

test('Repeat brings the members of a shared meeting along', async () => {
  const host = await startMeeting();
  await button(host, 'Share').click();
  const guest = await apps[1].open(await copyLink(host, 'Copy link'));
  await button(guest, 'Join').click();
  await button(host, 'Repeat: Does not repeat').click();
  await expect
    .poll(() => host.getByRole('checkbox', { name: 'Share the series with Ben' }).isChecked())
    .toBe(true);
  await button(host, 'Save').click();
  await openSeries(host);
  await go(guest, '#/');
  await guest
    .locator(`a[href="${new URL(host.url()).hash}"]`)
    .first()
    .waitFor();
});

test('the link in the open dialog does not widen when a series arrives, or when the links are reset', async () => {
  const host = await startMeeting();
  await button(host, 'Share').click();
  await button(host, /Can edit/).click();
  await host.getByRole('option', { name: 'Can view' }).click();
  const other = await apps[0].open(new URL(host.url()).hash);
  await button(other, 'Repeat: Does not repeat').click();
  await button(other, 'Save').click();
  await button(other, 'Share').click();
  await button(other, 'Copy team link').waitFor();
  await host.bringToFront();
  await host.locator('summary', { hasText: 'Manage' }).click();
  await button(host, 'Reset links…').click();
  await button(host, 'Reset links').click();
  await host.getByText('Links reset.').first().waitFor();
  await expect
    .poll(() =>
      host.getByRole('region', { name: 'Invite' }).locator('[aria-haspopup=listbox]').allInnerTexts(),
    )
    .toEqual(['Can view']);
  await host.getByText('A guest’s link, to this meeting only.').waitFor();

  // Whoever joins by it is listed with that meeting, and is told that their own list may lack the series' members.
  const guest = await apps[1].open(await copyLink(host, 'Copy guest link'));
  await button(guest, 'Join').click();
  await button(guest, 'Share').click();
  await guest
    .getByText(/^If its series is shared, the members of the series may have this meeting too/)
    .waitFor();
  await button(host, 'Share').click();
  await button(host, 'Copy team link').click();
  await host
    .getByRole('listitem')
    .filter({ hasText: 'Ben' })
    .getByText(/Only the meeting of \d/)
    .waitFor();
});
