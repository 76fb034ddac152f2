// Unconfirmed words in the whole app. A second window stands in for a colleague.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type App, startApp } from '../support/app.ts';
import { minutesOf, openView } from '../support/meeting.ts';
import { openMinutes } from '../support/team.ts';
import { Typist } from './typist.ts';

let app: App;
let page: Page;
let other: Page;
let ana: Typist;

beforeAll(async () => {
  app = await startApp();
  await app.context.clock.install();
  page = await app.open();
  other = await app.open(await openMinutes(page));
  ana = new Typist(page, await app.context.newCDPSession(page));
});
afterAll(() => app?.close());

test('a title keeps its composition when it is changed elsewhere', async () => {
  const title = (on: Page) => on.getByRole('textbox', { name: 'Meeting title' });
  for (const each of [other, page]) {
    await openView(each, 'Plan');
    await each
      .getByRole('banner')
      .getByRole('button', { name: /^Meeting title/ })
      .press('Enter');
  }
  await title(page).fill('Board ');
  await ana.compose('かいぎ');
  await expect.poll(() => other.title()).toContain('Board');
  await title(other).fill('Council');
  await title(other).press('Enter');
  await expect.poll(() => page.title()).toContain('Council');
  await ana.commit('会議');
  expect(await title(page).inputValue()).toBe('Board 会議');
  await ana.press('Enter');
  await expect.poll(() => other.title()).toContain('Board 会議');
});

test('the Enter and Escape that end a composition do nothing in the minutes, also in Safari’s order', async () => {
  await openView(page, 'Run');
  await minutesOf(page).fill('Ask ');
  for (const [text, key] of [
    ['@', 'Escape'],
    ['', 'Enter'],
  ] as const) {
    await ana.compose('@');
    await ana.commit(text);
    await ana.client.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, windowsVirtualKeyCode: 229 });
    expect(await minutesOf(page).locator('p').allTextContents()).toEqual(['Ask @']);
    expect(await page.getByRole('listbox', { name: 'People' }).isVisible()).toBe(true);
  }
  await ana.press('Backspace');
});

test('an unconfirmed word survives Next and a closing tab', async () => {
  await openView(page, 'Run');
  await page
    .getByRole('button', { name: /^Start/ })
    .first()
    .click();
  await page.getByRole('button', { name: 'Start today' }).click();
  await page.getByRole('button', { name: /^Next/ }).waitFor();
  // Sooner, Next would count as the second half of a double click.
  await page.clock.fastForward(2000);
  await minutesOf(page).click();
  await ana.compose('にほ');
  // A real click would end the composition before the editor goes.
  await page.getByRole('button', { name: /^Next/ }).dispatchEvent('click');
  await minutesOf(page).filter({ hasNotText: 'にほ' }).click();
  await ana.compose('ほん');
  page.on('dialog', (dialog) => dialog.accept());
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  await other.reload();
  await openView(other, 'Run');
  await expect.poll(() => other.getByRole('main').textContent()).toMatch(/にほ.*ほん/);
});
