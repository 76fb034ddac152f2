// A team on the real last release and its sync server. One member is updated while the other works offline in their series.
import { cpSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { releaseCheckout } from '../bench/release.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { select } from './support/apart.ts';
import { blockTransport } from './support/block-transport.ts';
import { freePort } from './support/free-port.ts';
import { appendToMinutes, minutesOf, openView } from './support/meeting.ts';
import { forgetFailedRequests, startNow } from './support/offline.ts';
import { openMinutes } from './support/orchard.ts';
import { appOf, startRelayOf, stop } from './support/release-relay.ts';
import { button, go, join, startMember } from './support/team.ts';

afterAll(removeTemporaryDatabases);

const OFFLINE_MINUTES = ['The old roof leaks', 'Pay the painter', 'order the tiles', 'Keep the chimney'];

test('the last release asks for an update, loses nothing, and its offline edits arrive through its server', {
  timeout: 600_000,
}, async () => {
  const { host, guest, first, next, setOffline, serveToday } = await startTeam();
  await setOffline(true);
  await openMinutes(guest, 'Discussion');
  await insert(guest, 'roof', 'start', 'old ');
  await select(guest, ' twice');
  await guest.keyboard.press('Delete');
  await appendToMinutes(guest, '\na: order the tiles\nd: Keep the chimney');
  // Each side creates the coming meeting by itself.
  await openMeeting(guest, next);
  await appendToMinutes(guest, 'Prepared offline');
  await openView(guest, 'Plan');
  await editCell(guest, 'Staff', 'title', 'Hiring');
  await editCell(guest, 'Budget', 'minutes', '35');

  const expectOfflineEdits = async (page: Page): Promise<void> => {
    await openMeeting(page, first);
    for (const words of OFFLINE_MINUTES) await page.getByRole('main').getByText(words).first().waitFor();
    await expect.poll(() => page.getByRole('main').textContent()).not.toContain('twice');
    await openMeeting(page, next);
    await page.getByRole('main').getByText('Prepared offline').waitFor();
    await openView(page, 'Plan');
    await rowOf(page, 'Hiring').getByText('20', { exact: true }).waitFor();
    await rowOf(page, 'Budget').getByText('35', { exact: true }).waitFor();
    expect(await rowOf(page, /Staff|Hiring|Budget/).count()).toBe(2);
  };

  await serveToday();
  await reload(host);
  await openMeeting(host, first);
  await insert(host, 'leaks', 'end', ' since the storm');
  await openMeeting(host, next);
  await appendToMinutes(host, 'Prepared after the update');

  await setOffline(false);
  for (const meeting of [next, first]) {
    await openMeeting(guest, meeting);
    await guest.getByText('Update to edit it.').waitFor();
    expect(await guest.getByRole('main').locator('[contenteditable="true"]').count()).toBe(0);
  }
  await expectOfflineEdits(guest);
  await expectOfflineEdits(host);

  await reload(guest);
  await expectOfflineEdits(guest);
  await openMinutes(guest, 'Discussion');
  await minutesOf(guest).getByText('Prepared after the update').waitFor();
  await openMeeting(guest, first);
  await minutesOf(guest).getByText('The old roof leaks since the storm').waitFor();
  await appendToMinutes(guest, '\nBoth write again');
  await openMeeting(host, first);
  await minutesOf(host).getByText('Both write again').waitFor();
});

/** Starts two members of a weekly series, with the last release as app and server. */
async function startTeam() {
  const [release, port, database] = [releaseCheckout(), await freePort(), temporaryDatabase()];
  let relay = await startRelayOf(release, port, database);
  const served = { url: `http://127.0.0.1:${port}/`, close: () => stop(relay) };
  const apps = [await startMember(served), await startMember(served)] as const;
  onTestFinished(async () => {
    for (const app of apps) forgetFailedRequests(app);
    await Promise.all(apps.map((app) => app.close())).finally(served.close);
  });
  // Without direct links, every edit has to pass through the server.
  await apps[1].context.addInitScript(blockTransport, 'webrtc' as const);
  // Work offline covers one meeting only, and the series would go on syncing.
  let isOffline = false;
  await apps[1].context.routeWebSocket(/./, (socket) =>
    isOffline ? socket.close() : socket.connectToServer(),
  );
  const host = await apps[0].open();
  await startNow(host);
  await appendToMinutes(host, 'The roof leaks\nPay the painter twice');
  await openView(host, 'Plan');
  for (const item of ['Staff 20m', 'Budget 15m']) await enter(host, 'Add an item', item);
  await button(host, 'Repeat: Does not repeat').click();
  await button(host, 'Save').click();
  await button(host, /^Repeat: Weekly/).waitFor();
  await button(host, 'Share').click();
  await button(host, 'Copy team link').click();
  const link = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');
  const guest = await apps[1].open(new URL(link).hash);
  await join(guest, 'Ines');
  await minutesOf(guest).getByText('Pay the painter twice').waitFor();
  const first = new URL(host.url()).hash;
  await openSeries(guest);
  await button(guest, 'More dates').click();
  const coming = guest.getByRole('region', { name: 'Next meeting', exact: true }).getByRole('link');
  const next = String(await coming.nth(1).getAttribute('href'));
  await go(guest, first);
  return {
    ...{ host, guest, first, next },
    setOffline: async (is: boolean): Promise<void> => {
      isOffline = is;
      await (is ? reload(guest) : guest.evaluate(() => dispatchEvent(new Event('online'))));
    },
    /** The same server serves today's app from now on. The release's files stay, as in an open page's offline cache. */
    serveToday: async (): Promise<void> => {
      await stop(relay);
      for (const each of [release, ROOT]) cpSync(appOf(each), `${database}.app`, { recursive: true });
      relay = await startRelayOf(release, port, database, `${database}.app`);
    },
  };
}

const rowOf = (page: Page, title: string | RegExp): Locator =>
  page.locator('[data-item]', { hasText: title });

async function editCell(page: Page, item: string, column: string, text: string): Promise<void> {
  await rowOf(page, item).locator(`[data-cell="${column}"]`).press('Enter');
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

async function openSeries(page: Page): Promise<void> {
  await go(page, '#/');
  await page.locator('a[href^="#/series/"]').first().click();
  await page.getByRole('region', { name: 'Standing items' }).waitFor();
}

async function openMeeting(page: Page, hash: string): Promise<void> {
  await openSeries(page);
  await go(page, hash);
  await openMinutes(page, 'Discussion');
}

async function enter(page: Page, name: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name }).fill(text);
  await page.keyboard.press('Enter');
}

async function insert(page: Page, beside: string, edge: 'start' | 'end', words: string): Promise<void> {
  await select(page, beside, edge);
  await page.keyboard.type(words);
}

/** Loads the app that the relay serves now. */
async function reload(page: Page): Promise<void> {
  await page.reload();
  await page.getByRole('navigation', { name: 'Meeting views' }).waitFor();
}
