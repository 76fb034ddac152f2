// What surrounds the views, through the app's own window: the first meeting, the library's acts and their undo, keys, the
// look, and what axe has to say about every place in both themes.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type App, startApp } from './support/app.ts';
import { runAxe } from './support/axe.ts';
import { showPlan } from './support/import-page.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf, selectedTitle } from './support/meeting.ts';
import { openSample } from './support/sample-meeting.ts';

const PAGE = join(ROOT, 'test', 'fixtures', 'pages', 'spring-review.md');

let app: App;

beforeEach(async () => {
  app = await startApp();
});

afterEach(async () => {
  expect(app.problems).toEqual([]);
  await app.close();
});

async function newMeeting(page: Page, title: string): Promise<void> {
  await page.getByRole('button', { name: /^New meeting/ }).click();
  await page.getByRole('textbox', { name: 'Meeting title' }).waitFor();
  await page.keyboard.type(title);
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { level: 1, name: title }).waitFor();
  await page.getByText('Saved on this device').first().waitFor();
}

/** Imports our own page as a user does; `review` runs while the report is on screen. */
async function importPage(page: Page, review?: () => Promise<void>): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: /^Import/ }).click();
  await (await chooser).setFiles(PAGE);
  // The button is enabled, and changes colour, once the search for duplicates has ended.
  await page.getByRole('button', { name: 'Import this meeting', disabled: false }).waitFor();
  await review?.();
  await page.getByRole('button', { name: 'Decide later' }).click();
  await page.getByRole('button', { name: 'Import this meeting' }).click();
  await showPlan(page);
}

describe('the library', () => {
  test('never scrolls the window itself', async () => {
    const page = await app.open();
    await newMeeting(page, 'Board meeting');
    const scrolled = await page.evaluate(() => {
      window.scrollTo(0, 100);
      return window.scrollY;
    });
    expect(scrolled).toBe(0);
  });

  test('offers the ways to a first meeting, and a new one has the cursor in its title', async () => {
    const page = await app.open();
    await page.getByRole('heading', { level: 1, name: 'Plan your first meeting' }).waitFor();
    await newMeeting(page, 'Board meeting');
    await page.keyboard.press(shortcut('home'));
    await page.getByRole('link', { name: 'Board meeting' }).waitFor();
    await expect.poll(() => page.title()).toBe('Home - Quorum');
  });

  test('opens the sample meeting, which is a meeting like any other', async () => {
    const page = await app.open();
    await page.getByRole('button', { name: 'three-day sample meeting' }).click();
    await page.getByRole('main', { name: 'Plan' }).waitFor();
    await expect.poll(() => page.getByRole('radio', { name: /^Day \d/ }).count()).toBe(3);
  });

  test('deletes with an undo instead of a question', async () => {
    const page = await app.open();
    await newMeeting(page, 'Board meeting');
    await page.keyboard.press(shortcut('home'));
    await page.getByRole('button', { name: 'Options for Board meeting' }).click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await page.getByRole('heading', { level: 1, name: 'Plan your first meeting' }).waitFor();
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('link', { name: 'Board meeting' }).waitFor();
  });

  test('takes a page that is pasted, and shows it before anything is made', async () => {
    const page = await app.open();
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page.evaluate(
      (text) => {
        const data = new DataTransfer();
        data.setData('text/plain', text);
        document.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true }));
      },
      readFileSync(PAGE, 'utf8'),
    );
    await page.getByRole('button', { name: 'Import this meeting' }).waitFor();
    await page.getByRole('link', { name: 'Home' }).click();
    await page.getByRole('heading', { level: 1, name: 'Plan your first meeting' }).waitFor();
  });

  test('says why a file is no meeting', async () => {
    const page = await app.open();
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: /^Import/ }).click();
    await (await chooser).setFiles({ name: 'a.md', mimeType: 'text/markdown', buffer: Buffer.from('\0\0') });
    await page.getByText('Couldn’t import a.md.').waitFor();
  });
});

describe('keys', () => {
  test('reach commands, meetings and items through the palette', async () => {
    const page = await app.open();
    await importPage(page);
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog', { name: 'Command palette' }).waitFor();
    await page.keyboard.type('kiosk');
    await page.getByRole('menuitem', { name: /^Kiosk displays/ }).waitFor();
    await page.keyboard.press('Enter');
    await selectedTitle(page, /^Kiosk displays/).waitFor();
    await page.keyboard.press(shortcut('actions'));
    await page.getByRole('heading', { level: 1, name: 'Action items' }).waitFor();
  });

  test('typed right after Ctrl K are for the palette: its field has the focus from the first', async () => {
    const page = await app.open();
    await page.getByRole('heading', { level: 1 }).waitFor();
    // A focus that no press gave; react-aria takes it for a screen reader's, and is slower then to move it.
    await page.evaluate(() => document.querySelector('button')?.focus());
    const watching = await page.evaluateHandle(() => ({
      hasFocus: new Promise((resolve) => {
        new MutationObserver(() => {
          const field = document.querySelector('[role=dialog] input');
          if (field) resolve(document.activeElement === field);
        }).observe(document.body, { childList: true, subtree: true });
      }),
    }));
    await page.keyboard.press('ControlOrMeta+k');
    expect(await watching.evaluate(({ hasFocus }) => hasFocus)).toBe(true);
  });

  test('typed after Ctrl K over another dialog are for the palette as well', async () => {
    const page = await app.open();
    await page.getByRole('heading', { level: 1 }).waitFor();
    await openSample(page);
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('dialog', { name: /^Share/ }).waitFor();
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog', { name: 'Command palette' }).waitFor();
    await page.keyboard.type('kiosk');
    await page.getByRole('menuitem', { name: /^New checkout kiosks/ }).waitFor();
  });

  test('with Ctrl work while one writes, bare ones do not', async () => {
    const page = await app.open('#/settings');
    const name = page.getByRole('textbox', { name: 'Name' });
    await name.fill('Who is it');
    await name.press('End');
    await page.keyboard.press('?');
    await expect.poll(() => name.inputValue()).toBe('Who is it?');
    await page.keyboard.press('ControlOrMeta+/');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  });

  test('walk the regions of the screen', async () => {
    const page = await app.open();
    await importPage(page);
    const region = () =>
      page.evaluate(() => document.activeElement?.closest('header, nav, main, aside')?.tagName);
    // The button that imported is gone; the focus went on with the work.
    await expect.poll(region).toBe('MAIN');
    await page.keyboard.press('Shift+F6');
    await expect.poll(region).toBe('HEADER');
    await page.keyboard.press('F6');
    await expect.poll(region).toBe('MAIN');
    await page.keyboard.press('F6');
    await expect.poll(region).toBe('ASIDE');
  });
});

test('an action ticked off in the table is done in the minutes, and the way back is at hand', async () => {
  const page = await app.open();
  await importPage(page);
  await page.keyboard.press(shortcut('actions'));
  const box = page.getByRole('checkbox', { name: /^Done: list what the old import/ });
  await box.waitFor();
  // The box itself is hidden behind its drawing; a user presses the drawing.
  await page.locator('label').filter({ has: box }).click();
  await box.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await box.waitFor();
  expect(await box.isChecked()).toBe(false);
});

test('Settings shows the licences, and says when it cannot load them', async () => {
  const page = await app.open('#/settings');
  const show = page.getByRole('button', { name: 'Show licences' });
  await page.evaluate(() => {
    const { fetch } = window;
    window.fetch = (...args) => {
      if (!String(args[0]).includes('LICENSES')) return fetch(...args);
      window.fetch = fetch;
      return Promise.reject(new TypeError('Failed to fetch'));
    };
  });
  await show.click();
  await page.getByRole('alert').getByText('The licences could not be loaded.').waitFor();
  await show.click();
  await expect
    .poll(() => page.getByRole('article', { name: 'Open-source licences' }).textContent())
    .toContain('GeoNames');
});

test('the look is kept and is there when the app opens again', async () => {
  const page = await app.open('#/settings');
  await page.getByRole('radio', { name: 'Dark' }).click();
  await page.getByRole('radio', { name: 'Compact' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Ines Maur');
  await page.goto(`${app.url}#/`);
  await page.getByRole('link', { name: /^Ines Maur/ }).waitFor();
  await page.reload();
  await page.getByRole('link', { name: /^Ines Maur/ }).waitFor();
  await expect
    .poll(() => page.evaluate(() => ({ ...document.documentElement.dataset })))
    .toEqual({
      theme: 'dark',
      density: 'compact',
      clock: '24',
    });
});

test('the focus goes on with the work when what had it is gone', async () => {
  const page = await app.open();
  const focused = page.locator(':focus');
  await importPage(page);
  await page.getByRole('main', { name: 'Plan' }).and(focused).waitFor();
  await page.keyboard.press(shortcut('home'));
  await page.getByRole('link', { name: /spring review/ }).press('Enter');
  await page.getByRole('main', { name: 'Minutes' }).and(focused).waitFor();
  await page.keyboard.press(shortcut('plan'));
  await page.getByRole('button', { name: /^Options for Tuesday/ }).press('Enter');
  await page.getByRole('menuitem', { name: 'Start day 1' }).press('Enter');
  await minutesOf(page).and(focused).waitFor();
});

describe.each(['light', 'dark'] as const)('in the %s theme', (theme) => {
  test('axe finds nothing in any place', async () => {
    const page = await app.open('#/settings');
    await page.emulateMedia({ colorScheme: theme });
    const found: string[] = [];
    const check = async (place: string) => {
      found.push(...(await violations(page)).map((violation) => `${place}: ${violation}`));
    };
    await page.getByRole('heading', { level: 1 }).waitFor();
    await check('settings');
    await page.getByRole('link', { name: 'Home' }).click();
    await page.getByRole('heading', { level: 1 }).waitFor();
    await check('empty library');
    await importPage(page, () => check('import'));
    await check('plan');
    for (const [keys, place] of [
      [shortcut('actions'), 'actions'],
      [shortcut('publish'), 'publish'],
      [shortcut('history'), 'history'],
    ] as const) {
      await page.keyboard.press(keys);
      await page.waitForURL(new RegExp(`/${place}$`));
      await page.getByRole('heading', { level: 1 }).waitFor();
      await check(place);
    }
    await page.keyboard.press(shortcut('home'));
    await page.getByRole('heading', { level: 2, name: 'Past' }).waitFor();
    await check('home');
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog').waitFor();
    await check('palette');
    expect(found).toEqual([]);
  });
});

async function violations(page: Page): Promise<readonly string[]> {
  // Colours are measured where they stand: nothing may still be fading in.
  await page.evaluate(() =>
    Promise.all(document.getAnimations().map((animation) => animation.finished.catch(() => {}))),
  );
  return runAxe(page, { iframes: false });
}
