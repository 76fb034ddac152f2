// A team on a real release is updated while one member works offline in a series. The other uses what is new since.
import { cpSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type Release, releaseCheckout } from '../bench/release.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../relay/support/temporary.ts';
import { select } from './support/apart.ts';
import { freePort } from './support/free-port.ts';
import { appendToMinutes, exportAs, minutesOf, openView } from './support/meeting.ts';
import { forgetFailedRequests, startNow } from './support/offline.ts';
import { openMinutes } from './support/orchard.ts';
import { chooseFormat, showOptions } from './support/publish.ts';
import { appOf, startRelayOf, stop } from './support/release-relay.ts';
import { button, go, join, startMember } from './support/team.ts';
import { pickVersion, publishVersion } from './support/versions.ts';

afterAll(removeTemporaryDatabases);

const QUOTE = 'Slate: 4,200.\n';
const SECRET = 'The keeper gets a rise';
const FIRST_MINUTES = [
  ...['The old roof leaks', 'above the hall', 'since the storm', 'Pay the painter', 'order the tiles'],
  ...[
    'Keep the chimney',
    'Buy a ladder',
    '5 for, 2 against',
    'Gutters',
    'quote.txt',
    'Written after the update',
  ],
];
const NEXT_MINUTES = ['Prepared offline', 'Prepared after the update'];

const RELEASES = {
  '0.5.0': 'd4c33b5c',
  '0.6.0': '2e3fbcd7',
  '0.7.0': 'b22b09d0',
  '0.8.0': 'e2220fb7',
} as const;

test.for([
  ['0.5.0', 'returns', 'old'],
  ['0.5.0', 'returns', 'new'],
  ['0.5.0', 'is updated', 'old'],
  ['0.5.0', 'is updated', 'new'],
  ['0.6.0', 'returns', 'new'],
  ['0.6.0', 'is updated', 'old'],
  ['0.7.0', 'returns', 'old'],
  ['0.8.0', 'returns', 'old'],
  ['0.8.0', 'returns', 'new'],
  ['0.8.0', 'is updated', 'new'],
] as const)(
  '%s edits offline and first %s, on the %s relay',
  { timeout: 600_000 },
  async ([version, order, relay]) => {
    const { host, guest, first, next, setOffline, updateServer } = await startTeam(RELEASES[version]);
    await setOffline(true);
    await editInRelease(guest);
    await prepareNext(guest, next, 'Prepared offline');
    if (version === '0.5.0') {
      await button(guest, '0 progress notes: renew the lease').click();
      await enter(guest, 'Add a note', 'The landlord called');
      await button(guest, '1 progress note: renew the lease').waitFor();
    } else {
      await guest.getByRole('textbox', { name: 'Note on renew the lease' }).click();
      await guest.keyboard.type('The landlord called');
    }
    await updateServer(relay === 'new');
    await reload(host);
    await useWhatIsNew(host);
    await prepareNext(host, next, 'Prepared after the update');
    await host.getByRole('textbox', { name: 'Note on renew the lease' }).click();
    await host.keyboard.type('The draft is signed');

    await openMeeting(guest, first);
    if (order === 'is updated') {
      await reload(guest);
      await minutesOf(guest).getByText('Keep the chimney').waitFor();
    }
    await setOffline(false);
    if (order === 'returns') {
      // Later releases have today's document schema, and go on editing.
      if (version === '0.5.0') await guest.getByText('Update to edit it.').waitFor();
      await openMeeting(host, first);
      await minutesOf(host).getByText('Keep the chimney').waitFor();
      await reload(guest);
    }
    await openMinutes(guest, 'Discussion');
    await appendToMinutes(guest, '\nBoth write again');
    await openMeeting(host, first);
    await minutesOf(host).getByText('Both write again').waitFor();

    for (const page of [host, guest]) {
      await expectBothSides(page, first, next, version === '0.5.0' ? 2 : 1);
      await pickVersion(page, 'Version 1');
      const published = await webPage(page);
      for (const words of ['The roof leaks since the storm', 'MHO', 'Charity 123'])
        expect(published).toContain(words);
      expect(published).not.toContain('chimney');
      expect(published).not.toContain(SECRET);
      const files = Object.values(unzipSync(await exportAs(page, 'Quorum file')));
      expect(files.map((bytes) => strFromU8(bytes))).toContain(QUOTE);
    }
  },
);

/** Starts two members of a weekly series, with that release as app and relay. */
async function startTeam(commit: Release) {
  const [release, port, database] = [releaseCheckout(commit), await freePort(), temporaryDatabase()];
  let relay = await startRelayOf(release, port, database);
  const served = { url: `http://127.0.0.1:${port}/`, close: () => stop(relay) };
  const apps = [await startMember(served), await startMember(served)] as const;
  onTestFinished(async () => {
    for (const app of apps) forgetFailedRequests(app);
    await Promise.all(apps.map((app) => app.close())).finally(served.close);
  });
  // Work offline covers one meeting only, and the series would go on syncing.
  let isOffline = false;
  await apps[1].context.routeWebSocket(/./, (socket) =>
    isOffline ? socket.close() : socket.connectToServer(),
  );
  const host = await apps[0].open();
  await startNow(host);
  await appendToMinutes(host, 'a: renew the lease\nThe roof leaks\nPay the painter twice');
  await openView(host, 'Plan');
  await button(host, 'Repeat: Does not repeat').click();
  await button(host, 'Save').click();
  await button(host, /^Repeat: Weekly/).waitFor();
  await enter(host, 'Add an item', 'Staff');
  await button(host, 'Share').click();
  await button(host, 'Copy link').click();
  const link = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');
  const guest = await apps[1].open(new URL(link).hash);
  await join(guest, 'Ines');
  await minutesOf(guest).getByText('Pay the painter twice').waitFor();
  const first = new URL(host.url()).hash;
  await openSeries(guest);
  const coming = guest.getByRole('region', { name: 'Next meeting', exact: true }).getByRole('link');
  const next = String(await coming.nth(1).getAttribute('href'));
  await go(guest, first);
  return {
    ...{ host, guest, first, next },
    setOffline: async (is: boolean): Promise<void> => {
      isOffline = is;
      await (is ? reload(guest) : guest.evaluate(() => dispatchEvent(new Event('online'))));
    },
    /** Serves today's app from now on. The release's files stay, as they would in an open page's offline cache. */
    updateServer: async (withRelay: boolean): Promise<void> => {
      await stop(relay);
      for (const each of [release, ROOT]) cpSync(appOf(each), `${database}.app`, { recursive: true });
      relay = await startRelayOf(withRelay ? ROOT : release, port, database, `${database}.app`);
    },
  };
}

async function editInRelease(page: Page): Promise<void> {
  await enter(page, 'Add an item', 'Gutters 15m');
  await page.getByRole('table').getByRole('button', { name: 'Options for Staff' }).click();
  await page.getByRole('menuitem', { name: 'Mark as confidential' }).click();
  await openMinutes(page, 'Discussion');
  await insert(page, 'roof', 'start', 'old ');
  await insert(page, 'leaks', 'end', ' above the hall');
  await select(page, ' twice');
  await page.keyboard.press('Delete');
  await appendToMinutes(page, '\na: order the tiles\nd: Keep the chimney\nMotion: Buy a ladder 5-2-0\n');
  const [chooser] = await Promise.all([
    page.waitForEvent('filechooser'),
    button(page, 'Attach files').click(),
  ]);
  await chooser.setFiles({ name: 'quote.txt', mimeType: 'text/plain', buffer: Buffer.from(QUOTE) });
  await button(page, 'quote.txt').waitFor();
  await openSeries(page);
  await enter(page, 'Add an action item', 'sweep the yard');
  await page.getByRole('checkbox', { name: 'sweep the yard' }).waitFor();
}

async function useWhatIsNew(page: Page): Promise<void> {
  await button(page, /^(Add|Edit) people/)
    .first()
    .click();
  await enter(page, 'Add people', 'Mia Holt (MHO)');
  await button(page, 'Show details for Mia Holt').waitFor();
  await page.keyboard.press('Escape');
  await openMinutes(page, 'Staff');
  await appendToMinutes(page, SECRET);
  await openMinutes(page, 'Discussion');
  await insert(page, 'leaks', 'end', ' since the storm');
  await appendToMinutes(page, '\nWritten after the update');
  await openView(page, 'Publish');
  await showOptions(page);
  await enter(page, 'Footer', 'Charity 123');
  await publishVersion(page, 1);
  await button(page, 'Share').click();
  await button(page, 'Reset links…').click();
  await button(page, 'Reset links').click();
  await page.getByText('Links reset.').first().waitFor();
  await page.keyboard.press('Escape');
  await openSeries(page);
  await enter(page, 'Add an action item', 'oil the gate');
  await page.getByRole('checkbox', { name: 'oil the gate' }).waitFor();
}

/** Writes in a coming meeting, which each side creates by itself. */
async function prepareNext(page: Page, next: string, minutes: string): Promise<void> {
  await openMeeting(page, next);
  await appendToMinutes(page, minutes);
  await openMinutes(page, 'Review of action items');
}

/** Checks the series and both meetings, and ends in the first meeting's Publish. Since 0.6.0, a review has one shared note for each action item. */
async function expectBothSides(page: Page, first: string, next: string, notes: number): Promise<void> {
  await openSeries(page);
  for (const name of ['sweep the yard', 'oil the gate', 'order the tiles'])
    await page.getByRole('checkbox', { name }).waitFor();
  await button(page, new RegExp(`^${notes} progress notes?: renew the lease`)).waitFor();
  await openMeeting(page, next);
  for (const words of NEXT_MINUTES) await minutesOf(page).getByText(words).waitFor();
  const { review } = JSON.parse(String(await exportAs(page, 'JSON')));
  for (const note of ['The landlord called', 'The draft is signed'])
    expect(JSON.stringify(review).split(note)).toHaveLength(2);
  await openMeeting(page, first);
  await (await openMinutes(page, 'Staff')).getByText(SECRET).waitFor();
  await openView(page, 'Publish');
  await chooseFormat(page, 'Web page');
  await pickVersion(page, 'Draft');
  const draft = await webPage(page);
  for (const words of [...FIRST_MINUTES, 'Mia Holt', 'MHO', 'Charity 123']) expect(draft).toContain(words);
  for (const words of ['twice', '[disputed', SECRET]) expect(draft).not.toContain(words);
}

const webPage = async (page: Page): Promise<string> => String(await exportAs(page, 'Web page'));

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
