// Tabs that Chromium really throttles and freezes. The first test takes nine minutes of real time.
// QUORUM_TAB_BUILD names another dist/renderer to test.
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Page } from 'playwright-core';
import type { Page as GuestPage } from 'puppeteer-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { optionalTool } from '../../build/scripts/tools.ts';
import { MINUTE } from '../../shared/domain/time.ts';
import { startApp } from './support/app.ts';
import { appendToMinutes, inviteLink } from './support/meeting.ts';
import { startThrottledBrowser } from './support/throttled-browser.ts';

const XVFB = optionalTool(['Xvfb'], ['xvfb']);
const NOTIFICATIONS = 'Notifications on this device';
/** By how much the hidden tab may differ from the visible one. */
const TOLERANCE_MS = 2_000;
/** Each begins its alert's text. They are due 6:40, 7:00, 7:00 and 8:00 into the meeting. */
const ALERTS = ['Wrap up', 'Last minute', 'Your item “Roof”', 'Time is up'];

/** What happened in a page, and when. */
type Events = readonly (readonly [what: string, at: number])[];

/** An init script. Records notifications, each connection to the relay, and the ticks of an ordinary timer. */
function recordEvents(): void {
  const events: Events[number][] = [];
  const record = (what: string) => events.push([what, Date.now()]);
  class Recorded extends EventTarget {
    static permission = 'granted';
    static requestPermission = async () => 'granted';
    constructor(_: string, { body }: { body: string }) {
      super();
      record(body);
    }
  }
  Object.assign(window, { events, Notification: Recorded });
  // A window that has the focus shows no notification.
  document.hasFocus = () => false;
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL) {
      super(url);
      if (this.url.endsWith('/sync'))
        this.addEventListener('message', () => record('connected'), { once: true });
    }
  };
  document.addEventListener('visibilitychange', () => record(document.visibilityState));
  setInterval(() => record('tick'), 1_000);
}

/** A proxy on loopback. After `drop`, the WebSockets that were open pass nothing and never close; new ones work. */
async function startLine(target: string): Promise<{ readonly url: string; drop(): void }> {
  const sockets = new Set<Socket>();
  const cuts: (() => void)[] = [];
  const server = createServer((near) => {
    const far = connect(Number(new URL(target).port), '127.0.0.1');
    let isCut = false;
    near.once('data', (head) => /upgrade: websocket/i.test(String(head)) && cuts.push(() => (isCut = true)));
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(from);
      from.on('data', (data) => isCut || to.write(data));
      from.on('close', () => isCut || to.end());
      from.on('error', () => from.destroy());
    }
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    drop: () => cuts.forEach((cut) => void cut()),
  };
}

async function planMeeting(chair: Page): Promise<void> {
  await chair.getByRole('textbox', { name: 'Name' }).fill('Ada');
  await chair.getByRole('switch', { name: NOTIFICATIONS }).press('Space');
  await chair.getByRole('link', { name: 'Home' }).click();
  await chair
    .getByRole('button', { name: /New meeting/ })
    .first()
    .click();
  for (const line of ['News 8m', 'Budget 4m', 'Roof 5m @Ada @Ben']) {
    await chair.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
    await chair.keyboard.press('Enter');
  }
  await chair.getByRole('row', { name: /Roof/ }).first().waitFor();
}

async function joinAsGuest(guest: GuestPage, invite: string): Promise<void> {
  await guest.goto(new URL('/#/settings', invite).href);
  await (await guest.waitForSelector(`aria/${NOTIFICATIONS}[role="switch"]`))?.press('Space');
  await guest.waitForSelector('[role=switch]:checked');
  await guest.goto(invite);
  await guest.locator('aria/Your name[role="textbox"]').fill('Ben');
  await guest.locator('aria/Join[role="button"]').click();
  await guest.locator('xpath///nav//a[contains(., "Run")]').click();
}

async function untilListed(page: GuestPage, title: string): Promise<void> {
  const rows = () => page.$$eval('tr, [role=row]', (all) => all.map((row) => row.outerHTML).join());
  await expect.poll(async () => (await rows()).includes(title), { message: title }).toBe(true);
}

/** Resolves when the item is on the disk. */
async function addItem(page: GuestPage, title: string): Promise<void> {
  await page.locator('aria/Add an item[role="textbox"]').click();
  await page.keyboard.type(`${title} 5m\n`);
  await untilListed(page, title);
  await page.waitForSelector('::-p-text(Saved on this device)');
}

const timesOf = (events: Events, what: string, from = 0): readonly number[] =>
  events.filter(([text, at]) => text.startsWith(what) && at >= from).map(([, at]) => at);

test('a throttled tab alerts and reconnects as a visible one does', { timeout: 15 * MINUTE }, async ({
  skip,
}) => {
  if (!XVFB) return skip('Xvfb is not installed');
  const served = await serveApp(0, process.env.QUORUM_TAB_BUILD);
  onTestFinished(() => served.close());
  const line = await startLine(served.url);
  const app = await startApp({ served: { ...served, url: line.url } });
  onTestFinished(() => app.close());
  const browser = await startThrottledBrowser(XVFB);
  const guest = await browser.newPage();
  // A WebRTC link, or an attempt at one, would put the throttling off.
  await guest.evaluateOnNewDocument('delete window.RTCPeerConnection');
  await app.context.addInitScript(recordEvents);
  await guest.evaluateOnNewDocument(recordEvents);
  const chair = await app.open('#/settings');
  const seen = () => chair.evaluate('events') as Promise<Events>;
  const unseen = () => guest.evaluate('events') as Promise<Events>;

  await planMeeting(chair);
  await joinAsGuest(guest, await inviteLink(chair));
  await chair.getByRole('button', { name: 'Start meeting' }).first().click();
  await guest.waitForFunction('/^[0-7]:\\d\\d$/.test(document.querySelector("[role=timer]")?.textContent)');
  await (await browser.newPage()).bringToFront();
  await expect.poll(() => guest.evaluate('document.visibilityState')).toBe('hidden');
  const [hiddenAt = 0] = timesOf(await unseen(), 'hidden').slice(-1);

  await expect
    .poll(async () => timesOf(await seen(), 'Time is up'), { timeout: 9 * MINUTE, interval: 1_000 })
    .toHaveLength(1);
  const droppedAt = Date.now();
  line.drop();
  await appendToMinutes(chair, 'written after the drop');
  const hasArrived = await guest
    .waitForFunction('document.body.textContent.includes("written after the drop")', { polling: 'mutation' })
    .then(
      () => true,
      () => false,
    );
  expect.soft(hasArrived, 'what was written after the drop arrives').toBe(true);

  const [visible, hidden] = [await seen(), await unseen()];
  const from = hiddenAt + 6 * MINUTE;
  expect(timesOf(hidden, 'visible', hiddenAt), 'the tab stayed hidden').toEqual([]);
  expect
    .soft(timesOf(hidden, 'tick', from).length, 'ordinary timers ran once a minute')
    .toBeLessThanOrEqual(Math.ceil((Date.now() - from) / MINUTE));
  for (const what of [...ALERTS, 'connected']) {
    const [due = Number.NaN, came = Number.POSITIVE_INFINITY] = [visible, hidden].map(
      (events) => timesOf(events, what, what === 'connected' ? droppedAt : from)[0],
    );
    console.log(`${what}: ${due - hiddenAt} ms after hiding, and ${came - due} ms later in the hidden tab`);
    expect.soft(Math.abs(came - due), what).toBeLessThanOrEqual(TOLERANCE_MS);
  }
  expect.soft(await guest.evaluate('navigator.locks.query()')).toMatchObject({
    held: expect.arrayContaining([expect.objectContaining({ name: 'quorum:running' })]),
  });
});

test('a frozen tab does not keep another from saving, and catches up when it resumes', async ({ skip }) => {
  if (!XVFB) return skip('Xvfb is not installed');
  const served = await serveApp(0, process.env.QUORUM_TAB_BUILD);
  onTestFinished(() => served.close());
  const browser = await startThrottledBrowser(XVFB);
  const frozen = await browser.newPage();
  await frozen.evaluateOnNewDocument('document.onfreeze = () => (window.wasFrozen = true)');
  await frozen.goto(served.url);
  await frozen.locator('::-p-text(New meeting)').click();
  await addItem(frozen, 'News');
  const writer = await browser.newPage();
  await writer.goto(frozen.url());
  await addItem(writer, 'Hiring');

  const chrome = await frozen.createCDPSession();
  await chrome.send('Page.setWebLifecycleState', { state: 'frozen' });
  for (const title of ['Budget', 'Gutters', 'Parking']) await addItem(writer, title);
  await chrome.send('Page.setWebLifecycleState', { state: 'active' });
  expect(await frozen.evaluate('window.wasFrozen')).toBe(true);
  await untilListed(frozen, 'Parking');
});
