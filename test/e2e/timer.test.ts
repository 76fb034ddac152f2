// The timer for a second screen, beside the window in which the meeting is run: both in one hand, with the clock.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { shortcut } from './support/keys.ts';
import { openSample } from './support/sample-meeting.ts';

/** Twenty minutes before the sample meeting's first item, in its zone. */
const EARLY = '2026-03-10T15:40:00Z';

let app: App;

beforeAll(async () => {
  app = await startApp({ timezoneId: 'America/Phoenix' });
});
afterAll(() => app.close());

const numerals = (page: Page) => page.getByRole('timer').textContent();

async function violations(page: Page): Promise<readonly string[]> {
  return runAxe(page);
}

/** Whether the numerals are whole on the screen, which they fill. */
const fits = (wall: Page) =>
  wall.getByRole('timer').evaluate((timer) => {
    const { left, right, top, bottom } = timer.getBoundingClientRect();
    return left >= 0 && right <= innerWidth && top >= 0 && bottom <= innerHeight;
  });

test('everybody in the room sees the clock that the chair has', async () => {
  const { clock } = app.context;
  await clock.install({ time: EARLY });
  const chair = await app.open('#/settings');
  await chair.getByRole('textbox', { name: 'Name' }).fill('hugo brandt');
  await chair.getByRole('switch', { name: 'Timer sound' }).press('Space');
  await chair.getByRole('link', { name: 'Home' }).click();
  await chair.getByRole('link', { name: /^hugo brandt/ }).waitFor();
  await openSample(chair);
  await chair.keyboard.press(shortcut('run'));
  await chair.getByRole('button', { name: /^Start/ }).waitFor();
  const popup = chair.waitForEvent('popup');
  await chair.keyboard.press(shortcut('timer'));
  const wall = await popup;
  await wall.setViewportSize({ width: 1280, height: 720 });
  await wall.getByText('Starts 09:00').waitFor();

  const found: string[] = [];
  /**
   * Time stands at that moment, so that two windows show one second or differ; axe needs it to go on. A tenth into the
   * second, because the fake clock counts in parts of milliseconds and its windows round each for itself.
   */
  const at = async (time: string, chip: string, counted: string, windows = [chair, wall]) => {
    await clock.pauseAt(`2026-03-10T${time}.100Z`);
    await wall.getByText(chip, { exact: true }).waitFor();
    for (const page of windows) expect(await numerals(page), time).toBe(counted);
    expect(await fits(wall), `${counted} fits`).toBe(true);
    await clock.resume();
    found.push(...(await violations(wall)).map((violation) => `${chip}: ${violation}`));
  };
  const press = async (time: string, keys: string) => {
    await clock.pauseAt(`2026-03-10T${time}Z`);
    await chair.keyboard.press(keys);
    await clock.resume();
  };
  await at('15:45:00', 'Starts 09:00', '15:00', [wall]);
  await press('16:00:00', 'ControlOrMeta+Enter');
  await wall.getByRole('heading', { name: 'Welcome and code of conduct' }).waitFor();
  await at('16:07:30', 'Remaining', '2:30');
  await at('16:08:30', 'Wrap up', '1:30');
  await press('16:09:00', shortcut('pause'));
  await at('16:09:20', 'Paused 0:20', '1:00');
  await press('16:10:00', shortcut('pause'));
  await at('16:10:30', 'Last minute', '0:30');
  await at('16:23:30', 'Over time', '+12:30');

  // The third item is of the person at the chair's computer.
  await press('16:24:00', 'ControlOrMeta+Enter');
  await clock.pauseAt('2026-03-10T16:39:30Z');
  await chair
    .getByText(/^Your item “.+” starts in about 5 min, at 09:44/)
    .first()
    .waitFor();
  await chair.getByText('notified, starts about 09:44').waitFor();
  await clock.resume();

  await press('16:44:00', 'ControlOrMeta+Enter');
  await press('17:44:00', 'ControlOrMeta+Enter');
  await at('17:50:00', 'Break until 11:14', '24:00');
  expect(found).toEqual([]);

  await wall.keyboard.press('m');
  await expect.poll(() => wall.getByRole('main').getAttribute('data-mirrored')).toBe('true');
  await wall.keyboard.press('b');
  expect(await wall.getByRole('heading', { level: 1 }).isVisible()).toBe(false);
  await wall.keyboard.press('b');
  await wall.getByRole('heading', { level: 1 }).waitFor();
  const hint = wall.getByText('full screen');
  expect(await hint.isVisible()).toBe(false);
  await wall.mouse.move(200, 200);
  await hint.waitFor();
  await hint.waitFor({ state: 'hidden' });

  const closed = wall.waitForEvent('close');
  await wall.keyboard.press('Escape').catch(() => undefined);
  await closed;
  expect(app.problems).toEqual([]);
});

test('a double click on the small timer moves on once, however late its second half is handled', async () => {
  const own = await startApp();
  onTestFinished(() => own.close());
  const { clock } = own.context;
  await clock.install({ time: '2026-03-10T16:00:00Z' });
  const chair = await own.open();
  await chair.getByRole('heading', { level: 1 }).waitFor();
  await openSample(chair);
  const mini = await own.open(new URL(chair.url()).hash.replace(/(\/m\/[^/]+).*/, '$1/mini'));
  const sent = await mini.evaluateHandle(() => {
    const wishes: string[] = [];
    const { postMessage } = BroadcastChannel.prototype;
    BroadcastChannel.prototype.postMessage = function (message) {
      wishes.push(message.wish);
      postMessage.call(this, message);
    };
    return wishes;
  });
  await mini.getByRole('button', { name: /^Start: / }).click();
  await mini.getByRole('button', { name: /^Next: / }).hover();
  await clock.runFor(2_000);
  await mini.mouse.down({ clickCount: 2 });
  await mini.mouse.up({ clickCount: 2 });
  expect((await sent.jsonValue()).filter((wish) => wish === 'next')).toHaveLength(1);
});
