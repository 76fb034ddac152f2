// Sharing, joining and the state of the connection as their user meets them: the screens with others played by a test
// page, and the way in through the app itself.

import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { helpPath } from '../../renderer/features/help/manual-page.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import { inviteLink } from '../../shared/invite/find-invite.ts';
import { encodeInvite } from '../../shared/invite/invite-code.ts';
import type { Fake } from '../renderer/features/share/page/page.tsx';
import { type App, REDUCED_MOTION, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { type BundledPage, bundleProductionPage } from './support/bundled-page.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf } from './support/meeting.ts';
import { withoutOwnRelay } from './support/offline.ts';

/** Half an hour into the live item of the page's meeting. */
const NOW = '2026-03-11T18:29:24Z';
const RELAY = 'wss://relay.example.org/signal';

let bundled: BundledPage;
let page: Page;
let problems: string[];

beforeAll(async () => {
  bundled = await bundleProductionPage('test/renderer/features/share/page');
});
afterAll(async () => {
  await bundled?.close();
});

declare global {
  interface Window {
    readonly fake: Fake;
  }
}

interface Look {
  readonly query?: string;
  readonly colorScheme?: 'light' | 'dark';
  readonly width?: number;
  readonly ownRelay?: boolean;
}

async function openMeeting(look: Look = {}): Promise<void> {
  const context = await bundled.browser.newContext({
    viewport: { width: look.width ?? 1440, height: 900 },
    colorScheme: look.colorScheme ?? 'light',
    reducedMotion: REDUCED_MOTION,
    timezoneId: 'Europe/Berlin',
    locale: 'en-GB',
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  page = await context.newPage();
  problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => {
    if (message.type() === 'error') problems.push(message.text());
  });
  await page.clock.install({ time: NOW });
  await page.routeWebSocket(RELAY, (socket) => socket.onMessage(() => socket.send('{"type":"pong"}')));
  if (look.ownRelay === false) await withoutOwnRelay(page);
  await page.goto(`${bundled.url}${look.query ?? ''}`);
  await button('Share').waitFor();
}

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: typeof name === 'string' });
const dialog = (name: string) => page.getByRole('dialog', { name });
const asked = () => page.evaluate(() => window.fake.asked);
const live = () =>
  page.evaluate(() => window.fake.status({ state: 'live', peers: 2, lastConfirmedAt: null }));
const clipboard = () => page.evaluate(() => navigator.clipboard.readText());

describe('with simulated peers', () => {
  afterEach(async () => {
    expect(problems).toEqual([]);
    await page.context().close();
  });

  describe('Share', () => {
    test('makes an invite at once where the page came from a relay, and copies it', async () => {
      await openMeeting();
      await page.getByRole('button', { name: 'Only on this device' }).waitFor();
      await button('Share').click();
      const link = dialog('Share this meeting').getByRole('textbox', { name: 'Invite link' });
      const written = await link.inputValue();
      expect(written).toMatch(new RegExp(`^${bundled.url}#/join/v1\\.`));
      expect(await link.getAttribute('readonly')).not.toBeNull();
      await button('Copy link').click();
      await button('Copied').waitFor();
      expect(await clipboard()).toBe(written);
      await page.getByText('Anyone with the link can read everything, and may').waitFor();
      // Loopback: nobody else gets there, so no camera is asked to, and the dialog says so.
      await page.getByText('This link only works on this device').waitFor();
      expect(await page.getByText('QR code').count()).toBe(0);
      expect(await asked()).toEqual([`share ${bundled.url.replace('http', 'ws')}signal`]);

      await button('Enter address…').click();
      await page.getByRole('textbox', { name: 'Server address' }).fill('relay.example.org');
      await page.keyboard.press('Enter');
      await page.getByText('Works anywhere that relay.example.org can be reached').waitFor();
      await expect.poll(() => link.inputValue()).toMatch(/^https:\/\/relay\.example\.org\/#\/join\//);
      expect(await asked()).toContain(`remember ${RELAY}`);
    });

    test.each(['?unnamed', '?unnamed&shared'])('asks a user without a name for one: %s', async (query) => {
      await openMeeting({ query });
      await button('Share').click();
      const share = dialog('Share this meeting');
      await share.getByRole('textbox', { name: 'Invite link' }).waitFor();
      await share.getByText('You', { exact: true }).waitFor();
      await share.getByText('Without a name, others see you as “Somebody”.').waitFor();
      await expect.poll(() => button('Copy link').isEnabled()).toBe(true);
      await page.keyboard.type(' Mara Okafor ');
      await page.keyboard.press('Enter');
      await share.getByText('Mara Okafor', { exact: true }).waitFor();
      await page.keyboard.press('Escape');
      await button('Share').click();
      await share.getByRole('textbox', { name: 'Invite link' }).waitFor();
      expect(await share.getByRole('textbox', { name: 'Your name' }).count()).toBe(0);
    });

    test('saves the typed name when Escape closes the dialog', async () => {
      await openMeeting({ query: '?unnamed&shared' });
      await button('Share').click();
      await page.getByRole('textbox', { name: 'Your name' }).fill('Mara Okafor');
      await page.keyboard.press('Escape');
      await button('Share').click();
      await dialog('Share this meeting').getByText('Mara Okafor', { exact: true }).waitFor();
    });

    test('has the link selected where the page may not copy', async () => {
      await openMeeting({ query: '?shared' });
      await page.evaluate(() => {
        Object.defineProperty(navigator, 'clipboard', { value: undefined });
        document.execCommand = () => false;
      });
      await button('Share').click();
      await button('Copy link').click();
      await page.getByText('Your browser blocked copying.').waitFor();
      const selected = () =>
        page.getByRole('textbox', { name: 'Invite link' }).evaluate((field: HTMLInputElement) => {
          return field.selectionEnd === field.value.length && field.selectionStart === 0;
        });
      await expect.poll(selected).toBe(true);
    });

    test('copies without the clipboard interface, which guests over plain http do not have', async () => {
      await openMeeting({ query: '?shared' });
      await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
      await button('Share').click();
      await button('Copy link').click();
      await button('Copied').waitFor();
    });

    test('offers the ways to a sync server where none is known', async () => {
      await openMeeting({ ownRelay: false });
      await button('Share').click();
      await button('Enter address…').waitFor();
      await page.getByText('save this meeting as a Quorum file').waitFor();
      const help = page.getByRole('link', { name: 'How to get the desktop app' });
      await expect
        .poll(() => help.getAttribute('href'))
        .toBe(`#${helpPath({ page: 'installing', heading: '' })}`);
      expect(await asked()).toEqual([]);
    });

    test('starts the relay of the desktop app for a network without internet', async () => {
      await openMeeting({ ownRelay: false, query: '?lan' });
      await button('Share').click();
      await button('Share over the internet').waitFor();
      expect(await page.getByText('HyperDHT').count()).toBe(0);
      await button('Share over the internet').click();
      await page.getByRole('alertdialog').getByText('through HyperDHT').waitFor();
      await page.getByRole('alertdialog').getByText('this computer is announced').waitFor();
      await button('Cancel').click();
      expect(await asked()).toEqual([]);
      await button('Share on this network').click();
      await page.getByText('Works on this Wi-Fi or office network').waitFor();
      const link = page.getByRole('textbox', { name: 'Invite link' });
      await expect.poll(() => link.inputValue()).toMatch(/^http:\/\/192\.0\.2\.14:4718\/#\/join\/v1\./);
      await page.getByText('Network details').click();
      await page.getByText('Hosted here, at 192.0.2.14:4718').waitFor();
      // The button that was pressed is gone, and the keys still belong to the dialog.
      await page.keyboard.press('Escape');
      await dialog('Share this meeting').waitFor({ state: 'detached' });
    });

    test('warns a host who leaves that the others sync through this computer', async () => {
      await openMeeting({ ownRelay: false, query: '?lan' });
      await button('Share').click();
      await button('Share on this network').click();
      await page.getByText('Manage sharing').waitFor();
      await page.evaluate(() => window.fake.member('Ben'));
      await button('Leave…').click();
      await page.getByText('This computer hosts the meeting.').waitFor();
    });

    test('warns somebody who leaves of changes that are not synced', async () => {
      await openMeeting({ query: '?shared' });
      await page.evaluate(() => window.fake.status({ state: 'live', peers: 2, unsent: 3 }));
      await button('Share').click();
      await page.getByText('Manage sharing').click();
      await button('Leave…').click();
      await page.getByText('3 changes not synced. Only what is synced before you leave').waitFor();
    });

    test('takes the relay of Settings', async () => {
      await openMeeting({ ownRelay: false, query: `?relay=${encodeURIComponent(RELAY)}` });
      await button('Share').click();
      await page.getByText('QR code').click();
      await page.getByRole('img', { name: /invite link/ }).waitFor();
      expect(await asked()).toEqual([`share ${RELAY}`]);
    });

    test('says what a new invite means before it makes one, and what leaving means before it leaves', async () => {
      await openMeeting({ query: '?shared' });
      await button('Share').click();
      const link = page.getByRole('textbox', { name: 'Invite link' });
      const first = await link.inputValue();
      await page.getByText('Manage sharing').click();
      await button('Reset links…').click();
      await page.getByText('keeps their access').waitFor();
      await button('Cancel').click();
      await expect.poll(() => link.inputValue()).toBe(first);
      await button('Reset links…').click();
      await button('Reset links').click();
      await page.getByText('Links reset.').first().waitFor();
      expect(await link.inputValue()).not.toBe(first);
      await button('Stop sharing…').click();
      await button('Stop sharing').click();
      await page.getByText('The sync server can’t be reached').waitFor();
      await button('Cancel').click();
      await button('Leave…').click();
      await page.getByText('The meeting stays on this device, but').waitFor();
      await button('Leave').click();
      await page.getByRole('button', { name: 'Only on this device' }).waitFor();
      expect((await asked()).slice(-2)).toEqual(['reset links', 'leave']);
    });
  });

  describe('the status chip', () => {
    test('takes back "Synced" at once, and names a number only when it stays', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await button('3 online · Synced').waitFor();
      await page.evaluate(() => window.fake.status({ state: 'live', peers: 2, unsent: 3 }));
      await button('3 online').waitFor();
      await page.clock.runFor(1_000);
      await button('3 online · Syncing 3 changes').waitFor();
      await live();
      await page.clock.runFor(400);
      await button('3 online · Synced').waitFor();
    });
  });

  describe('the Connection panel', () => {
    test('opens beside the clock, not over it, and gives the focus back', async () => {
      for (const width of [1440, 1100, 900]) {
        await page?.context().close();
        await openMeeting({ query: '?shared', width });
        await live();
        await button(/^3 online/).click();
        const panel = await dialog('Connection').boundingBox();
        const clock = await page.getByRole('timer').first().boundingBox();
        if (!panel || !clock) throw new Error(`Not on screen at ${width}`);
        const apart =
          panel.x + panel.width <= clock.x ||
          panel.y >= clock.y + clock.height ||
          panel.x >= clock.x + clock.width;
        expect(apart, `at ${width}`).toBe(true);
        expect(panel.y + panel.height).toBeLessThanOrEqual(900);
        await page.keyboard.press('Escape');
        await dialog('Connection').waitFor({ state: 'detached' });
        await expect
          .poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-label')))
          .toMatch(/^3 online/);
      }
    });

    test('leaves the minutes writable while it is open', async () => {
      await openMeeting({ query: '?shared', width: 1440 });
      await live();
      await button(/^3 online/).click();
      const minutes = minutesOf(page);
      await minutes.click({ position: { x: 60, y: 12 } });
      await page.keyboard.type('Written beside the panel. ');
      await minutes.getByText(/Written beside the panel\./).waitFor();
      await dialog('Connection').waitFor();
    });

    test('shows each person’s sync state, and its buttons work', async () => {
      await openMeeting({ query: '?shared' });
      await page.evaluate((relay) => {
        window.fake.status({ state: 'live', peers: 1, unsent: 2, hint: 'peer-dropped' });
        window.fake.people([
          { name: 'Rüya Aydın', path: 'relayed', rttMs: 310, upToDate: false },
          { name: 'Leila Sato', liveness: 'doubtful' },
        ]);
        window.fake.details({
          relays: [{ url: relay, state: 'up', members: 3 }],
          dropped: [{ device: 'device-9', name: 'Tomo Kimura', reason: 'invalid-update' }],
          counters: { strikes: 3 },
        });
      }, RELAY);
      await button('2 online · device blocked').click();
      const panel = dialog('Connection');
      await panel.getByText('A device sent invalid data.').waitFor();
      await panel.getByText('through a TURN server, catching up').waitFor();
      await panel.getByText(/^last seen \d+ s ago, reconnecting$/).waitFor();
      await panel.getByText('2 changes not synced').waitFor();
      await panel.getByText('This browser may clear the meeting').waitFor();
      await panel.getByText('Details', { exact: true }).click();
      await panel.getByText('connected, 3 connections to this meeting').waitFor();
      await expect.poll(() => panel.locator('[data-digest]').textContent()).toMatch(/^[0-9a-f]+$/);
      await button('Unblock').click();
      await button('Try now').click();
      await button('Copy report').click();
      await page.getByRole('region', { name: 'Messages' }).getByText('Report copied').waitFor();
      expect(await clipboard()).toContain('strikes: 3');
      expect(await clipboard()).not.toContain('Tomo');
      await panel.locator('label').filter({ hasText: 'Work offline' }).click();
      expect(await asked()).toEqual([`share ${RELAY}`, 'allow device-9', 'try now', 'offline']);
      await expect.poll(() => button('Try now').isDisabled()).toBe(true);
    });
  });

  test('a person without a name is shown as "Somebody", with an icon instead of initials', async () => {
    await openMeeting({ query: '?shared' });
    await live();
    await page.evaluate(() => window.fake.people([{ user: 'mara', name: '' }]));
    const here = page.getByRole('list', { name: 'People here' });
    await here.getByRole('button', { name: /^Somebody/ }).waitFor();
    await expect.poll(() => here.locator('svg').count()).toBe(1);
    expect(await here.textContent()).not.toContain('?');
    await page.getByRole('region', { name: 'Here now' }).getByText('Somebody', { exact: true }).waitFor();
    await page.getByRole('button', { name: /^3 online/ }).click();
    await dialog('Connection').getByText('Somebody', { exact: true }).waitFor();
  });

  test('a repair keeps both states, and each opens as a copy', async () => {
    await openMeeting({ query: '?shared' });
    await page.evaluate(() => window.fake.spoil());
    await page.clock.runFor(3_000);
    const notice = page.getByRole('region', { name: 'Notice' });
    await notice.getByRole('button', { name: 'Repair' }).click();
    await notice.getByText('Repaired.').waitFor();
    await notice.getByRole('button', { name: 'History' }).click();
    const versions = page.getByRole('listbox', { name: 'Versions' }).getByRole('option');
    await versions.filter({ hasText: 'Damaged version before repair' }).waitFor();
    await versions.filter({ hasText: 'Last good version before repair' }).click();
    await button('Open as a copy').click();
    await page.getByRole('heading', { name: 'Elsewhere' }).waitFor();
    expect(page.url()).toMatch(/copied/);
  });

  describe('a notice strip', () => {
    const offline = () => page.getByText('You are offline.', { exact: true });
    const cut = () => page.evaluate(() => window.fake.status({ state: 'offline', unsent: 12, since: null }));

    test('says that one is offline and leaves after twelve seconds; the chip stays', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await cut();
      await offline().waitFor();
      await page.getByRole('main', { name: 'Minutes' }).hover();
      await page.clock.runFor(13_000);
      await offline().waitFor({ state: 'detached' });
      await button('Offline · 12 changes not synced').waitFor();
    });

    test('stays while it is looked at', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await cut();
      await offline().hover();
      await page.clock.runFor(20_000);
      await expect.poll(() => offline().count()).toBe(1);
    });

    test('does not appear while a key is held down', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await page.keyboard.down('a');
      await cut();
      await button(/^Offline/).waitFor();
      await page.clock.runFor(1_000);
      expect(await offline().count()).toBe(0);
      await page.keyboard.up('a');
      await offline().waitFor();
    });

    test('does not tell of being offline by choice', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await button(/^\d online/).click();
      await page.locator('label').filter({ hasText: 'Work offline' }).click();
      await cut();
      await button(/^Offline/).waitFor();
      expect(await offline().count()).toBe(0);
    });

    test('leads to what was merged, which is stepped through by keys and leads to the item', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await page.evaluate(() => window.fake.merge());
      await page
        .getByRole('region', { name: 'Notice' })
        .getByText('Back online. 4 changes from 2 people merged.')
        .waitFor();
      await button('Show changes').click();
      const panel = dialog('Changes merged');
      await panel.getByText('4 changes from Mara Okafor and Tomo Kimura').waitFor();
      await page.keyboard.press(']');
      await page.keyboard.press(']');
      await panel.getByText('2 of 4').waitFor();
      await expect
        .poll(() => panel.locator('[aria-current]').textContent())
        .toContain('Could half of it run at night');
      await page.keyboard.press('[');
      await panel.getByText('1 of 4').waitFor();
      await expect.poll(() => panel.locator('[aria-current] del').first().textContent()).toContain('80');
      await panel.getByRole('link', { name: 'Open item' }).click();
      await page.waitForURL(/\/run\/[^/]+$/);
      await panel.waitFor();
    });

    test('is silent about a small merge, which the panel still lists', async () => {
      await openMeeting({ query: '?shared' });
      await live();
      await page.evaluate(() => window.fake.merge({ worthAStrip: false }));
      await button(/^\d online/).click();
      await page.getByText('4 changes from Mara Okafor and Tomo Kimura').waitFor();
      expect(await page.getByText('Back online.', { exact: true }).count()).toBe(0);
    });
  });

  describe.each(['light', 'dark'] as const)('in the %s theme', (colorScheme) => {
    test('axe finds nothing in any of it', async () => {
      await openMeeting({ query: '?shared', colorScheme });
      await page.evaluate((relay) => {
        window.fake.status({ state: 'live', peers: 1, unsent: 2, hint: 'other-version' });
        window.fake.people([
          { name: 'Rüya Aydın', rttMs: 310 },
          { name: 'Leila Sato', liveness: 'doubtful' },
        ]);
        window.fake.details({ relays: [{ url: relay, state: 'up', members: 3 }] });
        window.fake.log('Connected to relay.example.org', 'Rüya Aydın joined');
        window.fake.merge();
      }, RELAY);
      const found: string[] = [];
      const check = async (place: string) => {
        found.push(...(await violations(page)).map((violation) => `${place}: ${violation}`));
      };
      await page.getByText('Back online.', { exact: true }).waitFor();
      await check('merged strip');
      await button(/^2 online/).click();
      await dialog('Connection').getByText('Details', { exact: true }).click();
      await check('connection');
      await dialog('Connection').getByRole('button', { name: /^Show/ }).click();
      await dialog('Changes merged').waitFor();
      await page.keyboard.press(']');
      await check('merged');
      await button('Share').click();
      await page.getByText('QR code').click();
      await page.getByRole('img', { name: /invite link/ }).waitFor();
      await page.getByText('Manage sharing').click();
      await check('share');
      await button('Reset links…').click();
      await page.getByText('Reset invite links?').waitFor();
      await check('question');
      await button('Cancel').click();
      await page.keyboard.press('Escape');
      await page.evaluate(() => window.fake.status({ state: 'offline', unsent: 1 }));
      await page.getByText('You are offline.', { exact: true }).waitFor();
      await check('offline');
      await page.evaluate(() => {
        location.hash = '#/waiting';
      });
      await page.getByRole('heading', { name: 'Waiting for the meeting' }).waitFor();
      await check('waiting');
      expect(found).toEqual([]);
    });
  });
});

describe('joining', () => {
  let app: App;
  const invite = (title: string) => ({
    secret: crypto.getRandomValues(new Uint8Array(32)),
    meeting: `meeting-${Math.random().toString(36).slice(2)}` as MeetingId,
    title,
    relays: [`${app.url.replace('http', 'ws')}signal`],
  });

  afterEach(async () => {
    expect(app.problems).toEqual([]);
    await app.close();
  });

  test('by a link: the secret goes from the address, the name is asked once, and one waits for the others', async () => {
    app = await startApp();
    const code = encodeInvite(invite('Spring review'));
    page = await app.open(`#/join/${code}`);
    await page.getByText('Spring review').waitFor();
    await page.waitForURL(/#\/join$/);
    await button('Show invite').click();
    await expect.poll(() => page.getByRole('textbox', { name: 'Invite' }).inputValue()).toContain(code);
    await expect.poll(() => page.title()).toBe('Join a meeting - Quorum');
    await button('Join').click();
    await page.getByText('Enter your name.').waitFor();
    await page.getByRole('textbox', { name: 'Your name' }).fill('Jonas Lindqvist');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'Waiting for the meeting' }).waitFor();
    await page.waitForURL(/#\/m\/meeting-/);
    await page.getByRole('link', { name: 'Back' }).click();
    await page.getByRole('link', { name: /^Jonas Lindqvist/ }).waitFor();
    await page.getByRole('button', { name: 'Join with an invite' }).click();
    expect(await page.getByRole('textbox', { name: 'Invite' }).inputValue()).toBe('');
    await expect
      .poll(() => page.getByRole('textbox', { name: 'Your name' }).inputValue())
      .toBe('Jonas Lindqvist');
  });

  test('says what is wrong with an invite while it is pasted', async () => {
    app = await startApp();
    page = await app.open('#/m/unknown/run/item/line');
    await page.getByText('This link isn’t an invite. Ask the sender').waitFor();
    const place = page.url();
    await page.goto(`${app.url}#/series/${'a'.repeat(32)}`);
    await page.getByRole('heading', { name: 'This series is not on this device.' }).waitFor();
    await button('Join with an invite').click();
    const field = page.getByRole('textbox', { name: 'Invite' });
    const link = inviteLink(invite('Spring review'), app.url);
    await field.fill(place);
    await page.getByText('This link isn’t an invite.').waitFor();
    await field.fill('see you at the meeting');
    await page.getByText('No invite found.').waitFor();
    await field.fill(link.slice(0, -20));
    await page.getByText('This invite is incomplete.').waitFor();
    await field.fill(link.slice(0, -4) + (link.endsWith('AAAA') ? 'BBBB' : 'AAAA'));
    await page.getByText('missing or wrong characters').waitFor();
    await field.fill(
      `> Hello Jonas,\n> this is the link:\n> ${link.slice(0, 60)}\n> ${link.slice(60)}\n> Ines`,
    );
    await page.getByText('Spring review').waitFor();
    // The field gives way to the meeting's title, and passes the caret on.
    expect(await field.count()).toBe(0);
    await page.keyboard.press('Enter');
    await page.getByText('Enter your name.').waitFor();
  });

  test('by an invite pasted on Home, and again into a meeting that is here', async () => {
    app = await startApp();
    page = await app.open();
    await page.getByRole('button', { name: /^Join with an invite/ }).waitFor();
    const given = invite('Spring review');
    const paste = (pasted = given) =>
      page.evaluate((text) => {
        const data = new DataTransfer();
        data.setData('text/plain', text);
        document.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
      }, encodeInvite(pasted));
    await paste();
    await page.getByRole('textbox', { name: 'Your name' }).fill('Jonas Lindqvist');
    await button('Join').click();
    await page.getByRole('heading', { name: 'Waiting for the meeting' }).waitFor();
    await page.getByRole('link', { name: 'Back' }).click();
    await page.getByRole('button', { name: /^Join with an invite/ }).waitFor();
    await paste();
    await page.getByRole('heading', { name: 'Waiting for the meeting' }).waitFor();
    // A link that names another server, or a series, is not taken without a press.
    for (const more of [
      { relays: ['ws://127.0.0.1:9/signal'] },
      { series: { secret: invite('').secret, owner: given.secret }, owner: given.secret },
    ]) {
      await page.getByRole('link', { name: /^(Back|Home)$/ }).click();
      await page.getByRole('button', { name: /^Join with an invite/ }).waitFor();
      await paste({ ...given, ...more });
      await page.getByText('You’ve already joined this meeting.').waitFor();
    }
    await button('Show invite').click();
    const field = page.getByRole('textbox', { name: 'Invite' });
    await field.fill(encodeInvite({ ...given, secret: invite('').secret }));
    await page.getByText('You’re already waiting for this meeting with another invite.').waitFor();
    await field.fill(encodeInvite(given));
    await button('Open meeting').click();
    await page.getByRole('heading', { name: 'Waiting for the meeting' }).waitFor();
  });

  test('is reached by the palette, and the panel by its key', async () => {
    app = await startApp();
    page = await app.open();
    await page.getByRole('button', { name: /^New meeting/ }).click();
    await page.getByRole('textbox', { name: 'Meeting title' }).fill('Board meeting');
    await page.keyboard.press('Enter');
    await page.goto(page.url().replace(/plan$/, 'run/unknown'));
    await page
      .getByRole('region', { name: 'Messages' })
      .getByText('The linked item isn’t in this meeting')
      .waitFor();
    await page.keyboard.press(shortcut('connection'));
    await dialog('Connection').getByText('This meeting is only on this device.').waitFor();
    await page.keyboard.press(shortcut('connection'));
    await dialog('Connection').waitFor({ state: 'detached' });
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('share this');
    await page.keyboard.press('Enter');
    const link = page.getByRole('textbox', { name: 'Invite link' });
    await expect.poll(() => link.inputValue()).toContain('#/join/v2.');
    await page.keyboard.press('Escape');
    await dialog('Share this meeting').waitFor({ state: 'detached' });
    await page.keyboard.press('ControlOrMeta+k');
    await page.keyboard.type('join with');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { level: 1, name: 'Join a meeting' }).waitFor();
    expect(await violations(page)).toEqual([]);
  });

  test('Settings validates a sync server’s address, and Check tests the connection', async () => {
    app = await startApp();
    page = await app.open('#/settings');
    const field = page.getByRole('textbox', { name: 'Sync server for new invites' });
    await field.fill('not an address');
    await page.getByText('Enter a sync server address').waitFor();
    await expect.poll(() => button('Check').isDisabled()).toBe(true);
    await field.fill(app.url);
    await button('Check').click();
    await page.getByText(/^127\.0\.0\.1:\d+ responded in \d+ ms\.$/).waitFor();
    await page.reload();
    await page.getByRole('heading', { level: 1, name: 'Settings' }).waitFor();
    await expect.poll(() => field.inputValue()).toBe(`${app.url.replace('http', 'ws')}signal`);
    expect(await violations(page)).toEqual([]);
  });
});

async function violations(on: Page): Promise<readonly string[]> {
  // Colours are measured where they stand: nothing may still be fading in.
  await on.evaluate(() =>
    Promise.all(document.getAnimations().map((animation) => animation.finished.catch(() => {}))),
  );
  return runAxe(on, { iframes: false });
}
