// What the Run view shows of other people, with the people in the test's hand: avatars, rail, list, following, the clock
// moved on by somebody else.

import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Other } from '../renderer/features/run/page/other-people.ts';
import { runAxe } from './support/axe.ts';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf, selectedTitle } from './support/meeting.ts';

let bundled: BundledPage;
let context: BrowserContext;
let page: Page;
let problems: string[] = [];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/features/run/page');
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(() => open('light'));
afterEach(async () => {
  await context.close();
  expect(problems).toEqual([]);
});

async function open(colorScheme: 'light' | 'dark') {
  context = await bundled.browser.newContext({
    viewport: { width: 1440, height: 900 },
    colorScheme,
    timezoneId: 'Europe/Berlin',
    locale: 'en-GB',
  });
  page = await context.newPage();
  problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) problems.push(message.text());
  });
  await page.clock.install({ time: '2026-03-11T18:29:24Z' });
  await page.goto(bundled.url);
  await minutes().waitFor();
  await page.clock.resume();
}

const TOMO: Other = { user: 'u1', name: 'Tomo Kimura', item: 'search', behind: 'help desk', typing: true };
const RUYA: Other = { user: 'u2', name: 'rüya aydin', item: 'search', selects: 'night, from Nagoya' };
const LEILA: Other = { user: 'u3', name: 'Leila Sato', item: 'archive' };
const BEN: Other = { user: 'u4', name: 'Ben Osei', item: 'search', liveness: 'doubtful', seen: 8 };

const put = (...others: readonly Other[]) => page.evaluate((list) => window.others.set(list), others);
const minutes = () => minutesOf(page);
const title = (name: string) => selectedTitle(page, name);
const list = (name: string) => page.getByRole('region', { name, exact: true });
const hasFocus = () => minutes().evaluate((element) => element === document.activeElement);

describe('people who are here', () => {
  test('are listed with what they do and their part, the others as expected', async () => {
    await page.clock.setFixedTime('2026-03-11T18:31:00Z');
    await put(TOMO, RUYA, LEILA, BEN);
    await list('Here now').getByText('writing here, note-taker').waitFor();
    await list('Here now').getByText('selecting here').waitFor();
    await list('Here now').getByText('reading Archive formats, by phone').waitFor();
    await list('Here now').getByText('last seen 8 s ago, reconnecting', { exact: true }).waitFor();
    await page.clock.setFixedTime('2026-03-11T18:31:04Z');
    await list('Here now').getByText('last seen 12 s ago, reconnecting', { exact: true }).waitFor();
    const expected = await list('Expected').textContent();
    expect(expected).toContain('Jonas Lindqvist');
    expect(expected).not.toMatch(/Tomo|Rüya|Leila|Mara/);
  });

  test('are offered as present in one press, with who is on no list, and recorded by nothing else', async () => {
    await put(TOMO, { user: 'u9', name: 'Petra Lund', item: 'search' });
    await page.keyboard.press(shortcut('attendance'));
    await list('Attendance').getByText('0 of 9').waitFor();
    await list('Attendance').getByRole('button', { name: 'All 3 online are here' }).click();
    await list('Attendance').getByText('3 of 10').waitFor();
    await page.keyboard.press(shortcut('attendance'));
    await put(TOMO, LEILA);
    await list('In the room').getByText('Leila Sato is online.').waitFor();
    await list('In the room').getByRole('button', { name: 'Mark present' }).click();
    await list('In the room').getByText('4 of 10').waitFor();
  });

  test('are dots in the rail and names for who does not see them', async () => {
    await put(TOMO, RUYA, LEILA);
    const rail = page.getByRole('navigation', { name: 'Agenda' });
    await rail.getByRole('link', { name: /Archive formats \(here: Leila Sato\)/ }).waitFor();
    await rail.getByRole('link', { name: /Search index trial \(here: Tomo Kimura, rüya aydin\)/ }).waitFor();
  });

  test('are avatars in the bar, the seventh and later ones counted', async () => {
    const more = (count: number) =>
      Array.from(
        { length: count },
        (_, index): Other => ({ user: `m${index}`, name: `More ${index}`, view: 'plan' }),
      );
    await put(...more(6));
    const bar = page.getByRole('list', { name: 'People here' });
    await expect.poll(() => bar.getByRole('button').count()).toBe(6);
    await put(TOMO, ...more(8));
    await bar.getByRole('button', { name: 'Tomo Kimura, writing in Search index trial' }).waitFor();
    await bar.getByRole('button', { name: '4 more people' }).click();
    await page.getByRole('dialog', { name: 'More people here' }).getByText('More 7').waitFor();
  });

  test('are what was last seen once this computer is cut off, and their carets go at once', async () => {
    await put(TOMO, LEILA);
    await page.locator('[data-user="u1"]').first().waitFor();
    await page.evaluate(() => window.others.status({ state: 'offline', since: Date.now() as never }));
    await put({ ...TOMO, liveness: 'doubtful' }, { ...LEILA, liveness: 'doubtful' });
    await list('Last seen').getByText('note-taker, was writing here').waitFor();
    await list('Last seen').getByText('by phone, was reading Archive formats').waitFor();
    await list('Last seen').getByText('11:29 Phoenix').waitFor();
    expect(await page.locator('[data-user="u1"]').count()).toBe(0);
    expect(await page.getByRole('list', { name: 'People here' }).count()).toBe(0);
  });

  test('are told of in one sentence when they come, after the typing', async () => {
    await minutes().click();
    await page.keyboard.type('a');
    await put(TOMO);
    await put(TOMO, LEILA);
    await page.getByText('Tomo Kimura and Leila Sato are here.').waitFor({ state: 'attached' });
    await put(LEILA);
    await page.getByText('Tomo Kimura left.').waitFor({ state: 'attached' });
  });
});

test('an action item can be given to who is here and on no list', async () => {
  await put({ user: 'u9', name: 'Jonas Okafor', item: 'search' });
  await minutes().getByText('Queries return').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await page.keyboard.type('a: @jonas');
  await page.getByRole('option', { name: 'Jonas Lindqvist' }).waitFor();
  await page.getByRole('option', { name: 'Jonas Okafor' }).click();
  await page.getByRole('group', { name: /^Action item, Jonas Okafor/ }).waitFor();
});

describe('the way to somebody', () => {
  test('is a click on the avatar; who writes goes on writing', async () => {
    await put(TOMO, LEILA);
    await minutes().getByText('Queries return').click();
    const bar = page.getByRole('list', { name: 'People here' });
    await bar.getByRole('button', { name: /^Tomo/ }).click();
    await expect.poll(hasFocus).toBe(true);
    await bar.getByRole('button', { name: /^Leila/ }).click();
    await title('Archive formats').waitFor();
    await page.getByRole('button', { name: 'Follow Leila Sato' }).first().waitFor();
  });

  test('is kept until one types', async () => {
    await put(TOMO, LEILA);
    await list('Here now').getByRole('button', { name: 'Follow Leila Sato' }).click();
    await title('Archive formats').waitFor();
    await put(TOMO, { ...LEILA, item: 'summer' });
    await title('Summer hours').waitFor();
    await minutes().click();
    await page.keyboard.type('mine');
    await put(TOMO, { ...LEILA, item: 'loans' });
    await list('Here now').getByText('reading Early loans data, by phone').waitFor();
    await expect.poll(() => title('Summer hours').count()).toBe(1);
  });

  test('ends with going elsewhere by hand, and with a stop', async () => {
    await put(LEILA);
    await list('Here now').getByRole('button', { name: 'Follow Leila Sato' }).click();
    await title('Archive formats').waitFor();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await title('Summer hours').waitFor();
    expect(await page.getByRole('button', { name: 'Stop following Leila Sato' }).count()).toBe(0);
    await list('Here now').getByRole('button', { name: 'Follow Leila Sato' }).click();
    await list('Here now').getByRole('button', { name: 'Stop following Leila Sato' }).click();
    await put({ ...LEILA, item: 'loans' });
    await list('Here now').getByText('reading Early loans data, by phone').waitFor();
    await expect.poll(() => title('Archive formats').count()).toBe(1);
  });
});

describe('somebody else moves the clock on', () => {
  test('an idle reader moves on too, unless they are reading another item', async () => {
    await page.evaluate(() => window.others.next('Rüya Aydın', 'search', 'rehearsals'));
    await title('Recovery rehearsals').waitFor();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await page.evaluate(() => window.others.next('Rüya Aydın', 'rehearsals', 'loans'));
    await page.getByRole('button', { name: /^Next: Break/ }).waitFor();
    await expect.poll(() => title('Summer hours').count()).toBe(1);
  });

  test('someone who is typing stays, and can catch up', async () => {
    await put({ ...RUYA, name: 'Rüya Aydın' });
    await minutes().getByText('A full trial').click();
    await page.keyboard.press('End');
    await page.keyboard.type('.');
    const place = () => minutes().getByText('A full trial').boundingBox();
    const before = await place();
    await page.evaluate(() => window.others.next('Rüya Aydın', 'search', 'rehearsals'));
    await page.getByText('Now: Recovery rehearsals').waitFor();
    await expect.poll(async () => (await place())?.y).toBe(before?.y);
    await expect.poll(() => title('Search index trial').count()).toBe(1);
    await expect.poll(hasFocus).toBe(true);
    await put({ user: 'u2', name: 'Rüya Aydın', item: 'rehearsals' });
    await page.getByRole('button', { name: 'Follow the meeting' }).click();
    await title('Recovery rehearsals').waitFor();
    await page.getByText('Now: Recovery rehearsals').waitFor({ state: 'detached' });
  });

  test('one’s own press offers nothing', async () => {
    await page.getByRole('button', { name: /^Next:/ }).click();
    await title('Recovery rehearsals').waitFor();
    await page.waitForTimeout(600);
    expect(await page.getByRole('button', { name: 'Follow the meeting' }).count()).toBe(0);
  });
});

describe('an item that is removed', () => {
  test('takes who writes in it nowhere else, says by whom, and comes back with the caret', async () => {
    await minutes().getByText('Queries return').click();
    await page.evaluate(() => window.others.remove('Leila Sato', 'search'));
    await page.getByText('Leila Sato removed Search index trial from the agenda', { exact: true }).waitFor();
    expect(await minutes().count()).toBe(0);
    await page.getByRole('button', { name: 'Restore item' }).click();
    await title('Search index trial').waitFor();
    await expect.poll(hasFocus).toBe(true);
  });

  test('comes back with the next words of somebody who takes notes', async () => {
    await minutes().getByText('Queries return').click();
    await page.keyboard.type('Still');
    await page.evaluate(() => window.others.remove('Leila Sato', 'search'));
    await page.getByRole('button', { name: 'Restore item' }).waitFor();
    await page.keyboard.type(' talking');
    await minutes().getByText('Still talking').waitFor();
    expect(await title('Search index trial').count()).toBe(1);
  });

  test('and stays because somebody wrote in it meanwhile, is told of to who removed it', async () => {
    await page.evaluate(() => window.others.removeWhileWritten('Leila Sato', 'archive'));
    await page
      .getByText('Archive formats stays on the agenda: Leila Sato is still working on it')
      .first()
      .waitFor();
  });
});

test('the others are told that somebody types, and of the caret once: it moves with the words', async () => {
  /** What was told when all timers set until now have fired: the caret is told by one. */
  const told = () =>
    page.evaluate(async () => {
      await new Promise((resolve) => setTimeout(resolve));
      return window.others.told;
    });
  await minutes().getByText('Queries return').click();
  await page.keyboard.type('zz');
  const { carets, typing } = await told();
  expect(typing).toBe(1);
  expect(carets).toBeGreaterThan(0);
  await page.keyboard.type('qqqq');
  expect((await told()).carets).toBe(carets);
});

test.each(['light', 'dark'] as const)('axe finds nothing with people everywhere: %s', async (scheme) => {
  await context.close();
  await open(scheme);
  await put(TOMO, RUYA, LEILA, BEN, {
    user: 'u9',
    name: 'Tomi Kimura',
    item: 'search',
    behind: 'nothing at all',
  });
  await minutes().pressSequentially('x');
  await page.evaluate(() => window.others.next('Tomo Kimura', 'search', 'rehearsals'));
  await page.getByText('Now: Recovery rehearsals').waitFor();
  const found = await runAxe(page);
  expect(found).toEqual([]);
});
