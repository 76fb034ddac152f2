// The Run view in a real Chromium on a meeting in real storage, with the clock in the test's hand.

import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { REDUCED_MOTION, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { type BundledPage, bundleProductionPage } from './support/bundled-page.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf, selectedItem, selectedTitle } from './support/meeting.ts';

/** 11:29:24 in Phoenix; the item that is live began at 11:04 and has 30 minutes. */
const MIDDLE = '2026-03-11T18:29:24Z';

let bundled: BundledPage;
let context: BrowserContext;
let page: Page;
let problems: string[] = [];

beforeAll(async () => {
  bundled = await bundleProductionPage('test/renderer/features/run/page');
});
afterAll(async () => {
  await bundled?.close();
});
afterEach(async () => {
  await context.close();
  expect(problems).toEqual([]);
});

interface Setting {
  readonly query?: string;
  readonly now?: string;
  readonly width?: number;
  readonly height?: number;
  readonly dark?: boolean;
}
async function open({ query = '', now = MIDDLE, width = 1440, height = 900, dark = false }: Setting = {}) {
  context = await bundled.browser.newContext({
    viewport: { width, height },
    colorScheme: dark ? 'dark' : 'light',
    reducedMotion: REDUCED_MOTION,
    timezoneId: 'Europe/Berlin',
    locale: 'en-GB',
  });
  page = await context.newPage();
  problems = [];
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) problems.push(message.text());
  });
  await page.clock.install({ time: now });
  await page.goto(`${bundled.url}${query}`);
  await minutes().waitFor();
}

const minutes = () => minutesOf(page);
const timer = () => page.getByRole('timer');
const numerals = () => timer().textContent();
const heading = () => selectedTitle(page).textContent();
const button = (name: string | RegExp) => page.getByRole('button', { name });
/** What those hear who do not see the page. */
const said = (words: RegExp) => page.locator('[data-live-announcer]').getByText(words).waitFor();
const log = () => page.evaluate(() => window.run().map(({ type }) => type));
/** Lets time pass. The clock also runs by itself, as in life: what is expected has to hold on a slow machine. */
const seconds = (count: number) => page.clock.runFor(count * 1000);
const shown = async () => {
  const [, sign, min, sec] = /^(\+?)(\d+):(\d\d)$/.exec((await numerals()) ?? '') ?? [];
  return (sign ? -1 : 1) * (Number(min) * 60 + Number(sec));
};

/** What axe finds in the page as it stands, or in a part of it. */
async function violations(within = 'html'): Promise<readonly string[]> {
  // Axe yields by timers; they go on by themselves from here.
  await page.clock.resume();
  return runAxe(page, {}, within);
}

describe('the clock', () => {
  test('counts down, says its phase, and is over with a plus', async () => {
    await open();
    const before = await shown();
    expect(before).toBeLessThanOrEqual(276);
    await page.getByText('Wrap up').waitFor();
    await expect.poll(() => timer().getAttribute('aria-label')).toMatch(/^[45] minutes left of 30$/);
    await seconds(20);
    expect(before - (await shown())).toBeGreaterThanOrEqual(20);
    await page.clock.setFixedTime('2026-03-11T18:33:20Z');
    await seconds(1);
    await page.getByText('Last minute').waitFor();
    await page.clock.setFixedTime('2026-03-11T18:36:10Z');
    await seconds(1);
    await page.getByText('Over time', { exact: true }).waitFor();
    await expect.poll(numerals).toMatch(/^\+2:\d\d$/);
  });

  test('counts up on click, and does so the next time', async () => {
    await open();
    await page.getByTitle('Show elapsed time').click();
    await expect.poll(numerals).toMatch(/^25:/);
    await page.reload();
    await page.getByTitle('Show remaining time').waitFor();
    await expect.poll(numerals).toMatch(/^25:/);
  });

  test('a tick changes nothing but what shows time', async () => {
    await open();
    await minutes().click();
    await seconds(2);
    await page.evaluate(() => {
      const touched = new Set<string>();
      Object.assign(window, { touched });
      new MutationObserver((list) => {
        for (const { target } of list) {
          const element = target instanceof Element ? target : target.parentElement;
          // What was announced when the meeting opened expires.
          if (element?.matches('[data-live-announcer] > :empty')) continue;
          touched.add(element?.closest('nav, main, aside')?.tagName ?? 'page');
        }
      }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
    });
    await seconds(5);
    const touched = await page.evaluate(() =>
      [...(window as unknown as { touched: Set<string> }).touched].sort(),
    );
    expect(touched).toEqual(['ASIDE']);
  });

  test('stands while paused, and says for how long', async () => {
    await open();
    await page.clock.setFixedTime('2026-03-11T18:31:00Z');
    await page.keyboard.press(shortcut('pause'));
    await page.getByText('Paused 0:00').waitFor();
    await said(/Timer paused\. \d+ minutes left of 30\./);
    const stood = await numerals();
    await page.clock.setFixedTime('2026-03-11T18:34:20Z');
    await page.getByText('Paused 3:20').waitFor();
    expect(await numerals()).toBe(stood);
    await page.keyboard.press(shortcut('pause'));
    await said(/Timer resumed\. \d+ minutes left of 30\./);
    await page.clock.setFixedTime('2026-03-11T18:34:22Z');
    await expect.poll(numerals).toBe('2:58');
    expect((await log()).slice(-2)).toEqual(['pause', 'resume']);
  });

  test('takes more minutes', async () => {
    await open();
    await button('+5 min').click();
    await page.getByText('of 35:00').waitFor();
    await page.keyboard.press(shortcut('addOne'));
    await page.getByText('of 36:00').click();
    await page.getByLabel('Duration in minutes').fill('twelve more');
    await page.keyboard.press('Enter');
    await page.getByText('Type minutes, such as +12, −5 or 45.').waitFor();
    await page.getByLabel('Duration in minutes').fill('+12');
    await page.getByText('48 min in total').waitFor();
    await page.keyboard.press('Enter');
    await page.getByText('of 48:00').waitFor();
    await button('Undo').click();
    await page.getByText('of 36:00').waitFor();
  });
});

describe('moving on', () => {
  test('by Ctrl Enter out of the minutes, without a line break in them, and back by undo', async () => {
    await open();
    await minutes().click();
    const text = await minutes().textContent();
    await page.keyboard.press('ControlOrMeta+Enter');
    await page
      .locator('[data-toasts]')
      .getByText('Moved on to Recovery rehearsals', { exact: true })
      .waitFor();
    await expect.poll(heading).toBe('Recovery rehearsals');
    await button('Undo').click();
    await selectedTitle(page, 'Search index trial').waitFor();
    await expect.poll(() => minutes().textContent()).toBe(text);
    await seconds(1);
    await expect.poll(numerals).toMatch(/^4:/);
    expect((await log()).slice(-2)).toEqual(['next', 'undo']);
  });

  test('takes the caret of whoever writes along', async () => {
    await open();
    const writing = page
      .getByRole('textbox', { name: 'Minutes of Recovery rehearsals' })
      .and(page.locator(':focus'));
    await minutes().click();
    await page.keyboard.press(shortcut('itemBelow'));
    await writing.waitFor();
    await page.keyboard.press(shortcut('liveItem'));
    await selectedTitle(page, 'Search index trial').waitFor();
    await button(/^Next:/).click();
    await page
      .locator('[data-toasts]')
      .getByText('Moved on to Recovery rehearsals', { exact: true })
      .waitFor();
    await writing.waitFor();
  });

  test.each([1440, 700])(
    'after a click on any control, typing goes into the minutes (%i px)',
    async (width) => {
      await open({ width });
      const pick = async (opener: string | RegExp, role: 'menuitem' | 'option', name: RegExp) => {
        await button(opener).click();
        await page.getByRole(role, { name }).click();
      };
      const controls: [events: number, use: () => Promise<void>][] = [
        /^Next:/,
        'Pause',
        'Resume',
        '+5 min',
        'Undo',
      ].map((name) => [1, () => button(name).last().click()]);
      if (width > 1000)
        controls.push(
          [0, () => page.getByTitle('Show elapsed time').click()],
          [1, () => pick('More controls', 'menuitem', /^Skip/)],
          [1, () => pick(/Chair/, 'option', /Sten Krol/)],
          [0, () => page.getByRole('link', { name: /Summer hours/ }).click()],
          [1, () => button('Move on to this item').click()],
          [1, () => pick('More controls', 'menuitem', /^End day/)],
        );
      for (const [index, [events, use]] of controls.entries()) {
        const before = (await log()).length;
        await use();
        await page.keyboard.type(`we said ${index}.`);
        await expect.poll(() => minutes().textContent()).toContain(`we said ${index}.`);
        expect(await log()).toHaveLength(before + events);
      }
    },
  );

  test('a control reached by keyboard keeps the focus, and the zoom keys are left to the browser', async () => {
    await open();
    await button('Pause').press('Space');
    await seconds(1);
    await page.keyboard.press('Space');
    for (const key of ['Equal', 'Shift+Equal', 'Minus', 'Shift+Minus'])
      await page.keyboard.press(`ControlOrMeta+${key}`);
    expect((await log()).slice(-2)).toEqual(['pause', 'resume']);

    // A screen reader moves the focus without a key that the page could see.
    await page.keyboard.press(shortcut('next'));
    await said(/Current item: Recovery rehearsals/);
    await minutes().and(page.locator(':focus')).waitFor();
    await seconds(1);
    await button('Pause').focus();
    await page.keyboard.press('Space');
    expect((await log()).slice(-2)).toEqual(['next', 'pause']);
    await button('Resume').and(page.locator(':focus')).waitFor();
  });

  test('after a night, Next asks when the item ended and books the night to no item', async () => {
    await open();
    await page.clock.setFixedTime('2026-03-12T17:34:00Z');
    await button(/^Next:/).click();
    await expect.poll(() => page.getByLabel('Ended at').inputValue()).toBe('11:34');
    await button('Save and continue').click();
    // Wednesday's item has started Thursday, which goes on with its own agenda.
    await button(/^Next: Plans for the year/).waitFor();
    await timer().getByText('30:00').waitFor();
    await page.getByRole('link', { name: 'Planned vs. actual' }).click();
    await page.getByRole('row', { name: /Search index trial 30 30 0/ }).waitFor();
  });

  test('the clock of a meeting that is over says so, and not that it has yet to start', async () => {
    const app = await startApp({ makesPdf: false });
    ({ context, problems } = app);
    page = await app.open();
    await button('Start now').first().click();
    await timer()
      .getByText(/^0:(0[2-9]|[1-5]\d)$/)
      .waitFor();
    await expect.poll(() => page.getByText(/^0:\d\d/).count(), { message: 'the elapsed time' }).toBe(1);
    await button(/^End meeting/).click();
    await page.getByRole('timer', { name: 'Ended' }).waitFor();
    expect(await page.getByRole('complementary').getByText('Planned', { exact: true }).count()).toBe(0);
    await app.close();
  });

  test('Pause before Next does not hide the night', async () => {
    await open();
    await page.clock.setSystemTime('2026-03-12T17:34:00Z');
    await button('Pause').click();
    await button(/^Next:/).click();
    await expect.poll(() => page.getByLabel('Ended at').inputValue()).toBe('11:34');
  });

  test('Ctrl Shift Space, the non-breaking space of Word, pauses nothing', async () => {
    await open();
    const before = await log();
    await minutes().press('ControlOrMeta+Shift+Space');
    expect(await log()).toEqual(before);
  });

  test('to an item out of turn, from its page', async () => {
    await open();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await button('Move on to this item').click();
    await page.locator('[data-toasts]').getByText('Moved on to Summer hours', { exact: true }).waitFor();
    expect((await log()).at(-1)).toBe('next');
    expect(await button('Move on to this item').count()).toBe(0);
  });

  test('goes back to the item before, passes over the next, and brings it back', async () => {
    await open();
    const rail = page.getByRole('navigation', { name: 'Agenda' });
    await page.keyboard.press('ControlOrMeta+Shift+Period');
    await rail.getByRole('link', { name: /Recovery rehearsals.*Skipped, still open/ }).click();
    await button(/^Next: Early loans data/).waitFor();
    await button('Options for Recovery rehearsals').click();
    await page.getByRole('menuitem', { name: /^Don’t skip/ }).click();
    await button(/^Next: Recovery rehearsals/).waitFor();
    await button('More controls').click();
    await page.getByRole('menuitem', { name: /^Back to Break/ }).click();
    await rail.getByRole('link', { name: /Search index trial.*\d+ min so far/ }).waitFor();
    await button(/^Next: Search index trial/).waitFor();
    await button('Undo').click();
    await button(/^Next: Recovery rehearsals/).waitFor();
    expect((await log()).slice(-4)).toEqual(['skip', 'undo', 'back', 'undo']);
  });

  test('marks the item as confidential in its menu, and takes that back', async () => {
    await open();
    const mark = selectedItem(page).getByText('Confidential', { exact: true });
    await button(/^Options for Search index trial/).click();
    await page.getByRole('menuitem', { name: 'Mark this item as confidential' }).click();
    await mark.waitFor();
    await page.getByRole('link', { name: /Search index trial.*Confidential/ }).waitFor();
    await button(/^Options for Search index trial/).click();
    await page.getByRole('menuitem', { name: 'Mark this item as not confidential' }).click();
    await mark.waitFor({ state: 'detached' });
  });

  test('a double click moves on once', async () => {
    await open();
    await button(/^Next:/).dblclick();
    await expect.poll(heading).toBe('Recovery rehearsals');
    // A busy page handles the second click late.
    await seconds(2);
    await button(/^Next:/).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    expect((await log()).filter((type) => type === 'next')).toHaveLength(4);
  });

  test('the button names the next item, and at the end of the day ends it', async () => {
    await open();
    for (const name of [
      'Recovery rehearsals',
      'Early loans data',
      'Break',
      'Archive days for schools',
      'Summer hours',
    ]) {
      await button(new RegExp(`^Next: ${name}`)).click();
      await page.clock.fastForward(60_000);
    }
    await button(/^End day/).click();
    await button(/^Start: Plans for the year/).waitFor();
    await page.getByRole('link', { name: /Close.*Done/ }).waitFor();
    await page.getByText('Starts Thu 12 Mar 09:00').waitFor();
    await page.keyboard.press('ControlOrMeta+Enter');
    await page.getByRole('alertdialog', { name: 'Start Thursday 12 March today?' }).waitFor();
    expect((await log()).at(-1), 'one press too many').toBe('end');
    await button('Start today').click();
    await button(/^End meeting/).waitFor();
    expect((await log()).at(-1)).toBe('start');
  });

  test('a day hands its left-over items and its roll to the next, which can resume one of its items', async () => {
    await open();
    const agenda = page.getByRole('navigation', { name: 'Agenda' });
    await button(/^Take attendance/).click();
    await button('Everyone is here').click();
    await page.getByRole('region', { name: 'Attendance' }).getByRole('button', { name: 'Done' }).click();
    const everybody = await page.getByText(/^\d+ of \d+$/).textContent();
    await button('More controls').click();
    await page.getByRole('menuitem', { name: 'End day' }).click();
    const offer = page.getByRole('region', { name: 'Items not reached' });
    await offer.getByText(/^Not reached: Recovery rehearsals, .* and Summer hours$/).waitFor();
    await button('Move to Thu 12 Mar').click();
    await offer.waitFor({ state: 'detached' });

    await page.clock.setFixedTime('2026-03-12T16:00:00Z');
    await button('Resume this item').click();
    await button(/^Next: Plans for the year/).waitFor();
    await button(/^Take attendance/).click();
    await page.getByLabel('Find or add a person').fill('Sten');
    await page.keyboard.press('Enter');
    await button('As yesterday').waitFor();
    expect(await violations()).toEqual([]);
    await button('As yesterday').click();
    await page.getByText(everybody ?? '', { exact: true }).waitFor();

    await page.clock.setFixedTime('2026-03-12T16:10:00Z');
    await button(/^Next: Plans for the year/).click();
    await agenda.getByRole('link', { name: /Summer hours/ }).waitFor();
    await button(/^Next: Recovery rehearsals/).waitFor();
  });

  test('a day that was left running ended when somebody says it did, and that can be corrected', async () => {
    await open();
    await page.clock.setFixedTime('2026-03-12T15:00:00Z');
    await button('More controls').click();
    await page.getByRole('menuitem', { name: 'End day' }).click();
    const question = page.getByRole('dialog', { name: 'When did the day end?' });
    await question
      .getByText('The timer for Search index trial has been running since Wed 11 Mar 11:04 Phoenix.')
      .waitFor();
    expect(await violations()).toEqual([]);
    await question.getByLabel('Ended at').fill('10:00');
    await page.keyboard.press('Enter');
    await question
      .getByText('Enter a time between Wed 11 Mar 11:04 Phoenix and Thu 12 Mar 08:00 Phoenix.')
      .waitFor();
    await question.getByLabel('Ended at').fill('12:30');
    await question.getByText('Wed 11 Mar 12:30').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('link', { name: 'Planned vs. actual' }).click();
    await page.getByRole('row', { name: 'Search index trial 30 86 +56' }).waitFor();

    await button('Correct a time on Wed 11 Mar').click();
    await page.getByRole('dialog').getByText('Ended Wed 11 Mar 12:30').first().waitFor();
    expect(await violations()).toEqual([]);
    await page.getByLabel('Actual time').fill('11:40');
    await page.keyboard.press('Enter');
    await page.getByRole('row', { name: 'Search index trial 30 36 +6' }).waitFor();
    await button('Undo').click();
    await page.getByRole('row', { name: 'Search index trial 30 86 +56' }).waitFor();
  });

  test('starts a meeting that has not begun', async () => {
    await open({ query: '?run=before', now: '2026-03-10T15:58:00Z' });
    await page.getByText('Starts Tue 10 Mar 09:00').waitFor();
    await expect.poll(numerals).toBe('15:00');
    await button(/^Start: Welcome/).click();
    await page.getByText('Remaining').waitFor();
    await seconds(2);
    await expect.poll(numerals).toMatch(/^14:[345]\d$/);
    expect(await log()).toEqual(['start']);
  });
});

describe('late', () => {
  const LATE = '2026-03-11T18:46:10Z';
  const rail = () => page.getByRole('navigation', { name: 'Agenda' });

  test('the rest is shortened until the break can be kept, or nothing is changed', async () => {
    await open({ now: LATE });
    await page.clock.setFixedTime(LATE);
    await page.getByRole('region', { name: 'Pace' }).getByText('16 min behind').waitFor();
    await button('Adjust schedule…').click();
    await page.getByRole('row', { name: /Early loans data 12:00 12:08 Phoenix, 22 min/ }).waitFor();
    await page.getByText('Let them know').waitFor();
    expect(await violations()).toEqual([]);
    await page.keyboard.press('Escape');
    expect((await log()).at(-1)).toBe('next');
    await button('Adjust schedule…').click();
    await button('Apply').click();
    await rail()
      .getByRole('link', { name: /Early loans data ?22/ })
      .waitFor();
    expect(await button('Adjust schedule…').count()).toBe(0);
    await button('Undo').click();
    await rail()
      .getByRole('link', { name: /Early loans data ?30/ })
      .waitFor();
    expect((await log()).slice(-2)).toEqual(['replan', 'undo']);
  });

  test('started hours off its plan, the agenda is moved to now, and back', async () => {
    await open({ query: '?run=before', now: '2026-03-11T02:27:10Z' });
    await button(/^Start: Welcome/).click();
    const pace = page.getByRole('region', { name: 'Pace' });
    await pace.getByText('Started 10 h 27 later than planned.').waitFor();
    await said(/later than planned\. You can choose “Move agenda to now”/);
    expect(await violations('aside')).toEqual([]);
    await button('Move agenda to now').click();
    await pace.waitFor({ state: 'detached' });
    await button('Undo').last().click();
    await button('Keep times').click();
    await pace.getByText('10 h 27 behind').waitFor();
    expect(await log()).toEqual(['start', 'shift', 'undo', 'shift']);
    await button('More controls').click();
    await page.getByRole('menuitem', { name: 'Move agenda to now' }).click();
    await pace.waitFor({ state: 'detached' });
  });

  test('on a phone, the delay is shown beside the clock, and Next stays in its place', async () => {
    await open({ now: '2026-03-11T18:10:00Z', width: 390, height: 844 });
    const place = await button(/^Next/).boundingBox();
    const row = page.getByRole('region', { name: 'Clock' });
    expect(await row.textContent()).not.toContain('behind');
    await page.clock.fastForward('40:00');
    await row.getByText('Over time').waitFor();
    await row.getByText('20 min behind').waitFor();
    expect(await button(/^Next/).boundingBox()).toEqual(place);
  });

  test('an item goes to another day while the live one gets more time, and one undo takes back both', async () => {
    await open({ now: LATE });
    await button('Adjust schedule…').click();
    await page.getByRole('radio', { name: '+5' }).click();
    await page.getByText('Postpone an item').click();
    await page.getByRole('row', { name: /Early loans data moved to Thu 12 Mar/ }).waitFor();
    await button('Apply').click();
    await page.getByText('of 35:00').waitFor();
    expect(
      await rail()
        .getByRole('link', { name: /Early loans data/ })
        .count(),
    ).toBe(0);
    await button('Undo').click();
    await rail()
      .getByRole('link', { name: /Early loans data/ })
      .waitFor();
    await page.getByText('of 30:00').waitFor();
  });
});

describe('chair and note-taker', () => {
  test('are in sight, and are handed over with a way back', async () => {
    await open();
    const chair = button(/^(Chair.*Mara Okafor|Mara Okafor.*Chair)/);
    await chair.click();
    await page.getByRole('option', { name: 'Sten Krol' }).click();
    await page.locator('[data-toasts]').getByText('Sten Krol is now chairing', { exact: true }).waitFor();
    await button('Undo').click();
    await chair.waitFor();
    expect((await log()).slice(-2)).toEqual(['hand-over', 'undo']);
  });
});

describe('looking at another item', () => {
  test('does not move the clock, and there is a way back', async () => {
    await open();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await expect.poll(heading).toBe('Summer hours');
    expect((await log()).at(-1)).toBe('next');
    await button('Follow the meeting').click();
    await selectedTitle(page, 'Search index trial').waitFor();
    await page.keyboard.press(shortcut('itemBelow'));
    await selectedTitle(page, 'Recovery rehearsals').waitFor();
    await page.keyboard.press(shortcut('liveItem'));
    await selectedTitle(page, 'Search index trial').waitFor();
  });

  test('keeps what was written there', async () => {
    await open();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await minutes().click();
    await page.keyboard.type('- open until eight');
    await page.getByRole('link', { name: /Close/ }).click();
    await page.getByRole('link', { name: /Summer hours/ }).click();
    await minutes().getByText('open until eight').waitFor();
  });
});

describe('the agenda', () => {
  test('has one time in each row, and a small delay is no warning', async () => {
    await open();
    const rail = page.getByRole('navigation', { name: 'Agenda' });
    await rail.getByRole('link', { name: /One naming rule.*Done/i }).waitFor();
    await rail.getByRole('link', { name: /^11:34 ?Recovery rehearsals ?30$/ }).waitFor();
    await page
      .getByRole('main')
      .getByText(/^Expected 11:34/)
      .waitFor();
    await rail.getByRole('link', { name: /Night lights.*Cancelled: presenter unavailable/ }).waitFor();
    expect(await page.getByRole('region', { name: 'Pace' }).count()).toBe(0);
  });

  test('leads to what was planned against what it took', async () => {
    await open();
    await page.getByRole('link', { name: 'Planned vs. actual' }).click();
    await page.getByRole('row', { name: '09:26 Archive formats 60 72 +12' }).waitFor();
    await page.getByRole('row', { name: /Search index trial 30 running/ }).waitFor();
    expect(await violations()).toEqual([]);
    await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
    const saved = page.waitForEvent('download');
    await button('Export').click();
    await page.getByRole('menuitem', { name: 'Save as CSV' }).click();
    expect((await saved).suggestedFilename()).toBe('Platform leads, spring review, 2026-03-10, times.csv');
    await page.getByRole('link', { name: 'Back to the meeting' }).click();
    await minutes().waitFor();
  });

  test('without a zone says that there is none', async () => {
    await open({ query: '?zone=none&run=before' });
    await page
      .locator('[data-distance]', { hasText: 'Recovery rehearsals' })
      .getByText('11:30–12:00, no time zone')
      .waitFor();
  });
});

describe('narrow windows', () => {
  test('have the clock in a row and the columns as drawers', async () => {
    await open({ width: 760, height: 700 });
    await expect.poll(numerals).toMatch(/^4:/);
    expect(await page.getByRole('navigation', { name: 'Agenda' }).count()).toBe(0);
    await button('Agenda').click();
    await page.getByRole('link', { name: /Summer hours/ }).waitFor();
    await page.keyboard.press('Escape');
    expect(await page.getByRole('navigation', { name: 'Agenda' }).count()).toBe(0);
    await page.keyboard.press(shortcut('rightColumn'));
    await page.getByRole('complementary', { name: 'Clock and people' }).waitFor();
  });

  test.each([
    [1440, 900],
    [1024, 700],
    [800, 700],
    [320, 640],
  ])('nothing is cut off at %i by %i', async (width, height) => {
    await open({ width, height });
    const wide = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    expect(wide).toBe(0);
  });
});

describe('accessibility', () => {
  const states: readonly [string, Setting][] = [
    ['running', {}],
    ['dark', { dark: true }],
    ['narrow', { width: 800, height: 700 }],
    ['small', { width: 390, height: 700 }],
  ];
  test.each(states)('axe finds nothing: %s', async (_, setting) => {
    await open(setting);
    await seconds(1);
    expect(await violations()).toEqual([]);
  });

  test('every state of the clock can be read in both themes, and has words of its own', async () => {
    await open({ now: '2026-03-11T18:10:00Z' });
    const side = page.getByRole('complementary', { name: 'Clock and people' });
    const states = new Set<string>();
    const look = async (words: string | RegExp) => {
      await side.getByText(words).first().waitFor();
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
        expect(await violations('aside'), `${words}, ${colorScheme}`).toEqual([]);
      }
      // What is left without the figures and the colours.
      states.add(((await timer().locator('..').textContent()) ?? '').replace(/[\d:+]+/g, ''));
    };
    const moveOnTo = async (item: RegExp) => {
      await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link', { name: item }).last().click();
      await button('Move on to this item').click();
    };
    await look('Remaining');
    await page.clock.setFixedTime('2026-03-11T18:30:30Z');
    await look(/^Wrap up/);
    await page.clock.setFixedTime('2026-03-11T18:33:20Z');
    await look('Last minute');
    await page.clock.setFixedTime('2026-03-11T18:36:10Z');
    await look('Over time');
    await page.keyboard.press(shortcut('pause'));
    await look(/^Paused/);
    await moveOnTo(/Break/);
    await look(/^Break until/);
    await page.getByRole('textbox', { name: 'New agenda item' }).fill('Open floor');
    await page.keyboard.press('Enter');
    await moveOnTo(/Open floor/);
    await look('Elapsed');
    await page.clock.setFixedTime('2026-03-11T18:40:00Z');
    // What was jumped over is still to come: the day ends before it.
    await button(/^Next: Recovery rehearsals/).waitFor();
    await button('More controls').click();
    await page.getByRole('menuitem', { name: 'End day' }).click();
    await look(/^Starts Thu 12 Mar/);
    expect(states.size).toBe(8);
  });
});

describe('in the app', () => {
  test('a rehearsal is reset, and the real day survives a clock step, a reload and a deleted item', async () => {
    const app = await startApp({ timezoneId: 'America/Phoenix' });
    ({ context, problems } = app);
    await context.clock.install({ time: '2026-03-10T16:00:00Z' });
    page = await app.open();
    const go = (name: string) => page.getByRole('link', { name, exact: true }).click();
    const more = async (name: string) => {
      await button('More controls').click();
      await page.getByRole('menuitem', { name }).click();
    };
    await button(/sample meeting/).click();
    await go('Run');
    await page.clock.setSystemTime('2026-03-09T20:00:00Z');
    await button(/^Start: Welcome/).click();
    await button('Start today').click();
    await page.getByRole('navigation', { name: 'Agenda' }).getByRole('link').nth(1).click();
    await selectedTitle(page, /^Welcome/).waitFor({ state: 'detached' });
    await more('Clear the day’s times');
    await button(/^Start: Welcome/).waitFor();
    await selectedTitle(page, /^Welcome/).waitFor();
    await button('Undo').click();
    await page.clock.fastForward('02:00');
    await more('End day');

    await page.clock.setSystemTime('2026-03-10T16:00:00Z');
    await go('Plan');
    await button(/^Start day 1/).click();
    await page.getByRole('alertdialog', { name: 'Reset the timer first?' }).waitFor();
    await button('Reset and start').click();
    await page.getByText('Started 09:00').waitFor();
    await page.clock.fastForward('02:00');
    await page.clock.setSystemTime('2026-03-10T15:02:00Z');
    await page.clock.fastForward('01:00');
    await page.locator('[data-saving="saved"]').waitFor();
    await page.reload();
    await page.getByRole('timer', { name: /^7 minutes left of 10/ }).waitFor();

    await go('Plan');
    await page
      .getByRole('table')
      .getByRole('button', { name: /^Options for Welcome/ })
      .click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await go('Run');
    await button('Restore item').waitFor();
    await page.getByRole('timer', { name: '3 minutes elapsed' }).waitFor();
    await button(/^Next:/).click();
    await go('Planned vs. actual');
    await page.getByRole('row', { name: /^Deleted or cancelled items 10 [34]/ }).waitFor();

    await page.clock.setSystemTime((await page.evaluate(() => Date.now())) + 600_000);
    await page.clock.fastForward(15_000);
    await page.getByText('The timer added 10 min because').first().waitFor();
    await app.close();
  });

  test('what was written and pressed is there after the window was closed and opened again', async () => {
    const app = await startApp();
    ({ context, problems } = app);
    // A working day where the sample meeting is: on others it begins later, and to start it would ask first.
    await context.clock.install({ time: '2026-03-10T16:00:00Z' });
    page = await app.open();
    await button(/sample meeting/).click();
    await page.getByRole('link', { name: 'Run', exact: true }).click();
    await page.evaluate(() => {
      const awake = { released: true, release: async () => Object.assign(awake, { released: true }) };
      const request = async () => Object.assign(awake, { released: false });
      Object.defineProperty(navigator, 'wakeLock', { value: { request } });
      Object.assign(window, { awake });
    });
    await button(/^Start:/).click();
    await minutes().click();
    await page.keyboard.type('- first');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Tab');
    await page.keyboard.type('nested');
    await page.keyboard.press('ControlOrMeta+Shift+A');
    await page.keyboard.type('write to the venue');
    const hash = new URL(page.url()).hash;
    await page.locator('[data-saving="saved"]').waitFor();
    await page.getByRole('link', { name: 'Plan', exact: true }).click();
    await minutes().waitFor({ state: 'detached' });
    expect(await page.evaluate(() => Reflect.get(window, 'awake').released), 'the screen may go dark').toBe(
      false,
    );
    await page.close();
    page = await app.open(hash);
    await minutes().locator('li li', { hasText: 'nested' }).waitFor();
    await page
      .getByRole('group', { name: /^Action item/ })
      .getByText('write to the venue')
      .waitFor();
    await button(/^Next:/).waitFor();
    await app.close();
  });
});
