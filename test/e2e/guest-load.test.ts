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
    let sendApp = (): void => {};
    const sent = new Promise<void>((resolve) => {
      sendApp = resolve;
    });
    await page.route('**/assets/index-*.js', (route) => sent.then(() => route.continue()));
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

test('a guest loads the editor before joining, the meeting after it, and everything else last', async () => {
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
  const guest = await other.context.newPage();
  const asked: string[] = [];
  guest.on('request', (request) => asked.push(request.url()));
  guest.on('websocket', () => asked.push('socket'));
  await guest.exposeFunction('onPrecache', () => asked.push('precache'));
  await guest.addInitScript('navigator.serviceWorker.register = () => new Promise(() => onPrecache())');
  // What the other views share never arrives.
  await guest.route('**/assets/shared-*.js', () => {});
  let sendEditor = (): void => {};
  const editor = new Promise<void>((resolve) => {
    sendEditor = resolve;
  });
  await guest.route('**/assets/live-editor-*.js', (route) => editor.then(() => route.continue()));
  await guest.clock.install();
  await guest.goto(link, { waitUntil: 'commit' });

  await guest.getByLabel('Your name').fill('Ines');
  await guest.getByRole('button', { name: 'Show invite' }).waitFor();
  await guest.clock.fastForward(30_000);
  await guest.getByLabel('Your name').fill('Ines Maur');
  expect(asked).toContainEqual(expect.stringContaining('/live-editor-'));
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
