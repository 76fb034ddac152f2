// Where a series' link leads in later weeks, for each kind of person who clicks it. The pages are on plain HTTP.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type ServedApp, serveApp } from '../../build/scripts/serve.ts';
import type { App } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { appendToMinutes, minutesOf, openView } from './support/meeting.ts';
import { button, join, startMember } from './support/team.ts';
import {
  copyLink,
  meetingOf,
  pressTimer,
  skipTo,
  startWeekly,
  untilSynced,
  WEEKS,
} from './support/weekly-team.ts';

let served: ServedApp;
let apps: Record<'ana' | 'ben' | 'vic' | 'gus', App>;
const links = { edit: '', view: '', single: '' };
let first: string | undefined;

beforeAll(async () => {
  served = await serveApp(0);
  const start = () => startMember(served, { viewport: { width: 960, height: 800 } });
  apps = { ana: await start(), ben: await start(), vic: await start(), gus: await start() };
  for (const { context } of Object.values(apps)) await context.clock.install({ time: WEEKS[0] });
});
afterAll(() => Promise.all(Object.values(apps).map((app) => app.close())).finally(served.close));

const later = (time: string) =>
  skipTo(
    time,
    Object.values(apps).map(({ context }) => context),
  );
const notice = (page: Page, text: string | RegExp) =>
  page.getByRole('region', { name: 'Notice' }).getByText(text);
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const toast = (page: Page, text: string) => page.locator('[data-toasts]').getByText(text);

test('Join shows the title and asks for a name, and shows the invite and its server only on request', async () => {
  const ana = await apps.ana.open();
  await startWeekly(ana, 'Week one\n');
  first = meetingOf(ana);
  await button(ana, 'Share').click();
  links.edit = await copyLink(ana);
  await button(ana, 'Share').click();
  await button(ana, /Can edit/).click();
  await ana.getByRole('option', { name: 'Can view' }).click();
  links.view = await copyLink(ana);
  await button(ana, 'Share').click();
  links.single = await copyLink(ana, 'Copy guest link');

  const vic = await apps.vic.open(links.view);
  await vic.getByText('You can view', { exact: true }).waitFor();
  await vic.getByText('only while the computer that shares it is online').waitFor();
  expect(await vic.getByRole('textbox').count()).toBe(1);
  expect(await vic.locator('main').textContent()).not.toContain('relay.test');
  expect(await axeViolations(vic)).toEqual([]);
  await button(vic, 'Show invite').click();
  expect(await vic.locator(':focus').inputValue()).toContain(links.view.split('/').at(-1));
  await vic.getByText(/Syncs through relay\.test/).waitFor();
  await join(vic, 'Vic');
  await join(await apps.gus.open(links.single), 'Gus');
  await openView(ana, 'Run');
  await pressTimer(ana, /^End meeting/);
  await untilSynced(ana);
  await vic.evaluate(() => location.assign('#/'));
  await vic.locator('a[href^="#/series/"]').first().waitFor();
});

test('in week 2 a viewer waits for an editor, a newcomer never sees week 1, and a guest of week 1 stays there', async () => {
  await later(WEEKS[1]);
  const vic = await apps.vic.open(links.view);
  await notice(vic, 'you get it once an editor has opened it').waitFor();
  expect(meetingOf(vic)).toBe(first);

  await apps.ben.context.addInitScript(() =>
    new MutationObserver(() => {
      if (document.querySelector('[contenteditable]')?.textContent?.includes('Week one'))
        sessionStorage.saw = 'week 1';
    }).observe(document, { childList: true, subtree: true }),
  );
  const ben = await apps.ben.open(links.edit);
  await join(ben, 'Ben');
  await toast(ben, 'The link opened the series’ meeting of Tue 27 Oct.').waitFor();
  const wide = ben.viewportSize();
  await ben.setViewportSize({ width: 390, height: 780 });
  // On a phone the toast's buttons go below its text, which keeps to two lines.
  const text = ben.locator('[data-toasts]').getByText('The link opened');
  expect((await text.boundingBox())?.height).toBeLessThan(50);
  if (wide) await ben.setViewportSize(wide);
  const second = meetingOf(ben);
  expect(second).not.toBe(first);
  expect(await ben.evaluate(() => sessionStorage.saw)).toBeUndefined();
  await expect.poll(() => meetingOf(vic)).toBe(second);
  await ben.locator('[data-connection-chip]').getByText('2 online').waitFor();

  const gus = await apps.gus.open(links.single);
  await minutesOf(gus).getByText('Week one').waitFor();
  await untilSynced(gus);
  expect(meetingOf(gus)).toBe(first);
  expect(await gus.getByRole('region', { name: 'Notice' }).count()).toBe(0);
});

test('the way back stays open, and the past meeting names the one that is on', async () => {
  await later(WEEKS[1]);
  const ben = await apps.ben.open(links.edit);
  await button(ben, 'Open Tue 20 Oct instead').click();
  await minutesOf(ben).getByText('Week one').waitFor();
  await notice(ben, 'Another meeting of this series is due:').waitFor();
  expect(await axeViolations(ben)).toEqual([]);
  await button(ben, 'Close').click();

  // A link to one meeting leads nobody on, but a member of the series is told.
  const vic = await apps.vic.open(links.single);
  await notice(vic, 'Another meeting of this series is due:').waitFor();
  expect(meetingOf(vic)).toBe(first);
  await button(vic, 'Go to that meeting').click();
  await expect.poll(() => meetingOf(vic)).not.toBe(first);

  const other = await apps.ben.open(links.edit);
  await pressTimer(other, /^Start/);
  await notice(ben, 'Another meeting of this series is running:').waitFor();
  await button(ben, 'Go to that meeting').click();
  await expect.poll(() => meetingOf(ben)).toBe(meetingOf(other));
  await untilSynced(ben);
});

test('with a stale copy the link opens at once, and somebody who has typed is told instead of moved', async () => {
  // Ana has not heard of week 2, whose timer Ben forgot. A day later he holds an extra meeting.
  await later('2026-10-28T10:00+01:00');
  const ben = await apps.ben.open();
  await ben.locator('a[href^="#/series/"]').first().click();
  await ben
    .getByRole('main')
    .getByRole('button', { name: /^Options for/ })
    .click();
  await ben.getByRole('menuitem', { name: 'Add a meeting…' }).click();
  await ben.getByRole('dialog').getByLabel('Date').fill('2026-10-28');
  await ben.keyboard.press('Enter');
  await openView(ben, 'Run');
  await pressTimer(ben, /^Start/);
  await untilSynced(ben);

  // Vic's copy shows the series page first, and the news leads on.
  const vic = await apps.vic.open(links.view);
  await expect.poll(() => meetingOf(vic)).toBe(meetingOf(ben));

  let isOffline = true;
  await apps.ana.context.routeWebSocket(/./, (socket) =>
    isOffline ? socket.close() : socket.connectToServer(),
  );
  const ana = await apps.ana.open(links.edit);
  // She gave no name in week 1.
  await ana.getByRole('textbox', { name: 'Your name' }).fill('Ana');
  await button(ana, 'Open meeting').click();
  await region(ana, 'Last minutes').getByRole('link').click();
  await appendToMinutes(ana, 'An afterthought');
  await notice(ana, 'Keep this tab open').waitFor();
  isOffline = false;
  await ana.evaluate(() => dispatchEvent(new Event('online')));
  await notice(ana, 'Another meeting of this series is running:').waitFor();
  expect(meetingOf(ana)).toBe(first);
  await button(ana, 'Go to that meeting').click();
  await expect.poll(() => meetingOf(ana)).toBe(meetingOf(ben));
  await minutesOf(ana).and(ana.locator(':focus')).waitFor();
  await ana.keyboard.type('Here now');
  await minutesOf(ben).getByText('Here now').waitFor();
});

test('somebody who has not heard of a skip is told of it, and of what writing in that meeting did', async () => {
  await later('2026-10-28T10:30+01:00');
  const ana = await apps.ana.open();
  await ana.locator('a[href^="#/series/"]').first().click();
  await button(ana, 'More dates').click();
  await ana.getByRole('button', { name: /^Skip.*10 Nov/ }).click();
  await ana.getByText('Skipped', { exact: true }).waitFor();

  await later('2026-11-10T10:00+01:00');
  const again = await apps.ana.open(links.edit);
  await region(again, 'Next meeting')
    .getByRole('listitem')
    .filter({ hasText: /10 Nov.*Skipped/ })
    .waitFor();
  let isCut = true;
  await apps.ben.context.routeWebSocket(/./, (socket) => (isCut ? socket.close() : socket.connectToServer()));
  const ben = await apps.ben.open(links.edit);
  await appendToMinutes(ben, 'Is anybody here?');
  isCut = false;
  await ben.evaluate(() => dispatchEvent(new Event('online')));
  await notice(ben, 'This meeting was skipped').waitFor();
});

test('a member who was removed while away is told why the link opens no new meeting', async () => {
  await later('2026-11-11T11:00+01:00');
  const ana = await apps.ana.open(`#/m/${first}/plan`);
  await button(ana, 'Share').click();
  await button(ana, 'Remove Ben').click();
  await button(ana, 'Remove').click();
  await ana.getByText('Ben was removed.').first().waitFor();

  await later('2026-11-17T10:00+01:00');
  const ben = await apps.ben.open(links.edit);
  await notice(ben, 'You no longer have access to this series').waitFor();
  const third = await apps.ana.open(links.edit);
  await toast(third, 'meeting of Tue 17 Nov').waitFor();
  expect(meetingOf(ben)).not.toBe(meetingOf(third));
});

test('between meetings a phone’s first screen has my action items, the next meeting and the last minutes', async () => {
  const [desk, phone] = [
    await startMember(served),
    await startMember(served, { viewport: { width: 390, height: 780 } }),
  ];
  onTestFinished(async () => void (await Promise.all([desk.close(), phone.close()])));
  for (const { context } of [desk, phone]) await context.clock.install({ time: WEEKS[0] });
  const host = await desk.open();
  await startWeekly(host, 'a: @sam fix the chart by Friday\na: @sam ring the bank\na: renew the lease\n');
  await button(host, 'Share').click();
  const link = await copyLink(host);
  await openView(host, 'Run');
  await pressTimer(host, /^End meeting/);
  await untilSynced(host);
  await skipTo('2026-10-22T09:00+02:00', [desk.context, phone.context]);

  const secretary = await desk.open();
  await secretary.locator('a[href^="#/series/"]').first().click();
  const sam = await phone.open(link);
  await join(sam, 'Sam');
  const tick = region(sam, 'My action items').getByRole('checkbox', { name: 'Done: fix the chart' });
  const topic = region(sam, 'Next meeting').getByRole('textbox', { name: 'Add a topic' });
  await tick.waitFor();
  for (const each of [tick, topic, region(sam, 'Last minutes').getByRole('link')]) {
    const box = await each.boundingBox();
    expect(box && box.y + box.height).toBeLessThan(780);
  }
  expect(await axeViolations(sam)).toEqual([]);
  await tick.press('Space');
  await topic.fill('Roof repairs 10m');
  await topic.press('Enter');
  await sam.getByRole('link', { name: '1 new topic Roof repairs' }).waitFor();

  await secretary.getByRole('checkbox', { name: 'Done: renew the lease' }).waitFor();
  await secretary.getByRole('checkbox', { name: 'Done: fix the chart' }).waitFor({ state: 'detached' });
  await secretary.getByRole('link', { name: '1 new topic Roof repairs' }).click();
  await button(secretary, /^Add to agenda/).click();
  await secretary.getByRole('row').filter({ hasText: 'Roof repairs' }).waitFor();
});
