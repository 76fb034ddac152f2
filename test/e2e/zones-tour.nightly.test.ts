// Every view, as a guest 17 hours from the meeting, with either choice of zone.
import type { Locator, Page } from 'playwright-core';
import { test } from 'vitest';
import { checkZones, meetFarApart } from './support/far-guest.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf, openDetails, openView } from './support/meeting.ts';
import { button, go, write } from './support/team.ts';

const OVERLAYS = '[role$=dialog], [role=menu]';

async function repeatWeekly(host: Page): Promise<void> {
  await button(host, /^Repeat/).click();
  await button(host, 'Save').click();
  await button(host, /^Repeat: Weekly/).waitFor();
}

test.each([
  ['own', 'Your time'],
  ['meeting', 'Phoenix time'],
])('no screen has an unlabelled foreign time or date: %s', async (choice, option) => {
  const { host, guest } = await meetFarApart(repeatWeekly);
  const check = async (screen: string, sign: Locator, page = guest): Promise<void> => {
    await sign.filter({ visible: true }).first().waitFor();
    await checkZones(page, `${choice}-${screen}`);
  };
  const checkOverlay = async (screen: string, opener: Locator): Promise<void> => {
    await opener.first().click();
    await check(screen, guest.locator(OVERLAYS));
    await guest.keyboard.press('Escape');
    await guest.locator(OVERLAYS).first().waitFor({ state: 'detached' });
  };
  const menuItem = (name: string | RegExp): Locator => guest.getByRole('menuitem', { name });
  /** Two presses in a row would count as one double click. */
  const pressLater = async (name: RegExp): Promise<void> => {
    await Promise.all([host, guest].map((page) => page.clock.fastForward(2000)));
    await button(host, name).first().click();
  };
  const base = new URL(guest.url()).hash.replace(/\/plan$/, '');

  await guest.getByRole('radio', { name: option }).click();
  await openDetails(guest);
  await guest.locator('[data-cell=quick]').last().fill('Late news 5m');
  await check('plan', guest.getByText('Brisbane, 17 h later'));
  await guest.keyboard.press('Escape');
  await checkOverlay('plan-date', button(guest, /^Date: /));
  await checkOverlay('plan-repeat', button(guest, /^Repeat: /));
  await button(guest, 'Options for Hiring').click();
  await checkOverlay('plan-move', menuItem(/^Move to/));
  await openView(guest, 'Run');
  await check('run-before', guest.getByText(/^(Starts|Was due)/));

  await openView(host, 'Run');
  await button(host, /^Start: /).click();
  await write(host, 'd: Go ahead\na: @Ben order the sandwiches\nq: Who pays?\n');
  await minutesOf(guest).getByText('Who pays?').waitFor();
  await check('run', guest.getByRole('main').getByText(/^Started /));
  await button(guest, /^Take attendance/)
    .first()
    .click();
  await guest.getByRole('textbox', { name: /^Find or add/ }).fill('Cy');
  await guest.keyboard.press('Enter');
  await check('attendance', guest.getByRole('checkbox', { name: /Cy/ }));
  await checkOverlay('connection', guest.locator('[data-connection-chip]'));
  await checkOverlay('share', button(guest, 'Share'));
  await pressLater(/^Next: /);
  await pressLater(/^Next: Break/);
  await check('run-break', guest.getByText(/^Break until/));
  const popup = guest.waitForEvent('popup');
  await button(guest, 'Timer on a second screen').first().click();
  const timer = await popup;
  await check('timer', timer.getByText(/Break until/), timer);
  await timer.close();
  await guest.setViewportSize({ width: 455, height: 768 });
  await check('run-narrow', guest.getByRole('timer'));
  await guest.setViewportSize({ width: 1440, height: 900 });
  await go(guest, '#/');
  await check('home-live', guest.getByText('Night shift'));

  await pressLater(/^Next: Hiring/);
  await pressLater(/^End meeting/);
  await go(guest, `${base}/run`);
  await check('run-ended', guest.getByText(/^Ended/));
  await guest.getByRole('link', { name: 'Planned vs. actual' }).first().click();
  await check('times', guest.getByText(/Actual \d/));
  await checkOverlay('times-correct', button(guest, /^Correct a time/));
  await go(guest, `${base}/run/notes`);
  await check('notes', guest.getByText('Who pays?'));
  await openView(guest, 'Actions');
  await check('actions', guest.getByText('order the sandwiches'));
  await button(guest, /^Decisions/).click();
  await check('decisions', guest.getByText('Go ahead'));
  await openView(guest, 'Publish');
  await check('publish', button(guest, /^Save/));
  await guest.keyboard.press(shortcut('history'));
  await check('history', guest.getByRole('heading', { name: 'Current version' }));
  await guest.keyboard.press('ControlOrMeta+k');
  await guest.getByRole('dialog').waitFor();
  await guest.keyboard.type('Night');
  await check('palette', menuItem(/Night shift/));
  await guest.keyboard.press('Escape');

  await go(guest, '#/');
  await check('home', guest.getByRole('main').getByText('Night shift'));
  await go(guest, '#/meetings');
  await check('meetings', guest.getByRole('heading', { name: /^Past/ }));
  await go(guest, '#/actions');
  await guest.getByRole('radio', { name: 'Everyone' }).click();
  await check('report', guest.getByText('order the sandwiches'));
  await go(guest, '#/search');
  await guest.getByRole('main').locator('input').first().fill('sandwiches');
  await check('search', guest.locator('[data-hit]'));
  await guest
    .getByRole('navigation')
    .getByRole('link', { name: /Night shift/ })
    .first()
    .click();
  await check('series', guest.getByText('Go ahead'));
  await go(guest, '#/settings');
  await check('settings', guest.getByText('Your time zone'));
});
