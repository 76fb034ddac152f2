// Run as one page, with a chair, a note-taker at half width and a reader who touches nothing. The tests follow one another.

import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as Y from 'yjs';
import { editItem } from '../../shared/doc/commands/items.ts';
import { itemText, writeRichText } from '../../shared/doc/texts.ts';
import { buildBigMeeting } from '../bench/big-meeting.ts';
import { putMeeting } from '../bench/put-meeting.ts';
import { present } from '../shared/doc/peers.ts';
import { fromOutline } from '../shared/text/outline.ts';
import { type App, startApp } from './support/app.ts';
import { inviteLink, minutesOf, selectedItem, selectedTitle } from './support/meeting.ts';
import { button, go, join } from './support/team.ts';

const MEETING = 'one-page'.padEnd(23, '-');
let apps: App[] = [];
let chair: Page;
let writer: Page;
let reader: Page;
let link = '';

const main = (page: Page): Locator => page.getByRole('main');
const section = (page: Page, index: number): Locator => main(page).locator('[data-distance]').nth(index);
const inAgenda = (page: Page, name: string): Locator =>
  page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: new RegExp(`${name}\\b`) });
const topOf = async (part: Locator): Promise<number> => (await part.boundingBox())?.y ?? Number.NaN;
const isInView = (part: Locator): Promise<boolean> =>
  part.evaluate((element) => {
    const [box, view] = [element, element.closest('main')].map((each) => each?.getBoundingClientRect());
    return !!box && !!view && box.top >= view.top && box.bottom <= view.bottom;
  });
const follow = (page: Page): Locator => main(page).getByRole('button', { name: 'Follow the meeting' });

beforeAll(async () => {
  const { snapshot, items } = buildBigMeeting(9, 0);
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, snapshot);
  const lines = (item: number) =>
    Array.from(
      { length: 60 },
      (_, i) => `${i % 5 ? '- ' : ''}Point ${item}.${i}: nobody asks twice where a box has gone.`,
    );
  for (const item of [4, 5, 6])
    writeRichText(present(itemText(doc, present(items[item]), 'minutes')), fromOutline(lines(item)));
  editItem(doc, present(items[2]), { title: 'Salaries', confidential: true });
  writeRichText(present(itemText(doc, present(items[2]), 'prep')), fromOutline(['Ana asks for more.']));
  const first = await startApp();
  const served = { url: first.url, close: async () => {} };
  apps = [
    await startApp({ served, viewport: { width: 700, height: 800 } }),
    await startApp({ served }),
    first,
  ];
  for (const app of apps) await app.context.clock.install({ time: '2026-03-10T09:00:00Z' });
  chair = await first.open();
  await chair.locator('main h1').waitFor();
  await putMeeting(chair, MEETING, Y.encodeStateAsUpdateV2(doc));
  await go(chair, `#/m/${MEETING}/run`);
  link = new URL(await inviteLink(chair, 1)).hash;
  [writer, reader] = [await present(apps[0]).open(link), await present(apps[1]).open(link)];
  await Promise.all([join(writer, 'Wanda'), join(reader, 'Ruth')]);
  await button(chair, /^Start: Item 1/).click();
  await Promise.all([writer, reader].map((page) => page.locator('[data-running][data-selected]').waitFor()));
});
afterAll(async () => {
  for (const app of apps) await app.close();
});

test('a confidential item is folded and untitled until its reader opens it, and again once they leave it', async () => {
  const words = () => chair.locator('[data-run]').textContent();
  await section(chair, 2).getByRole('heading', { name: 'Confidential item' }).waitFor();
  expect(await words()).not.toMatch(/Salaries|Ana asks/);
  await section(chair, 2).getByRole('button', { name: 'Open' }).click();
  await main(chair).getByText('Ana asks for more.').waitFor();
  await reader
    .getByRole('banner')
    .getByRole('button', { name: /in Confidential item/ })
    .waitFor();
  await follow(chair).click();
  await selectedTitle(chair, 'Item 1').waitFor();
  expect(await words()).not.toMatch(/Salaries|Ana asks/);
});

test('a distant item shows its text without an editor, at the height that it has with one', async () => {
  const distant = section(chair, 6);
  await distant.getByText('Point 6.59').waitFor({ state: 'attached' });
  expect(await distant.getByRole('textbox').count()).toBe(0);
  const before = await distant.boundingBox();
  await inAgenda(chair, 'Item 7').click();
  await distant.getByRole('textbox').waitFor();
  expect((await distant.boundingBox())?.height).toBeCloseTo(present(before).height, 0);
});

test('the browser skips a distant item, whose height still follows the width of the window', async () => {
  const distant = section(reader, 5);
  const isSkipped = () =>
    distant
      .getByText('Point 5.59')
      .evaluate((line) => !line.checkVisibility({ contentVisibilityAuto: true }));
  const height = () => distant.evaluate((box) => box.clientHeight);
  await expect.poll(isSkipped).toBe(true);
  const [size, before] = [present(reader.viewportSize()), await height()];
  await reader.setViewportSize({ ...size, width: 340 });
  await expect.poll(height).toBeGreaterThan(1.3 * before);
  await expect.poll(isSkipped).toBe(true);
  await reader.setViewportSize(size);
  await expect.poll(height).toBe(before);
});

test('a click in the agenda lands on the heading, also of the last item', async () => {
  const tops: number[] = [];
  for (const name of ['Item 9', 'Item 5', 'Item 8']) {
    await inAgenda(chair, name).click();
    await selectedTitle(chair, name).waitFor();
    await minutesOf(chair).waitFor();
    tops.push(await topOf(selectedTitle(chair)));
  }
  expect(tops.map(Math.round)).toEqual(tops.map(() => Math.round(present(tops[0]))));
  expect(present(tops[0]) - (await topOf(main(chair)))).toBeLessThan(100);
});

test('a narrower window keeps the heading of the item that is being written in view', async () => {
  const size = present(chair.viewportSize());
  const depth = async () => Math.round((await topOf(selectedTitle(chair))) - (await topOf(main(chair))));
  await minutesOf(chair).click();
  const before = await depth();
  for (const width of [900, 400, size.width]) {
    await chair.setViewportSize({ ...size, width });
    await chair.evaluate(
      () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
    );
    await expect.poll(async () => Math.abs((await depth()) - before), { timeout: 20_000 }).toBeLessThan(12);
  }
  await minutesOf(chair).blur();
});

test('a reader stays at the end of what is written, and nothing moves for somebody who reads further down', async () => {
  const before = await topOf(selectedTitle(chair));
  await minutesOf(writer).click();
  await writer.keyboard.type(`${'Noted.\n'.repeat(32)}d: Buy boxes\nLast.`);
  const last = (page: Page) => main(page).getByText('Last.');
  await Promise.all([last(reader).waitFor(), last(chair).waitFor({ state: 'attached' })]);
  await expect.poll(() => isInView(last(reader))).toBe(true);
  await expect.poll(() => topOf(selectedTitle(chair))).toBeCloseTo(before, 0);
  expect(await follow(reader).count()).toBe(0);
});

test('a reader goes to a line that is written far above the end', async () => {
  await writer.keyboard.press('ControlOrMeta+Home');
  await writer.keyboard.type('Above. ');
  await expect.poll(() => isInView(main(reader).getByText('Above.'))).toBe(true);
  await writer.keyboard.press('ControlOrMeta+End');
  await writer.keyboard.type(' Below.');
  await expect.poll(() => isInView(main(reader).getByText('Below.'))).toBe(true);
});

test('a reader who scrolls away stays there until they press the button', async () => {
  await main(reader).hover();
  await reader.mouse.wheel(0, 2_000);
  await follow(reader).waitFor();
  await writer.keyboard.type('\nLater.');
  const later = main(reader).getByText('Later.');
  await later.waitFor({ state: 'attached' });
  expect(await isInView(later)).toBe(false);
  await follow(reader).click();
  await expect.poll(() => isInView(later)).toBe(true);
});

test('a writer finishes their sentence after Next, is told where the meeting is, and follows once they rest', async () => {
  await writer.keyboard.type('\nThe boxes are');
  await button(chair, /^Next: Item 2/).click();
  await selectedTitle(reader, 'Item 2').waitFor();
  const label = writer.locator('[data-waiting-label]', { hasText: 'Now: Item 2' });
  await label.waitFor();
  // The label makes way for a word that grows towards it, before that word ends.
  const top = async () => (await label.boundingBox())?.y;
  const beside = Number(await top());
  await writer.keyboard.type('m'.repeat(34));
  await expect.poll(top, { timeout: 20_000 }).toBeGreaterThan(beside);
  for (let left = 34; left > 0; left -= 1) await writer.keyboard.press('Backspace');
  await writer.clock.fastForward(25_000);
  await writer.keyboard.type(' blue.\n');
  await selectedTitle(writer, 'Item 2').waitFor();
  await minutesOf(writer).and(writer.locator(':focus')).waitFor();
  await writer.keyboard.type('a: Order tape\n');
  await selectedItem(reader).getByText('Order tape').waitFor();
  await section(reader, 0).getByText('The boxes are blue.').waitFor();
});

test('an ended meeting opens on its results without the timer, and a decision leads to its line', async () => {
  await chair.getByRole('link', { name: 'Planned vs. actual' }).click();
  await chair.getByRole('rowheader', { name: 'Confidential item' }).waitFor();
  await chair.getByRole('link', { name: 'Back to the meeting' }).click();
  await button(chair, 'More controls').click();
  await chair.getByRole('menuitem', { name: 'End meeting' }).click();
  await reader.locator('[data-results]').getByText('Order tape').waitFor({ state: 'attached' });
  await reader.goto('about:blank');
  await reader.setViewportSize({ width: 390, height: 700 });
  await reader.goto(present(apps[1]).url + link);
  const decision = reader.locator('[data-results]').getByRole('link', { name: 'D1 Buy boxes' });
  await decision.waitFor();
  expect(await isInView(decision)).toBe(true);
  expect(await reader.locator('[data-clock-region]').count()).toBe(0);
  await main(reader).getByText('No version is published.').waitFor();
  await reader.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  await Promise.all([reader.waitForEvent('download'), button(reader, 'Save PDF').click()]);
  await decision.click();
  await expect.poll(() => isInView(section(reader, 0).getByText('Buy boxes'))).toBe(true);
});
