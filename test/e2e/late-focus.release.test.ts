// Code that arrives late does not take the focus from somebody who has moved on.
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from './support/app.ts';
import { shortcut } from './support/keys.ts';
import { appendToMinutes, minutesOf } from './support/meeting.ts';
import { button, openMinutes } from './support/team.ts';

let app: App;
let page: Page;
let address: string;

beforeAll(async () => {
  app = await startApp();
  page = await app.open();
  address = await openMinutes(page);
});
afterEach(() => page.unrouteAll());
afterAll(() => app?.close());

/** Loads the meeting anew without a chunk. The function that it returns delivers the chunk, and waits until it has run. */
async function openWithout(chunk: string): Promise<() => Promise<void>> {
  const held: { url: string; deliver(): Promise<void> }[] = [];
  await page.goto('about:blank');
  await page.route(`**/${chunk}-*.js`, (route) => {
    held.push({ url: route.request().url(), deliver: () => route.continue() });
  });
  await page.goto(app.url + address, { waitUntil: 'commit' });
  await minutesOf(page).waitFor();
  return async () => {
    await expect.poll(() => held.length).toBe(1);
    await held[0]?.deliver();
    await page.evaluate(`import('${held[0]?.url}').then(() => new Promise(requestAnimationFrame))`);
  };
}

const hasFocus = (part: Locator): Promise<boolean> =>
  part.evaluate((element) => element.contains(document.activeElement));
const openConnection = (): Promise<void> => page.locator('[data-connection-chip]').click();
const connection = (): Locator => page.getByRole('dialog', { name: 'Connection' });

test('a late panel opens beside somebody who is typing', async () => {
  const deliver = await openWithout('connection-panel');
  await openConnection();
  await appendToMinutes(page, ' Before the panel');
  await deliver();
  await connection().waitFor();
  await page.keyboard.type(' and after');
  await expect.poll(() => minutesOf(page).textContent()).toContain('Before the panel and after');
});

test('a late panel takes the focus from somebody who waited', async () => {
  const deliver = await openWithout('connection-panel');
  await openConnection();
  await deliver();
  await expect.poll(() => hasFocus(connection())).toBe(true);
});

test('a late modal dialog stays closed until it is asked for again', async () => {
  const deliver = await openWithout('share-dialog');
  await button(page, 'Share').click();
  await appendToMinutes(page, ' Before the dialog');
  await deliver();
  await page.keyboard.type(' and after');
  await expect.poll(() => minutesOf(page).textContent()).toContain('Before the dialog and after');
  expect(await page.getByRole('dialog').count()).toBe(0);
  await button(page, 'Share').click();
  await expect.poll(() => hasFocus(page.getByRole('dialog'))).toBe(true);
});

test('a late find bar leaves the focus until it is asked for again', async () => {
  const deliver = await openWithout('run-find-bar');
  await minutesOf(page).click();
  await page.keyboard.press(shortcut('find'));
  await appendToMinutes(page, ' Before the bar');
  await deliver();
  await page.getByRole('search').waitFor();
  await page.keyboard.type(' and after');
  await expect.poll(() => minutesOf(page).textContent()).toContain('Before the bar and after');
  await page.keyboard.press(shortcut('find'));
  await expect.poll(() => hasFocus(page.getByRole('search'))).toBe(true);
});

test.each([
  ['the find bar', 'run-find-bar', 'find'],
  ['the palette', 'command-palette', 'palette'],
  ['a comment', 'text-comments', 'comment'],
] as const)('keys that follow the shortcut for %s wait for its field', async (_, chunk, keys) => {
  const deliver = await openWithout(chunk);
  await appendToMinutes(page, ' 40000');
  // Find selects the item of its first match.
  const minutes = await minutesOf(page).elementHandle();
  const before = await minutes?.textContent();
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press(shortcut(keys));
  await page.keyboard.type('Is thix');
  await page.keyboard.press('Backspace');
  await page.keyboard.type('s');
  await deliver();
  const typed = () => page.evaluate(() => (document.activeElement as HTMLInputElement).value);
  await expect.poll(typed).toBe('Is this');
  await page.keyboard.type(' right?');
  await expect.poll(typed).toBe('Is this right?');
  expect(await minutes?.textContent()).toBe(before);
  // An unsent comment would come back in the next test.
  await page.locator(':focus').fill('');
});

test.each([
  ['the find bar', 'run-find-bar', 'find'],
  ['the palette', 'command-palette', 'palette'],
  ['a comment', 'text-comments', 'comment'],
] as const)('Escape gives up waiting for %s, and typing goes on', async (_, chunk, keys) => {
  const deliver = await openWithout(chunk);
  await appendToMinutes(page, ` ${keys}?`);
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press(shortcut(keys));
  await page.keyboard.type('gap');
  await page.keyboard.press('Escape');
  await page.keyboard.type(' one');
  await deliver();
  await page.keyboard.type(' two');
  await expect.poll(() => minutesOf(page).textContent()).toContain(`${keys} one two`);
});

test.each([
  ['the find bar', 'run-find-bar', 'find'],
  ['the palette', 'command-palette', 'palette'],
  ['a comment', 'text-comments', 'comment'],
] as const)('a composition waits for %s, and leaves the selected words alone', async (_, chunk, keys) => {
  const deliver = await openWithout(chunk);
  const session = await app.context.newCDPSession(page);
  const compose = (text: string): Promise<unknown> =>
    session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
  await appendToMinutes(page, ' 60000');
  const before = await minutesOf(page).textContent();
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press(shortcut(keys));
  await compose('ㅎ');
  await page.keyboard.insertText('한');
  await page.keyboard.type(' 2');
  await compose('글');
  await deliver();
  await expect
    .poll(() => page.evaluate(() => (document.activeElement as HTMLInputElement).value))
    .toBe('한 2글');
  expect(await minutesOf(page).textContent()).toBe(before);
  await page.locator(':focus').fill('');
});

test('the key right after a dialog closes reaches the caret', async () => {
  await appendToMinutes(page, ' Before the palette');
  await page.keyboard.press(shortcut('palette'));
  await page.keyboard.type('pause');
  await page.getByRole('menuitem', { name: /^Start or pause/ }).waitFor();
  await page.evaluate(async () => {
    document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    await new Promise((done) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = done;
      port2.postMessage(null);
    });
    document.execCommand('insertText', false, ' and after');
  });
  await expect.poll(() => minutesOf(page).textContent()).toContain('Before the palette and after');
});

test('an early Enter sends the comment', async () => {
  const deliver = await openWithout('text-comments');
  await appendToMinutes(page, ' 50000');
  await page.keyboard.press('Shift+ArrowLeft');
  await page.keyboard.press(shortcut('comment'));
  await page.keyboard.type('Too much');
  await page.keyboard.press('Enter');
  await deliver();
  await page.getByText('Too much').and(page.locator(':not(textarea)')).waitFor();
});
