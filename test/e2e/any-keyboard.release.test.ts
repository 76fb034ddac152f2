// The app for people with an input method, another layout or script, a slow computer or a translated page.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { slowDown } from './support/hasty-typist.ts';
import { shortcut } from './support/keys.ts';
import { minutesOf } from './support/meeting.ts';
import { button } from './support/team.ts';
import { simulateTranslation } from './support/translation.ts';

let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp();
});
beforeEach(async () => {
  const last = page;
  page = await app.open();
  await last?.close();
});
afterAll(() => app?.close());

const startNow = (): Promise<void> =>
  page
    .getByRole('button', { name: /^Start .*now/ })
    .first()
    .click();
const newMeeting = (): Promise<void> =>
  button(page, /^New meeting/)
    .first()
    .click();
const focused = (): Locator => page.locator(':focus');

async function writeMinutes(text: string): Promise<void> {
  await startNow();
  await minutesOf(page).click();
  await page.keyboard.type(text);
}

test('on a slow computer, every key after New meeting reaches its field', async () => {
  await slowDown(page);
  await newMeeting();
  await page.keyboard.type('ommitteex');
  for (const key of ['Backspace', 'Home', 'C', 'Enter']) await page.keyboard.press(key);
  await page.keyboard.type('Roof');
  await expect.poll(() => page.locator('[data-cell=quick]').inputValue()).toBe('Roof');
  expect(await page.getByRole('heading', { level: 1 }).textContent()).toBe('Committee');
});

async function compose(text: string): Promise<void> {
  const session = await app.context.newCDPSession(page);
  await session.send('Input.imeSetComposition', {
    text,
    selectionStart: text.length,
    selectionEnd: text.length,
  });
}

/** Like a real input method, it composes only in a field. The new meeting is not stored until it has begun. */
async function composeAfter(act: () => Promise<void>, field: Locator): Promise<void> {
  await button(page, /^New meeting/)
    .first()
    .waitFor();
  await page.evaluate(async () => {
    const opening = indexedDB.open('quorum');
    await new Promise((done) => opening.addEventListener('success', done));
    const store = opening.result.transaction('meetings', 'readwrite').objectStore('meetings');
    let isHeld = true;
    addEventListener('compositionupdate', () => {
      isHeld = false;
    });
    const hold = (): void => void (isHeld && store.count().addEventListener('success', hold));
    hold();
  });
  await act();
  expect(await focused().evaluate((element) => element.tagName)).toBe('TEXTAREA');
  await compose('jin');
  await field.waitFor();
}

test('a word that is begun before its field is there is converted whole', async () => {
  const title = page.getByRole('textbox', { name: 'Meeting title' });
  await composeAfter(newMeeting, title);
  await compose('jintian');
  await page.keyboard.insertText('今天');
  await expect.poll(() => title.inputValue()).toBe('今天');
});

test('such a word survives a click', async () => {
  await composeAfter(startNow, minutesOf(page));
  await button(page, 'Add preparation notes').click();
  await expect.poll(() => minutesOf(page).textContent()).toBe('jin');
});

test('a field that got the focus meanwhile without a click keeps it', async () => {
  const entry = page.locator('[data-cell=quick]');
  await composeAfter(newMeeting, entry);
  await entry.pressSequentially(' Roof');
  await expect.poll(() => entry.inputValue()).toBe('jin Roof');
});

test('a composition replaces selected cells', async () => {
  await writeMinutes('/table');
  await page.getByRole('option', { name: /^Table/ }).click();
  await page.keyboard.type('aa');
  await page.keyboard.press('Tab');
  await page.keyboard.type('bb');
  await minutesOf(page)
    .getByText('aa')
    .click({ modifiers: ['Shift'] });
  await compose('k');
  await compose('火');
  await page.keyboard.insertText('火');
  await expect.poll(() => minutesOf(page).locator('table').textContent()).toBe('火');
});

test.each(['Enter', 'Space'])(
  'a key pressed while %s is still down reaches the button’s field',
  async (key) => {
    const rollOver = async (from: Locator): Promise<void> => {
      await from.focus();
      await page.keyboard.down(key);
      await page.keyboard.type('R');
      await page.keyboard.up(key);
      await page.keyboard.type('oof');
    };
    await rollOver(button(page, /^Start .*now.*/).first());
    await expect.poll(() => minutesOf(page).textContent()).toBe('Roof');
    await rollOver(button(page, 'Add preparation notes'));
    await expect.poll(() => page.getByRole('textbox', { name: /^Preparation/ }).textContent()).toBe('Roof');
  },
);

test('keys reach the minutes of a new meeting, its preparation notes and a progress note', async () => {
  await startNow();
  await page.keyboard.type('Roof\nd: Mend it\n');
  await expect.poll(() => minutesOf(page).textContent()).toBe('RoofMend it');
  expect(await minutesOf(page).locator('p').first().textContent()).toBe('Roof');
  await button(page, 'Add preparation notes').click();
  await page.keyboard.type('Two offers');
  await expect
    .poll(() => page.getByRole('textbox', { name: /^Preparation/ }).textContent())
    .toBe('Two offers');

  await page.keyboard.press(shortcut('home'));
  await button(page, 'New meeting').waitFor();
  await page.keyboard.press(shortcut('palette'));
  await page.keyboard.type('add action\nCall the roofer\n');
  await button(page, /^0 progress notes.*Call the roofer$/).click();
  await page.keyboard.type('No answer');
  expect(await focused().inputValue()).toBe('No answer');
});

test('keys after a command of the palette skip the minutes that it returns to', async () => {
  await writeMinutes('Roof');
  await page.keyboard.press(shortcut('palette'));
  await page.keyboard.type('new meeting\nBoard');
  await expect.poll(() => page.getByRole('textbox', { name: 'Meeting title' }).inputValue()).toBe('Board');
});

test('an input method’s Escape and Enter act on no field, in the order of Chromium or Safari', async () => {
  await writeMinutes('Roof');
  await page.keyboard.press('Shift+Home');
  const session = await app.context.newCDPSession(page);
  for (const name of ['comment', 'find', 'palette'] as const) {
    await page.keyboard.press(shortcut(name));
    await page.locator(':is(input, textarea):focus').fill('');
    for (const key of ['Escape', 'Enter']) {
      const press = (windowsVirtualKeyCode: number): Promise<unknown> =>
        session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, code: key, windowsVirtualKeyCode });
      await session.send('Input.imeSetComposition', { text: 'か', selectionStart: 1, selectionEnd: 1 });
      await press(0);
      await page.keyboard.insertText('蚊');
      await press(229);
    }
    expect(await focused().inputValue(), name).toBe('蚊蚊');
    await focused().fill('');
    await page.keyboard.press('Escape');
    await minutesOf(page).click();
  }
  expect(await minutesOf(page).textContent()).toBe('Roof');
});

test.skipIf(process.platform === 'darwin')(
  'French and German keys do what their labels say in the minutes',
  async () => {
    await writeMinutes('m');
    const press = (key: string, code: string, keyCode: number): Promise<void> =>
      minutesOf(page).dispatchEvent('keydown', { key, code, keyCode, ctrlKey: true, shiftKey: true });
    await press('.', 'Comma', 190);
    await page.keyboard.type('2');
    expect(await minutesOf(page).locator('sup').allTextContents()).toEqual(['2']);
    for (const [code, keyCode] of [
      ['Period', 191],
      ['Digit7', 55],
    ] as const) {
      await press('/', code, keyCode);
      await page.getByRole('dialog', { name: /shortcuts/i }).press('Escape');
    }
    expect(await minutesOf(page).locator('ol').count()).toBe(0);
    await press(')', 'Digit9', 57);
    expect(await minutesOf(page).locator('ol').count()).toBe(1);
  },
);

test('on a Mac, Option Shift Left stays in a field of Plan', async () => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'userAgent', { value: 'Macintosh' }));
  await page.reload();
  await newMeeting();
  await page.locator('[data-cell=quick]').fill('Roof repair');
  await page.keyboard.press('Enter');
  await page.locator('[data-item] [data-cell=title]').click();
  await page.keyboard.press('Alt+Shift+ArrowLeft');
  expect(await focused().inputValue()).toBe('Roof repair');
});

test('a translated page pauses and keeps time, and its minutes stay as written', async () => {
  await writeMinutes('Roof');
  await page.evaluate(simulateTranslation, '¿');
  await page.getByRole('button', { name: /Pause/ }).click();
  await page.getByRole('button', { name: /Resume/ }).click();
  const timer = page.getByRole('timer').first();
  const digits = async (): Promise<string> => String(await timer.textContent()).replace(/\D/g, '');
  await timer.locator('font').first().waitFor();
  const before = await digits();
  await expect.poll(digits).not.toBe(before);
  expect(await digits()).toHaveLength(before.length);
  await page.keyboard.type(' repair');
  expect(await minutesOf(page).textContent()).toBe('Roof repair');
});

test('a Hebrew title reads from the right, alone and in a message', async () => {
  const title = 'עדכון API חדש';
  const misread = (): Promise<string[]> =>
    page
      .getByText(title)
      .filter({ visible: true })
      .evaluateAll((elements) =>
        elements.flatMap((element) => {
          const text = [...element.childNodes].find((node) => node.nodeValue?.includes('API')) as Text;
          const left = (letter: string): number => {
            const range = new Range();
            range.setStart(text, text.data.indexOf(letter));
            range.setEnd(text, range.startOffset + 1);
            return range.getBoundingClientRect().left;
          };
          return left('ע') > left('ח') ? [] : element.outerHTML;
        }),
      );
  await newMeeting();
  for (const field of [
    page.getByRole('textbox', { name: 'Meeting title' }),
    page.locator('[data-cell=quick]'),
  ]) {
    await field.fill(title);
    await field.press('Enter');
  }
  await page.locator('[data-item]').getByText(title).waitFor();
  expect(await misread()).toEqual([]);
  await page.keyboard.press(shortcut('run'));
  await minutesOf(page).waitFor();
  expect(await misread()).toEqual([]);
});

test('forced colours show the chosen row of a list', async () => {
  await page.emulateMedia({ forcedColors: 'active' });
  await writeMinutes('/');
  await page.keyboard.press('ArrowDown');
  const outline = (selected: boolean): Promise<string> =>
    page
      .getByRole('option', { selected })
      .first()
      .evaluate((row) => getComputedStyle(row).outlineStyle);
  expect([await outline(true), await outline(false)]).toEqual(['solid', 'none']);
});
