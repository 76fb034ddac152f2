// Planning through the app's own window: what is typed, moved, dragged and taken back, by keyboard and by pointer.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { WIKI_PAGE } from '../shared/import/import-fixture.ts';
import { type App, startApp } from './support/app.ts';
import { importPage } from './support/import-page.ts';
import { addDate, exportAs, openDetails, openProposals } from './support/meeting.ts';

const OWN = join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
});

afterAll(async () => {
  await app?.close();
});

beforeEach(async () => {
  page = await app.open();
});

afterEach(async () => {
  await page.close();
  expect(app.problems).toEqual([]);
});

const plan = () => page.getByRole('main', { name: 'Plan' });
const cell = (column: string, row: number) => page.locator(`[data-item] [data-cell="${column}"]`).nth(row);
const focusedCell = () =>
  page.evaluate(() => {
    const row = document.activeElement?.closest('[data-item]');
    return row?.querySelector('[data-cell="title"]')?.textContent ?? null;
  });

async function rows(): Promise<string[]> {
  return page.locator('[data-item]').evaluateAll((list) =>
    list.map((row) =>
      ['time', 'minutes', 'title']
        .map((name) => row.querySelector(`[data-cell="${name}"]`))
        .map((each) => (each?.querySelector('[aria-hidden]') ?? each)?.textContent?.trim())
        .join(' '),
    ),
  );
}

async function shows(...expected: string[]): Promise<void> {
  await expect.poll(rows).toEqual(expected);
}

/** The row of what is dragged, where it would be dropped. */
const dragged = (title: string) => page.locator('[data-dragged]', { hasText: title });

async function says(text: RegExp): Promise<void> {
  await page
    .locator('[role=status], [data-live-announcer]')
    .filter({ hasText: text })
    .first()
    .waitFor({ state: 'attached' });
}

async function add(line: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Add an item' }).last().fill(line);
  await page.keyboard.press('Enter');
}

/** A meeting of one day with a morning of three items and a pinned lunch. */
async function newMeeting(): Promise<void> {
  await page
    .getByRole('button', { name: /^New meeting/ })
    .first()
    .click();
  await plan().waitFor();
  await page.getByRole('textbox', { name: 'Meeting title' }).fill('House meeting');
  await page.keyboard.press('Enter');
  await add('9:00 10m Welcome');
  await add('News 20 min');
  await add('Kiosk displays 60 min? @"Ben Osei"');
  await add('10:30 30m Lunch');
  await shows(
    '09:00–09:10 10 Welcome',
    '09:10–09:30 20 News',
    '09:30–10:30 60? Kiosk displays',
    '10:30–11:00 30 Lunch',
  );
}

test('a new meeting takes its first item at once, and mentions days only when it has several', async () => {
  await page
    .getByRole('button', { name: /^New meeting/ })
    .first()
    .click();
  await plan().waitFor();
  await page.getByRole('textbox', { name: 'Meeting title' }).press('Enter');
  await page.keyboard.type('9:00 10m Welcome\n');
  await shows('09:00–09:10 10 Welcome');
  expect(await plan().ariaSnapshot()).not.toMatch(/\b(days?|blocks?)\b/i);
  await addDate(page);
  await page.getByRole('radio', { name: /^Day 2/ }).waitFor();
});

test('a page of three days opens on its first five rows, and shows its details in full', async () => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await importPage(page, WIKI_PAGE);
  const fifth = await page.locator('[data-item]').nth(4).boundingBox();
  expect(fifth && fifth.y + fifth.height).toBeLessThan(768);
  expect(await plan().evaluate((main) => main.scrollTop)).toBe(0);
  await openDetails(page);
  await page.setViewportSize({ width: 390, height: 844 });
  const cut = await page
    .getByRole('region', { name: 'Meeting details' })
    .locator('li, li > span, li button')
    .evaluateAll((all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth + 6).map((each) => each.textContent),
    );
  expect(cut).toEqual([]);
});

test('a past meeting opens on its notes, is renamed in the top bar, and has its list of teams made a round', async () => {
  await importPage(page, OWN);
  const id = /\/m\/[^/]+/.exec(page.url())?.[0];
  await page.getByRole('link', { name: 'Home' }).click();
  await page.locator(`a[href*="${id}/"]`).first().click();
  await page.locator('[data-results]').waitFor();
  const rename = async (text: string, key: string): Promise<void> => {
    await page
      .getByRole('banner')
      .getByRole('button', { name: /^Meeting title/ })
      .press('Enter');
    await page.getByRole('textbox', { name: 'Meeting title' }).fill(text);
    await page.keyboard.press(key);
  };
  await rename('', 'Enter');
  await page.getByRole('heading', { level: 1, name: 'Untitled meeting' }).waitFor();
  await rename('Leads', 'Enter');
  await rename('Wrong', 'Escape');
  await page.getByRole('heading', { level: 1, name: 'Leads', exact: true }).waitFor();

  await page.getByRole('radio', { name: /^Thu/ }).click();
  await page
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: /Plans for the next quarter/ })
    .click();
  await page.getByRole('button', { name: 'Turn this list into a round' }).click();
  await page.getByRole('checkbox', { name: /^Houses/ }).press('Space');
  await page.getByRole('button', { name: 'Add 3 slots' }).click();
  const slots = page.locator('[data-slot] [data-cell=title]');
  await expect.poll(() => slots.allTextContents()).toEqual(['Collections', 'Platform', 'Reading rooms']);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => slots.count()).toBe(0);
});

describe('an agenda', () => {
  beforeEach(newMeeting);

  test('is computed as it is typed, warns of what does not fit, and offers the way out', async () => {
    await cell('minutes', 1).click();
    await page.keyboard.type('45 mins');
    await page.keyboard.press('Enter');
    await page.getByText('Runs 25 min into “Lunch”, pinned at 10:30.').waitFor();
    await expect.poll(() => plan().getByText('25 min too long').isVisible()).toBe(true);
    await page.getByRole('button', { name: 'Shorten to 35' }).click();
    await shows(
      '09:00–09:10 10 Welcome',
      '09:10–09:55 45 News',
      '09:55–10:30 35 Kiosk displays',
      '10:30–11:00 30 Lunch',
    );
    expect(await plan().getByText('min too long').isVisible()).toBe(false);
  });

  test('keeps a start that is typed, and lets it go with Backspace', async () => {
    await cell('time', 1).click();
    await page.keyboard.type('soon');
    await page.keyboard.press('Enter');
    await page.getByRole('alert').getByText('“soon” is not a time').waitFor();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.type('9h15');
    await page.keyboard.press('Enter');
    await says(/Pinned/);
    expect((await rows())[1]).toBe('09:15–09:35 20 News');
    await page.keyboard.press('Backspace');
    await says(/Unpinned/);
    expect((await rows())[1]).toBe('09:10–09:30 20 News');
    // Typed as it stands it is meant, too.
    await cell('time', 1).click();
    await page.keyboard.type('9:10');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Move News, start is pinned' }).waitFor();
  });

  test('a row that is carried keeps the focus: a screen reader does not begin to read it anew', async () => {
    await cell('title', 0).focus();
    const left = await page.evaluateHandle(() => {
      const left: EventTarget[] = [];
      document.addEventListener('focusout', ({ target }) => target && left.push(target));
      return left;
    });
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await says(/Position 2 of 4/);
    await page.keyboard.press('Alt+Shift+ArrowUp');
    await says(/Position 1 of 4/);
    expect(await left.evaluate((all) => all.length)).toBe(0);
    await expect.poll(focusedCell).toBe('Welcome');
  });

  test('whoever adds an item goes on typing while others move rows past that line', async () => {
    await page.getByRole('button', { name: /^Options for (Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day/ }).click();
    await page.getByRole('menuitem', { name: 'Add section' }).click();
    // The harder case, as in browsers that cannot move a row as it is (move-in-place.ts).
    await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'moveBefore'));
    await page.reload();
    const other = await app.open(new URL(page.url()).hash);
    await other.getByRole('button', { name: 'Lunch', exact: true }).focus();
    const moved = page.locator('tr:has([aria-label="Options for Section 2"]) + [data-item]');

    const line = page.getByRole('textbox', { name: 'Add an item' }).first();
    await line.click();
    await page.keyboard.type('Round');
    await other.keyboard.press('Alt+Shift+ArrowDown');
    await moved.waitFor();
    await page.keyboard.type(' of');
    await other.keyboard.press('Alt+Shift+ArrowUp');
    await moved.waitFor({ state: 'detached' });
    await page.keyboard.type(' news');
    await expect.poll(() => line.inputValue()).toBe('Round of news');
    await other.close();
  });

  test('a row that goes to another block keeps the focus, and what is being typed in it', async () => {
    await page.getByRole('button', { name: /^Options for (Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day/ }).click();
    await page.getByRole('menuitem', { name: 'Add section' }).click();
    const other = await app.open(new URL(page.url()).hash);
    const lunch = other.getByRole('button', { name: 'Lunch', exact: true });
    await lunch.focus();

    await cell('title', 3).press('Enter');
    await page.keyboard.type('Late lun');
    await other.keyboard.press('Alt+Shift+ArrowDown');
    await page.locator('tr:has([aria-label="Options for Section 2"]) + [data-item]').waitFor();
    await page.keyboard.type('ch');
    await page.keyboard.press('Enter');
    expect((await rows())[3]).toBe('10:30–11:00 30 Late lunch');
    await expect.poll(focusedCell).toBe('Late lunch');
    await other.close();
  });

  test('is reordered by keyboard: the focus goes with the item, the day begins when it began', async () => {
    await cell('title', 1).focus();
    await page.keyboard.press('Alt+Shift+ArrowUp');
    await says(/Position 1 of 4, starts 09:00/);
    await shows(
      '09:00–09:20 20 News',
      '09:20–09:30 10 Welcome',
      '09:30–10:30 60? Kiosk displays',
      '10:30–11:00 30 Lunch',
    );
    await expect.poll(focusedCell).toBe('News');
    await page.keyboard.press('Alt+Shift+ArrowUp');
    await says(/Already at the top/);

    await page.locator('[data-cell="grip"]').nth(0).focus();
    await page.keyboard.press('Enter');
    await says(/News, picked up/);
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await says(/Position 3 of 4/);
    await page.keyboard.press('Escape');
    await says(/put back/);
    expect((await rows())[0]).toBe('09:00–09:20 20 News');

    // Put back is also put back with its pin.
    await page.locator('[data-cell="grip"]').nth(3).focus();
    await page.keyboard.press('Enter');
    for (let step = 0; step < 3; step += 1) await page.keyboard.press('ArrowUp');
    await says(/Position 1 of 4, starts 09:00/);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Move Lunch, start is pinned' }).waitFor();
    expect((await rows())[3]).toBe('10:30–11:00 30 Lunch');

    // The list of places knows that the item leaves the one it has.
    await page.getByRole('button', { name: 'Options for News' }).click();
    await page.getByRole('menuitem', { name: 'Move to…' }).click();
    await page.getByRole('button', { name: /Position$/ }).click();
    await page.getByRole('option', { name: /^10:10 +after Kiosk displays/ }).click();
    await page.getByRole('button', { name: 'Move', exact: true }).click();
    await shows(
      '09:00–09:10 10 Welcome',
      '09:10–10:10 60? Kiosk displays',
      '10:10–10:30 20 News',
      '10:30–11:00 30 Lunch',
    );
  });

  test('one carry by keyboard is one step back, and one that is put back is none', async () => {
    const was = await rows();
    const carry = async (end: string) => {
      await page.locator('[data-cell="grip"]').nth(2).focus();
      for (const key of ['Enter', 'ArrowUp', 'ArrowUp', end]) await page.keyboard.press(key);
    };
    await carry('Enter');
    await expect.poll(async () => (await rows())[0]).toBe('09:00–10:00 60? Kiosk displays');
    await page.keyboard.press('ControlOrMeta+z');
    await shows(...was);
    await page.keyboard.press('ControlOrMeta+Shift+z');
    await expect.poll(async () => (await rows())[0]).toBe('09:00–10:00 60? Kiosk displays');
    await page.keyboard.press('ControlOrMeta+z');
    await cell('title', 0).focus();
    await page.keyboard.press('Alt+Shift+ArrowDown');
    await carry('Escape');
    await says(/put back/);
    await page.keyboard.press('ControlOrMeta+z');
    await shows(...was);
  });

  test('a dialog about a row leads back to it, wherever it went', async () => {
    const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
    const open = async (entry: string) => {
      await page.getByRole('button', { name: 'Options for News' }).focus();
      await page.keyboard.press('Enter');
      await page.getByRole('menuitem', { name: entry }).focus();
      await page.keyboard.press('Enter');
      await page.getByRole('dialog').waitFor();
    };
    for (const [entry, key] of [
      ['Details…', 'Escape'],
      ['Start earlier or later…', 'Enter'],
      ['Cancel…', 'Enter'],
    ] as const) {
      await open(entry);
      await page.getByRole('dialog').getByRole('textbox').first().focus();
      await page.keyboard.press(key);
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await expect.poll(focused).toBe('Options for News');
    }
    await page.getByRole('button', { name: /^Options for \w+day/ }).click();
    await page.getByRole('menuitem', { name: 'Add section' }).click();
    await add('5m Rota');
    await page.getByRole('button', { name: 'Options for Lunch' }).focus();
    await page.keyboard.press('Enter');
    await page.getByRole('menuitem', { name: 'Move down' }).focus();
    await page.keyboard.press('Enter');
    await expect.poll(focused).toBe('Options for Lunch');

    await addDate(page);
    await page.getByPlaceholder('Type the first item').waitFor();
    await page.getByRole('radio', { name: /^Day 1/ }).click();
    await open('Move to…');
    await page.getByRole('button', { name: /Day$/ }).click();
    await page.getByRole('option').last().click();
    await page.getByRole('button', { name: 'Move', exact: true }).focus();
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await rows()).length).toBe(1);
    await expect.poll(focused).toBe('Options for News');
  });

  test('is reordered by pointer, with the start it would get shown before the drop', async () => {
    const grip = await page.locator('[data-cell="grip"]').nth(2).boundingBox();
    const target = await page.locator('[data-item]').nth(1).boundingBox();
    if (!grip || !target) throw new Error('the rows are on screen');
    await page.mouse.move(grip.x + 8, grip.y + 8);
    await page.mouse.down();
    await page.mouse.move(grip.x + 12, grip.y - 8, { steps: 3 });
    await page.mouse.move(target.x + 200, target.y + 6, { steps: 6 });
    await page.mouse.move(target.x + 200, target.y + 7);
    await shows(
      '09:00–09:10 10 Welcome',
      '09:30 09:10 60? Kiosk displays',
      '09:10 10:10 20 News',
      '10:30–11:00 30 Lunch',
    );
    await page.mouse.up();
    await shows(
      '09:00–09:10 10 Welcome',
      '09:10–10:10 60? Kiosk displays',
      '10:10–10:30 20 News',
      '10:30–11:00 30 Lunch',
    );
  });

  test('what is selected comes together where one of it is dragged, and is given up with Escape', async () => {
    const grip = page.locator('[data-cell="grip"]');
    await grip.nth(0).click();
    await grip.nth(2).click();
    await grip.nth(2).hover();
    await page.mouse.down();
    await cell('title', 2).hover({ position: { x: 4, y: 4 } });
    const together = [
      '09:10 09:00 20 News',
      '09:00 09:20 10 Welcome',
      '09:30–10:30 60? Kiosk displays',
      '10:30–11:00 30 Lunch',
    ];
    await shows(...together);
    await page.keyboard.press('Escape');
    await dragged('News').waitFor({ state: 'detached' });
    await page.mouse.up();
    await shows(
      '09:00–09:10 10 Welcome',
      '09:10–09:30 20 News',
      '09:30–10:30 60? Kiosk displays',
      '10:30–11:00 30 Lunch',
    );
  });

  test.each([1440, 640])(
    'an item that is dragged stands where it would be dropped, and no other row jumps, %i wide',
    async (width) => {
      await page.setViewportSize({ width, height: 900 });
      /** Of all other rows. */
      const tops = () =>
        page
          .locator('tbody tr', { hasNotText: 'News' })
          .evaluateAll((rows) => rows.map((row) => row.getBoundingClientRect().top));
      const grip = page.locator('[data-cell="grip"]').nth(1);
      await grip.hover();
      const before = await tops();
      const { x, y } = (await grip.boundingBox()) ?? { x: 0, y: 0 };
      const { height } = (await page.locator('[data-item]').nth(1).boundingBox()) ?? { height: 0 };
      await page.mouse.down();
      await page.mouse.move(x + 9, y + 20);
      await dragged('News').waitFor();
      expect(await tops()).toEqual(before);
      await page.mouse.move(x + 9, y + 9 + height * 1.6);
      await expect.poll(tops).not.toEqual(before);
      const there = await tops();
      await page.mouse.up();
      await dragged('News').waitFor({ state: 'detached' });
      expect(await tops()).toEqual(there);
      await shows(
        '09:00–09:10 10 Welcome',
        '09:10–10:10 60? Kiosk displays',
        '10:10–10:30 20 News',
        '10:30–11:00 30 Lunch',
      );
      await expect.poll(focusedCell).toBe('News');
    },
  );

  test('an item is dragged over another day, which opens, and dropped there or given up', async () => {
    await addDate(page);
    await page.getByPlaceholder('Type the first item').waitFor();
    await add('11:00 10m Review');
    const day = (number: number) => page.getByRole('radio', { name: new RegExp(`^Day ${number}`) });
    const dragTo = async (number: number) => {
      await page.mouse.down();
      await day(number).hover();
      await day(number).hover({ position: { x: 8, y: 8 } });
      await page
        .locator('[data-item]')
        .first()
        .hover({ position: { x: 300, y: 4 } });
      await dragged('News').waitFor();
    };
    await day(1).click();
    await page.locator('[data-cell="grip"]').nth(1).hover();
    await dragTo(2);
    await page.keyboard.press('Escape');
    await dragged('News').waitFor({ state: 'detached' });
    await shows('11:00–11:10 10 Review');
    await page.mouse.up();

    await day(1).click();
    await page.locator('[data-cell="grip"]').nth(1).hover();
    await dragTo(2);
    await page.mouse.up();
    await shows('11:00–11:20 20 News', '11:20–11:30 10 Review');
    await day(1).click();
    await shows('09:00–09:10 10 Welcome', '09:10–10:10 60? Kiosk displays', '10:30–11:00 30 Lunch');
  });

  test('an item is cancelled with its reason, restored, deleted, and brought back', async () => {
    const menu = async (entry: string) => {
      await page.getByRole('button', { name: 'Options for News' }).click();
      await page.getByRole('menuitem', { name: entry }).click();
    };
    await menu('Cancel…');
    await page.getByRole('textbox', { name: 'Reason' }).fill('nothing new');
    await page.keyboard.press('Enter');
    await plan().getByText('Cancelled: nothing new').waitFor();
    expect((await rows())[2]).toBe('09:10–10:10 60? Kiosk displays');
    await menu('Restore');
    await menu('Delete');
    await expect.poll(async () => (await rows()).length).toBe(3);
    await expect.poll(focusedCell).toBe('Kiosk displays');
    await page.getByRole('button', { name: 'Undo' }).click();
    await expect.poll(async () => (await rows())[1]).toBe('09:10–09:30 20 News');
    await page.locator('[data-cell="grip"]').nth(0).focus();
    await page.keyboard.press('ControlOrMeta+Z');
    await expect.poll(() => plan().getByText('Cancelled: nothing new').isVisible()).toBe(true);

    // The first item gives the beginning of the day away and gets it back.
    const choose = async (of: string | RegExp, entry: string) => {
      await page.getByRole('button', { name: of }).click();
      await page.getByRole('menuitem', { name: entry }).click();
    };
    await choose('Options for Welcome', 'Cancel…');
    await page.getByRole('textbox', { name: 'Reason' }).waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await rows())[2]).toBe('09:00–10:00 60? Kiosk displays');
    await choose('Options for Welcome', 'Restore');
    await expect.poll(async () => (await rows())[2]).toBe('09:10–10:10 60? Kiosk displays');

    // So does the first block.
    await choose(/^Options for \w+day/, 'Add section');
    await add('5m Rota');
    await choose('Options for Section 1', 'Move section down');
    await expect.poll(async () => (await rows())[0]).toBe('09:00–09:05 5 Rota');
    await page.keyboard.press('ControlOrMeta+z');
    await expect.poll(async () => (await rows())[0]).toBe('09:00–09:10 10 Welcome');
  });

  test('the menu of a block says what goes with it, as it is when the menu opens', async () => {
    await page.getByRole('button', { name: /^Options for \w+day/ }).click();
    await page.getByRole('menuitem', { name: 'Add section' }).click();
    for (const words of ['Delete section', 'Delete section and its item', 'Delete section and its 2 items']) {
      await page.getByRole('button', { name: 'Options for Section 2' }).press('Enter');
      await page.getByRole('menuitem', { name: words, exact: true }).waitFor();
      await page.keyboard.press('Escape');
      await add(`5m Rota after “${words}”`);
    }
  });

  test('several rows are selected by key and pointer, and acted on together, one step back each', async () => {
    const bar = page.getByRole('toolbar', { name: 'Selected items' });
    const was = await rows();
    await cell('title', 1).focus();
    await page.keyboard.press('Shift+ArrowDown');
    await bar.getByText('2 selected').waitFor();
    await page.keyboard.press('Alt+Shift+ArrowUp');
    await shows(
      '09:00–09:20 20 News',
      '09:20–10:20 60? Kiosk displays',
      '10:20–10:30 10 Welcome',
      '10:30–11:00 30 Lunch',
    );
    await expect.poll(focusedCell).toBe('Kiosk displays');
    await page.keyboard.press('ControlOrMeta+z');
    await shows(...was);
    // The row was made anew, and the focus is still in it.
    await expect.poll(focusedCell).toBe('Kiosk displays');
    await bar.getByRole('button', { name: 'Earlier or later…' }).click();
    await page.getByRole('textbox', { name: 'Minutes later' }).fill('5');
    await page.getByText(/^Starts at 09:15/).waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(async () => (await rows())[1]).toBe('09:15–09:35 20 News');
    await bar.getByRole('button', { name: 'Clear selection' }).click();
    await bar.waitFor({ state: 'detached' });
    await cell('grip', 0).click();
    await cell('title', 2).click({ modifiers: ['Shift'] });
    await bar.getByText('3 selected').waitFor();
    await bar.getByRole('button', { name: 'Delete' }).click();
    await shows('10:30–11:00 30 Lunch');
    await says(/3 items deleted/);
    await page.getByRole('button', { name: 'Undo' }).last().click();
    await expect.poll(async () => (await rows()).length).toBe(4);
  });

  test('a round gets slots by typing; items go into it and out of it by key', async () => {
    await page.getByRole('button', { name: 'Options for Kiosk displays' }).click();
    await page.getByRole('menuitem', { name: 'Convert to round' }).click();
    await page.keyboard.type('5m Archive');
    await page.keyboard.press('Enter');
    await page.keyboard.type('10m Loans @tomo');
    await page.keyboard.press('Enter');
    await expect
      .poll(async () => (await rows()).slice(2, 5))
      .toEqual(['09:30–10:30 60? Kiosk displays', '09:30–09:35 5 Archive', '09:35–09:45 10 Loans']);
    await cell('title', 1).focus();
    await page.keyboard.press('Alt+Shift+ArrowRight');
    await says(/Slot 1 of 3 in Kiosk displays/);
    await expect.poll(focusedCell).toBe('News');
    await page.keyboard.press('Alt+Shift+ArrowLeft');
    await expect.poll(async () => (await rows())[4]).toBe('10:10–10:30 20 News');
    // A title that was typed once does not open again when its row is made anew.
    await cell('title', 2).focus();
    await page.keyboard.press('Alt+Shift+ArrowLeft');
    await says(/Position 3 of 5/);
    await expect.poll(focusedCell).toBe('Archive');
  });

  test('shows both zones once the meeting has one, and says so to screen readers', async () => {
    await openDetails(page);
    await plan()
      .getByRole('button', { name: /^Meeting time zone/ })
      .click();
    const field = page.getByRole('combobox', { name: 'Meeting time zone' });
    await expect.poll(() => field.evaluate((element) => element === document.activeElement)).toBe(true);
    await page.keyboard.type('phoenix');
    await page.getByRole('option', { name: /^Phoenix/ }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('columnheader', { name: 'Berlin' }).waitFor();
    await plan()
      .getByText(/^Berlin, \d h later$/)
      .waitFor();
    expect((await rows())[0]).toMatch(/^1[78]:00–1[78]:10 10 Welcome$/);
    // The choice is remembered: from here on, the tests read and type the meeting's times.
    await page.getByRole('radio', { name: 'Phoenix time' }).click();
    await expect
      .poll(() => cell('time', 0).getAttribute('aria-label'))
      .toMatch(/09:00–09:10 Phoenix, 1[78]:00 your time, pinned/);
  });

  test('has a language, which its exports use', async () => {
    await openDetails(page);
    await plan().getByRole('button', { name: 'Meeting language: Automatic' }).click();
    await page.getByRole('button', { name: 'English Meeting language' }).click();
    await page.getByRole('option', { name: 'Deutsch' }).click();
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await plan().getByRole('button', { name: 'Meeting language: Deutsch' }).waitFor();
    expect(String(await exportAs(page, 'Web page'))).toContain('<html lang="de"');
  });

  test('a zone is found by the letters that a page has for it', async () => {
    await openDetails(page);
    await plan()
      .getByRole('button', { name: /^Meeting time zone/ })
      .click();
    await page.getByRole('combobox', { name: 'Meeting time zone' }).waitFor();
    await page.keyboard.type('MST');
    await page.getByRole('option', { name: /^Phoenix/ }).waitFor();
    expect(await page.getByRole('option', { name: /Amsterdam/ }).count()).toBe(0);
    await page.keyboard.press('ArrowDown');
    const first = await page.getByRole('option').first().textContent();
    await page.keyboard.press('Enter');
    await plan()
      .getByRole('button', { name: `Meeting time zone: ${first?.split(',')[0]}` })
      .waitFor();
  });

  test('a pasted list becomes items, a pasted column of names becomes people', async () => {
    const quick = page.getByRole('textbox', { name: 'Add an item' });
    await quick.evaluate((field) => {
      const data = new DataTransfer();
      data.setData('text/plain', 'Scan room 30m\nAOB 5m @ines\n');
      field.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }),
      );
    });
    const dialog = page.getByRole('dialog', { name: 'Paste an agenda' });
    await dialog.getByRole('row', { name: /11:00 30m Scan room/ }).waitFor();
    await dialog.getByText(/^New people/).waitFor();
    await dialog.getByRole('button', { name: 'Add 2 items' }).click();
    await expect
      .poll(async () => (await rows()).slice(4))
      .toEqual(['11:00–11:30 30 Scan room', '11:30–11:35 5 AOB']);
    await plan().getByRole('button', { name: 'Edit people' }).click();
    await page
      .getByRole('textbox', { name: 'Add people' })
      .fill('Rüya Aydın <ruya@example.org>\nben osei\nYael, Archive');
    await page.getByRole('dialog').getByText('1 already added').waitFor();
    await page.getByRole('button', { name: 'Add 2' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Name: Rüya Aydın' }).waitFor();
    const field = page.getByRole('textbox', { name: 'Add people' });
    await field.fill('Yael');
    await field.press('Enter');
    await page.getByRole('dialog').getByText('Already on the list: Yael').waitFor();
    expect(await field.inputValue()).toBe('');
  });

  test('a choice in a list of a dialog leaves the focus at that list, whatever else it changes there', async () => {
    await plan().getByRole('button', { name: 'Edit people' }).click();
    await page.getByRole('textbox', { name: 'Add people' }).fill('Mara Okafor\nJonas Lindqvist');
    await page.getByRole('button', { name: 'Add 2' }).click();
    const kind = page.getByRole('dialog').getByRole('button', { name: /Attendance for Mara Okafor/ });
    await kind.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('option', { name: 'Absent' }).waitFor();
    await page.keyboard.type('Abs');
    await page.keyboard.press('Enter');
    await page.getByRole('option').first().waitFor({ state: 'detached' });
    await expect.poll(() => kind.evaluate((button) => button === document.activeElement)).toBe(true);
    expect(await kind.textContent()).toBe('Absent');
    await page.getByRole('textbox', { name: 'Add people' }).fill('Apologies: Mara Okafor');
    await page.keyboard.press('Enter');
    await expect.poll(() => kind.textContent()).toBe('Apologies');
  });

  test('a proposal is made, added to the day, linked both ways, and another is declined', async () => {
    await openProposals(page);
    const column = page.getByRole('complementary', { name: 'Proposals' });
    for (const title of ['Recovery rehearsals', 'Lending robots']) {
      await column.getByRole('button', { name: 'Propose', exact: true }).first().click();
      await page.getByRole('textbox', { name: 'Title', exact: true }).fill(title);
      await page.getByRole('textbox', { name: 'Duration' }).fill('30 mins+');
      await page.keyboard.press('Enter');
      await column.getByRole('heading', { name: title }).waitFor();
    }
    await column.getByText('1 h – 1 h 30 in total').waitFor();
    await column.getByRole('button', { name: 'Add to agenda' }).first().click();
    await expect.poll(async () => (await rows())[4]).toBe('11:00–11:30 30+ Recovery rehearsals');
    await plan().getByText('from a proposal').waitFor();
    await column.getByRole('button', { name: 'Decline…' }).click();
    await page.getByRole('textbox', { name: 'Reason' }).fill('a report is enough');
    await page.keyboard.press('Enter');
    await column.getByRole('radio', { name: /^Declined/ }).click();
    await column.getByText('Declined: a report is enough').waitFor();
    await column.getByRole('radio', { name: /^Scheduled/ }).click();
    await column.getByRole('button', { name: /11:00$/ }).click();
    await expect.poll(focusedCell).toBe('Recovery rehearsals');
  });

  test.each([
    { width: 1440, height: 900 },
    { width: 900, height: 700 },
  ])('has no accessibility fault axe can find at $width x $height', async (viewport) => {
    await page.setViewportSize(viewport);
    await cell('minutes', 1).click();
    await page.keyboard.type('a while');
    await page.keyboard.press('Enter');
    await page.keyboard.press('Shift+ArrowDown');
    await page.getByRole('toolbar', { name: 'Selected items' }).waitFor();
    const axe = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
    await page.evaluate(readFileSync(axe, 'utf8'));
    const faults =
      await page.evaluate(`axe.run(document, { resultTypes: ['violations'], rules: { region: { enabled: false } } }).then((found) =>
      found.violations.map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html.slice(0, 200)).join(' | ')))`);
    expect(faults).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true);
  });
});
