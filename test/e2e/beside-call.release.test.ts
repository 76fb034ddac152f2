// Run in a narrow window, and notices that leave the line being typed alone. Their order is tested in ui/notices.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { inviteLink, minutesOf, openView, selectedItem } from './support/meeting.ts';
import { forgetFailedRequests } from './support/offline.ts';
import { openSample } from './support/sample-meeting.ts';
import { button, join, toggleOffline } from './support/team.ts';

const NARROW = { width: 455, height: 768 };
/** Four hours after the sample meeting's planned start, so that Start asks whether to move the agenda. */
const LATE = '2026-03-10T20:00:00Z';

let apps: App[] = [];
let host: Page;
let guest: Page;

beforeAll(async () => {
  const first = await startApp({ viewport: NARROW });
  apps = [await startApp({ viewport: NARROW, served: { url: first.url, close: async () => {} } }), first];
  for (const app of apps) await app.context.clock.install({ time: LATE });
  host = await first.open();
  await host.getByRole('heading', { level: 1 }).waitFor();
  await openSample(host);
  guest = await (apps[0] as App).open(new URL(await inviteLink(host)).hash);
  await join(guest, 'Hugo');
  for (const page of [host, guest]) await openView(page, 'Run');
  await button(host, /^Start: /).click();
  await button(host, /^Next: /).waitFor();
  // The toast of the start runs out, and the question about the times has its turn.
  await host.clock.runFor(10_000);
});
afterAll(async () => {
  // The host ends offline, and reports failed connections for as long as its page is open.
  await host?.close();
  for (const app of apps) {
    forgetFailedRequests(app);
    await app.close();
  }
});

const notices = (page: Page): Locator => page.locator('[data-notices] > *');
const messages = (page: Page): Locator =>
  page.locator('[data-notices] > *, [data-toasts] > *').filter({ visible: true });
const barOf = (page: Page): Locator => page.getByRole('region', { name: 'Clock' });
const edges = (part: Locator): Promise<{ top: number; bottom: number; right: number }> =>
  part.evaluate((element) => element.getBoundingClientRect().toJSON());
/** Once the page has been laid out, and resize observers have run. */
const caretTop = (page: Page): Promise<number | undefined> =>
  page.evaluate(async () => {
    await new Promise((done) => new ResizeObserver(done).observe(document.body));
    return getSelection()?.getRangeAt(0).getClientRects()[0]?.top;
  });

test.each([455, 360])(
  'at %i px, one bar holds item, timer and Next, and the minutes follow',
  async (width) => {
    await host.setViewportSize({ ...NARROW, width });
    await button(host, 'Keep times').waitFor();
    const bar = host.getByRole('region', { name: 'Clock' });
    const row = await edges(bar);
    expect(row.bottom - row.top).toBeLessThan(50);
    for (const part of [
      bar.getByText('Welcome and code of conduct'),
      bar.getByRole('timer'),
      bar.getByRole('button', { name: /^Next/ }),
      bar.getByRole('button', { name: 'People and pace' }),
    ]) {
      const { bottom, right } = await edges(part);
      expect(bottom).toBeLessThanOrEqual(row.bottom);
      expect(right).toBeLessThanOrEqual(width);
    }
    // Only the running item's heading, facts and preparation notes come between.
    const head = await edges(selectedItem(host).locator('> :first-child'));
    const notes = await edges(host.locator('[data-capped]'));
    expect(notes.bottom - notes.top).toBeLessThanOrEqual(NARROW.height / 4);
    expect((await edges(minutesOf(host))).top - (notes.bottom - notes.top)).toBeLessThanOrEqual(
      200 + head.bottom - head.top,
    );
    expect(await host.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  },
);

test('the running item shows its presenter and its preparation', async () => {
  await selectedItem(host).getByText('Wanda Ferro').waitFor();
  await host.getByRole('region', { name: 'Preparation', exact: true }).waitFor();
});

test('a notice makes way for the caret', async () => {
  await minutesOf(host).click();
  await host.keyboard.type(`${'a\n'.repeat(26)}Last`);
  const notice = await edges(notices(host));
  const typed = Number(await caretTop(host));
  expect(typed + 20).toBeLessThan(notice.top);
  await host.getByRole('main').evaluate((main, by) => main.scrollBy(0, by), typed - notice.top - 10);
  await expect.poll(async () => (await edges(notices(host))).bottom).toBeLessThan(NARROW.height / 2);
});

test.each([360, 1440])(
  'at %i px, a colleague’s Next brings no second notice, and the line being typed stays',
  async (width) => {
    await guest.setViewportSize({ ...NARROW, width });
    const question = guest.getByRole('button', { name: 'Confirm' });
    await question.waitFor();
    await minutesOf(guest).click({ position: { x: 5, y: 5 } });
    await guest.keyboard.type('Typing');
    const before = await caretTop(guest);
    expect(before).toBeGreaterThan(0);

    await button(host, /^Next: /).click();
    await guest.locator('[data-waiting-label]').waitFor();
    expect(await notices(guest).count()).toBe(1);
    expect(await caretTop(guest)).toBe(before);
    if (width === 360) {
      const current = await barOf(host).locator('[title]').first().textContent();
      expect(current).not.toContain('Welcome');
      await barOf(guest).getByText(`Timer: ${current}`).waitFor();
      expect(await barOf(guest).locator('[title]').first().textContent()).toBe('Welcome and code of conduct');
    }

    await button(host, 'Undo').last().click();
    await guest.locator('[data-waiting-label]').waitFor({ state: 'detached' });
    expect(await caretTop(guest)).toBe(before);
  },
);

test('the sidebar closes on Escape and on typing, wherever the focus is', async () => {
  const sidebar = host.getByRole('complementary');
  const opener = button(host, 'People and pace');
  for (const key of ['Escape', 'x']) {
    await opener.click();
    await sidebar.getByRole('button', { name: '+5 min' }).click();
    await minutesOf(host).and(host.locator(':focus')).waitFor();
    await host.keyboard.press(key);
    await sidebar.waitFor({ state: 'detached' });
  }
  await opener.click();
  await sidebar.getByRole('button', { name: 'Pause' }).press('Escape');
  await opener.and(host.locator(':focus')).waitFor();
  expect(await sidebar.count()).toBe(0);
});

test('while paused, Resume is in the bar, and Next stays in its place', async () => {
  const next = barOf(host).getByRole('button', { name: /^Next/ });
  const place = await next.boundingBox();
  await button(host, 'People and pace').click();
  await host.getByRole('complementary').getByRole('button', { name: 'Pause' }).click();
  await host.keyboard.press('Escape');
  const resume = barOf(host).getByRole('button', { name: 'Resume' });
  await resume.waitFor();
  expect(await next.boundingBox()).toEqual(place);
  await resume.press('Enter');
  await barOf(host).getByRole('button', { name: 'Pause' }).and(host.locator(':focus')).waitFor();
});

test('toasts take turns with each other and with notices, clear of the caret, and keep their Undo', async () => {
  const shown = (): Promise<string[]> => messages(host).allTextContents();
  await host.setViewportSize({ width: 360, height: 640 });
  // A direct connection to the guest would outlast the host's network.
  await toggleOffline(guest);
  await button(host, /^2 online/).waitFor({ state: 'detached' });
  // From here on, time passes only when the test says so.
  await host.clock.pauseAt('2026-03-10T20:30:00Z');
  await host.clock.runFor(30_000);
  await button(host, /^Next: /).click();
  await host.clock.runFor(500);
  await minutesOf(host).click();
  await host.keyboard.type(`${'a\n'.repeat(26)}Last`);
  await host.keyboard.press(shortcut('addFive'));
  await expect.poll(shown).toEqual([expect.stringContaining('Added 5 min')]);

  const toast = await edges(messages(host));
  const typed = Number(await caretTop(host));
  expect(typed + 20).toBeLessThan(toast.top);
  await host.getByRole('main').evaluate((main, by) => main.scrollBy(0, by), typed - toast.top - 10);
  await expect.poll(async () => (await edges(messages(host))).bottom).toBeLessThan(320);
  expect((await edges(messages(host))).top).toBeGreaterThan((await edges(barOf(host))).bottom);

  await host.context().setOffline(true);
  await expect.poll(() => host.evaluate(() => navigator.onLine)).toBe(false);
  await host.clock.runFor(5_000);
  await expect.poll(shown).toEqual([expect.stringContaining('offline')]);
  await host.clock.runFor(12_000);
  await expect.poll(shown).toEqual([expect.stringContaining('Added 5 min')]);
  await host.clock.runFor(10_000);
  await expect.poll(shown).toEqual([expect.stringMatching(/^Moved on to .*Undo/)]);
  await button(host, 'Close message').click();
  await expect.poll(shown).toEqual([expect.stringContaining('Keep times')]);
});
