// The main job in half a screen: two desktop apps retype the first day of a wiki page (QUORUM_PAGE), and nobody clicks into the text.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { answerSaveDialog } from '../doubles/shell-answers.ts';
import { startApp } from '../e2e/support/app.ts';
import { importPage } from '../e2e/support/import-page.ts';
import { inviteLink, openView } from '../e2e/support/meeting.ts';
import { compareWithPdf, prepare, untilShown, wordsIn } from '../e2e/support/retype-day.ts';
import { button, join as joinAs, toggleOffline } from '../e2e/support/team.ts';
import { chooseInMenu, startDesktop, temporaryFolder } from './support/desktop.ts';

const DISTRACTIONS: readonly ((page: Page) => Promise<unknown>)[] = [
  (page) => page.mouse.click(1, 600),
  (page) => openView(page, 'Plan').then(() => openView(page, 'Run')),
  (page) => page.keyboard.press('Tab'),
  (page) => button(page, /^People and pace/).click(),
  (page) => button(page, /^Agenda/).click(),
];

test('two note-takers type blind through a drop, and every word is in its item once, and in the PDF', {
  timeout: 1_200_000,
}, async () => {
  const [file, pdf] = [join(temporaryFolder(), 'meeting.json'), join(temporaryFolder(), 'minutes.pdf')];
  const items = prepare(file, Number.POSITIVE_INFINITY);
  const served = await serveApp(0);
  onTestFinished(served.close);
  const planner = await startApp({ served });
  const plan = await planner.open();
  await importPage(plan, file);
  const { hash } = new URL(await inviteLink(plan));
  const [anna, ben] = [await startDesktop(), await startDesktop()];
  for (const [name, { app, page }] of Object.entries({ Anna: anna, Ben: ben })) {
    await app.evaluate(
      ({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.setContentSize(700, 800),
      null,
    );
    await page.evaluate((to) => location.assign(to), hash);
    await joinAs(page, name);
    await openView(page, 'Run');
  }
  await planner.close();
  await anna.page.keyboard.press('ControlOrMeta+Enter');
  await anna.page
    .getByRole('alertdialog')
    .getByRole('button', { name: /^Start/ })
    .click();
  // Ben has none of the timer's controls, so this is what makes him a note-taker.
  await ben.page.mouse.click(1, 600);

  const shown = (page: Page) => page.locator('[data-current-minutes]').getAttribute('data-minutes-of');
  let turn = 0;
  for (const [index, { id, phrases }] of items.entries()) {
    // Next ignores a press that follows another at once.
    await expect
      .poll(async () => (await shown(anna.page)) === id || anna.page.keyboard.press('ControlOrMeta+Enter'), {
        interval: 500,
      })
      .toBe(true);
    await expect.poll(() => ben.page.keyboard.press('ControlOrMeta+l').then(() => shown(ben.page))).toBe(id);
    if (index % 2 === 1) await toggleOffline(ben.page);
    await Promise.all(
      [anna, ben].map(async ({ page }, who) => {
        for (const [n, phrase] of phrases.filter((_, i) => i % 2 === who).entries()) {
          if (n > 0) await DISTRACTIONS[turn++ % DISTRACTIONS.length]?.(page);
          await page.keyboard.type(`${n === 0 ? '' : n % 3 ? ' ' : '\n'}${phrase}`, { delay: 15 });
        }
      }),
    );
    if (index % 2 === 1) await toggleOffline(ben.page);
    for (const { page } of [anna, ben]) await untilShown(page, wordsIn(phrases.join(' ')).sort());
  }
  await answerSaveDialog(anna.app, pdf);
  await chooseInMenu(anna.app, 'save-pdf');
  await expect.poll(() => existsSync(pdf)).toBe(true);
  const { typed, missing } = compareWithPdf(items, readFileSync(pdf));
  console.info(`${typed.length} words in ${items.length} items`);
  expect(typed.length).toBeGreaterThan(60);
  expect(missing).toEqual([]);
});
