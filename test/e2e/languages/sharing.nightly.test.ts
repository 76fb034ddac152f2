import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { bundlePage } from '../support/bundled-page.ts';
import { withoutOwnRelay } from '../support/offline.ts';
import { byRole, checkScreen, LOCALE, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

const PHONE = { width: 390, height: 844 };
const DESKTOP = { width: 1280, height: 800 };
/** A device is named after its browser and system. */
const DEVICE_NAME = ['Chrome', 'Linux', 'macOS', 'Windows'];
const press = (page: Page, key: MessageKey): Promise<void> =>
  page
    .getByRole('button', { name: t(key), exact: true })
    .last()
    .click();
const unfold = (page: Page, key: MessageKey): Promise<void> =>
  page.locator('summary', { hasText: t(key) }).click();

async function check(page: Page, screen: string, key: MessageKey, names?: string[]): Promise<void> {
  await page.getByText(t(key)).first().waitFor();
  await checkScreen(page, `share-${screen}`, names);
}

async function checkBothSizes(page: Page, screen: string, key: MessageKey): Promise<void> {
  await check(page, screen, key);
  await page.setViewportSize(PHONE);
  await check(page, `${screen}-phone`, key);
  await page.setViewportSize(DESKTOP);
}

test('sharing, joining and removing', async () => {
  const { app, page } = await startTour();
  await tourSample(page);
  await tourView(page, 'actions');
  await page.locator('[data-connection-chip]').click();
  await check(page, 'private', 'share.state.local');
  await press(page, 'share.title');
  const { hash } = new URL(await byRole(page, 'textbox', 'share.link.label').inputValue());
  await press(page, 'share.link.copy');
  await check(page, 'unnamed', 'share.members.empty');
  await byRole(page, 'textbox', 'common.yourName').fill(own('Ana Lima'));
  await press(page, 'share.link.series.offer');
  await press(page, 'share.link.series.copy');
  await checkScreen(page, 'share-scope');

  const { page: guest } = await startTour({ served: { url: app.url, close: async () => {} } });
  await guest.goto(`${app.url}#/join`);
  await press(guest, 'share.join.submit');
  await check(guest, 'join-empty', 'share.join.inviteRequired');
  await byRole(guest, 'textbox', 'share.invite').fill(hash);
  await press(guest, 'share.join.submit');
  await checkBothSizes(guest, 'join', 'share.join.nameRequired');
  const name = own('Ben Osei');
  await byRole(guest, 'textbox', 'common.yourName').fill(name);
  await press(guest, 'share.join.submit');
  await tourView(guest, 'actions');
  await byRole(guest, 'list', 'share.presence.here')
    .getByRole('button', { name: own('Ana Lima') })
    .waitFor();

  await checkBothSizes(page, 'members', 'share.members.here');
  for (const question of ['reset', 'stop', 'leave'] as const) {
    await press(page, `share.${question}.open`);
    await check(page, question, `share.${question}.title`);
    await press(page, 'common.cancel');
  }
  await press(page, 'app.menu.erase');
  await checkBothSizes(page, 'erase', 'history.erase.server');
  await press(page, 'history.erase.confirm');
  await page.getByText(t('history.erase.done')).first().waitFor();
  await byRole(page.getByRole('dialog'), 'button', 'common.removeNamed', { name }).click();
  await check(page, 'remove', 'share.change.others');
  await press(page, 'common.remove');
  await guest.getByText(t('app.readOnly.removed')).waitFor();
  await guest.locator('[data-connection-chip]').click();
  await guest.getByText(t('share.panel.workOffline')).waitFor();
  expect(await guest.getByText(t('share.panel.synced')).count()).toBe(0);
  await press(guest, 'share.panel.share');
  await check(guest, 'removed', 'share.ended.keep');

  await page.goto(`${app.url}#/devices`);
  await checkBothSizes(page, 'devices', 'share.devices.lead');
  for (const [open, shown] of [
    ['add', 'add.how'],
    ['recovery.show', 'recovery.keep'],
    ['replace', 'lost.code'],
    ['enter', 'enter.title'],
  ] as const) {
    await press(page, `share.devices.${open}`);
    await check(page, `devices-${open}`, `share.devices.${shown}`, DEVICE_NAME);
    await page.keyboard.press('Escape');
  }
});

test('hosting and connection states, with the others played by the test', async () => {
  const bundled = await bundlePage('test/renderer/features/share/page');
  onTestFinished(bundled.close);
  const page = await (await bundled.browser.newContext({ locale: LOCALE, viewport: DESKTOP })).newPage();
  await withoutOwnRelay(page);
  await page.goto(`${bundled.url}?lan&bare=${own('Review')}`);
  const chip = page.locator('[data-connection-chip]');
  await chip.click();
  await press(page, 'share.title');
  await checkBothSizes(page, 'ways', 'share.first.lead');
  await press(page, 'share.hosting.shareInternet');
  await check(page, 'internet', 'share.hosting.internetConfirm');
  await press(page, 'common.cancel');
  await press(page, 'share.hosting.shareLan');
  await unfold(page, 'share.link.qr');
  await unfold(page, 'share.network.title');
  await byRole(page, 'textbox', 'share.move.label').fill('? ?');
  await press(page, 'share.move.submit');
  await check(page, 'network', 'share.move.label');
  await press(page, 'common.close');

  await page.evaluate((name) => {
    const paths = ['direct', 'direct', 'relayed', 'through-peer', 'server', 'unknown', 'direct'] as const;
    window.fake.people(paths.map((path, n) => ({ name: `${name} ${n}`, path, rttMs: 30, upToDate: n < 3 })));
    window.fake.details({
      relays: [{ url: 'wss://relay.example.org/signal', state: 'up', members: 8 }],
      dropped: [{ device: 'device-9', name, reason: 'invalid-update' }],
      counters: { directLinks: 6, bytesSent: 123_456 },
    });
    window.fake.status({ state: 'live', peers: 7, unsent: 2, unsentFiles: 1, hint: 'peer-dropped' });
  }, own('Tomo'));
  await byRole(page, 'button', 'share.presence.more', { count: 2 }).click();
  await byRole(page, 'dialog', 'share.presence.moreHere').waitFor();
  await checkScreen(page, 'share-people');
  await page.keyboard.press('Escape');
  await chip.click();
  await checkBothSizes(page, 'connection', 'share.hint.peer-dropped.text');
  await unfold(page, 'share.details.title');
  await byRole(page, 'button', 'share.details.copyReport').scrollIntoViewIfNeeded();
  await check(page, 'details', 'share.details.blocked');

  await page.evaluate(
    (text) =>
      window.fake.merge({
        authors: [text],
        changes: [{ item: null, place: text, kind: 'added', before: '', after: text }],
      }),
    own('Tomo'),
  );
  await press(page, 'common.show');
  await check(page, 'merged', 'share.merge.title');
  await press(page, 'common.close');
  await page.evaluate(() => window.fake.status({ state: 'offline', unsent: 12 }));
  await checkBothSizes(page, 'offline', 'share.notice.offlineHint');
  await page.goto(page.url().replace(/#.*/, '#/waiting'));
  await checkBothSizes(page, 'waiting', 'share.waiting.noServer');
});
