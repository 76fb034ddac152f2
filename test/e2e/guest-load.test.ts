import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { encodeInvite } from '../../shared/invite/invite-code.ts';
import { startApp } from './support/app.ts';
import { PEER_FLAGS } from './support/bundled-page.ts';
import { appendToMinutes, inviteLink, minutesOf } from './support/meeting.ts';

test('a guest can enter a name and press Join before the app has arrived', async () => {
  const app = await startApp({ locale: 'de-DE' });
  onTestFinished(() => app.close());
  const relays = [`${app.url.replace('http', 'ws')}signal`];
  const invite = {
    secret: new Uint8Array(32).fill(7),
    meeting: 'meeting-1' as never,
    title: 'Spring review',
    relays,
  };
  const link = `${app.url}#/join/${encodeInvite(invite)}`;
  const arrive = async () => {
    const page = await app.context.newPage();
    const sendApp = await holdBack(page, 'index');
    await page.goto(link, { waitUntil: 'commit' });
    const name = page.getByLabel('Ihr Name');
    await name.waitFor();
    return { page, name, sendApp };
  };

  const typing = await arrive();
  await typing.page.keyboard.type('Ins');
  await typing.page.keyboard.press('ArrowLeft');
  const top = () => typing.name.evaluate((field) => field.getBoundingClientRect().top);
  const before = await top();
  typing.sendApp();
  await typing.page.getByText(invite.title).waitFor();
  await typing.page.keyboard.type('e');
  expect(await typing.name.inputValue()).toBe('Ines');
  expect(Math.abs((await top()) - before)).toBeLessThan(16);

  const quick = await arrive();
  await quick.page.keyboard.type('Ines');
  await quick.page.keyboard.press('Enter');
  quick.sendApp();
  await quick.page.waitForURL(/#\/m\//);
});

/** The host of a running meeting, and a guest's blank page in another browser. */
async function hostAndGuest(): Promise<{ host: Page; link: string; guest: Page }> {
  const served = await serveApp(0);
  onTestFinished(() => served.close());
  const app = await startApp({ served, flags: PEER_FLAGS });
  onTestFinished(() => app.close());
  const host = await app.open();
  await host
    .getByRole('button', { name: /^Start now/ })
    .first()
    .click();
  await appendToMinutes(host, 'From the host');
  const link = await inviteLink(host);

  const other = await startApp({ served, flags: PEER_FLAGS });
  onTestFinished(() => other.close());
  return { host, link, guest: await other.context.newPage() };
}

/** Holds back a chunk until the returned function is called. */
async function holdBack(page: Page, chunk: string): Promise<() => void> {
  let send = (): void => {};
  const sent = new Promise<void>((resolve) => {
    send = resolve;
  });
  await page.route(`**/assets/${chunk}-*.js`, (route) => sent.then(() => route.continue()));
  return send;
}

test('a guest loads the editor before joining, the meeting after it, and everything else last', async () => {
  const { host, link, guest } = await hostAndGuest();
  const asked: string[] = [];
  guest.on('request', (request) => asked.push(request.url()));
  guest.on('websocket', () => asked.push('socket'));
  await guest.exposeFunction('onPrecache', () => asked.push('precache'));
  await guest.addInitScript('navigator.serviceWorker.register = () => new Promise(() => onPrecache())');
  // What the other views share never arrives.
  await guest.route('**/assets/shared-*.js', () => {});
  const sendEditor = await holdBack(guest, 'live-editor');
  await guest.clock.install();
  await guest.goto(link, { waitUntil: 'commit' });

  await guest.getByLabel('Your name').fill('Ines');
  await guest.getByRole('button', { name: 'Show invite' }).waitFor();
  await expect.poll(() => asked).toContainEqual(expect.stringContaining('/live-editor-'));
  await guest.clock.fastForward(30_000);
  await guest.getByLabel('Your name').fill('Ines Maur');
  expect(asked.filter((each) => /^socket|^precache|\/shared-|-worker-/.test(each))).toEqual([]);

  sendEditor();
  // Half a minute has passed, so the page prepares for working offline. The other views still wait for the meeting.
  await expect.poll(() => asked).toContain('precache');
  await guest.getByLabel('Your name').fill('Ines Maurer');
  expect(asked).not.toContainEqual(expect.stringContaining('/shared-'));
  await guest.getByRole('button', { name: 'Join', exact: true }).click();
  await minutesOf(guest).getByText('From the host').waitFor();
  await appendToMinutes(guest, ' and the guest');
  await minutesOf(host).getByText('and the guest').waitFor();
  await expect.poll(() => asked).toContainEqual(expect.stringContaining('/shared-'));
  // The manual's pictures are left to the service worker.
  expect(asked.filter((each) => /\/assets\/.*\.png$/.test(each))).toEqual([]);
});

test('a quick guest reads the minutes without the editor, and what is typed meanwhile arrives', async () => {
  const { host, link, guest } = await hostAndGuest();
  const asked: string[] = [];
  guest.on('request', (request) => asked.push(request.url()));
  let sockets = 0;
  guest.on('websocket', (socket) => socket.url().includes('/sync') && sockets++);
  const sendMeeting = await holdBack(guest, 'meeting-frame');
  const sendEditor = await Promise.all(
    ['live-editor', 'editing', 'prosemirror-model'].map((chunk) => holdBack(guest, chunk)),
  );
  await guest.goto(link, { waitUntil: 'commit' });
  await guest.getByLabel('Your name').fill('Ines');
  await guest.keyboard.press('Enter');

  // The socket does not wait for the meeting's frame, and the view does not share the link with it.
  await expect.poll(() => sockets).toBe(1);
  expect(asked.filter((each) => /\/(?:run-view|live-editor)-/.test(each))).toEqual([]);
  sendMeeting();
  const minutes = guest.locator('[data-current-minutes]');
  await minutes.getByText('From the host').click();
  await guest.keyboard.type('Early');
  await appendToMinutes(host, ' again');
  await minutes.getByText('From the host again').waitFor();
  expect(asked).not.toContainEqual(expect.stringContaining('/shared-'));

  for (const send of sendEditor) send();
  await minutesOf(guest).waitFor();
  await guest.keyboard.type(' words');
  await minutesOf(host).getByText('Early words').waitFor();
});
