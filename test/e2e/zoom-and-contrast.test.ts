// The app as it is for those who enlarge it or bring colours of their own.

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { selectedTitle } from './support/meeting.ts';
import { showAllFormats } from './support/publish.ts';
import { openSample } from './support/sample-meeting.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  // 1440 by 900 at 200 %, half an hour before the first item.
  app = await startApp({ viewport: { width: 720, height: 450 } });
  await app.context.clock.setFixedTime('2026-03-10T15:30:00Z');
  page = await app.open();
  await page.getByRole('heading', { level: 1 }).waitFor();
  await openSample(page);
});
afterAll(async () => {
  await app?.close();
});

/** How much of it is on screen, from 0 to 1: what a part that scrolls cuts off is not. */
const inSight = (part: Locator) =>
  part.evaluate(
    (element) =>
      new Promise<number>((resolve) => {
        new IntersectionObserver(([entry]) => resolve(entry?.intersectionRatio ?? 0)).observe(element);
      }),
  );
const button = (name: string) => page.getByRole('button', { name });

test('at 200 % the bar shows all that can be done with the meeting', async () => {
  await button('Start day 1').waitFor();
  const bar = page.getByRole('banner');
  for (const name of ['Start day 1', 'Share', 'Meeting options'])
    await expect.poll(() => inSight(bar.getByRole('button', { name }))).toBe(1);
});

test('at 200 % the formats to publish in are in sight together with the button that saves', async () => {
  await page.keyboard.press(shortcut('publish'));
  await showAllFormats(page);
  await expect.poll(() => inSight(page.getByText('Web page', { exact: true }))).toBe(1);
  await expect.poll(() => inSight(page.getByText('Quorum file', { exact: true }))).toBe(1);
  await expect.poll(() => inSight(button('Save PDF'))).toBe(1);
});

test('in forced colours a switch that is on is filled, and the chosen item of the agenda is marked', async () => {
  await page.emulateMedia({ forcedColors: 'active' });
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.keyboard.press(shortcut('run'));
  const item = (name: RegExp) => page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name });
  const outline = (part: Locator) => part.evaluate((element) => getComputedStyle(element).outlineStyle);
  await item(/News from the branches/).click();
  await selectedTitle(page, 'News from the branches').waitFor();
  expect(await outline(item(/News from the branches/))).not.toBe('none');
  await expect.poll(() => outline(item(/Should we end late fees/))).toBe('none');

  await page.goto(`${app.url}#/settings`);
  const ground = (name: string) =>
    page
      .locator('label')
      .filter({ has: page.getByRole('switch', { name }) })
      .locator('span:empty')
      .evaluate((track) => getComputedStyle(track).backgroundColor);
  const empty = await page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  expect(await ground('Timer sound')).toBe(empty);
  expect(await ground('Suggestions')).not.toBe(empty);
});
