// Every confidential field of a meeting has a word that starts with ZZ; those that end in OPEN are public. One page looks for them
// on paper, in exports of lists, in window titles, in the timer's windows and in notifications. tray.test.ts does so for the tray.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as paths from '../../renderer/app/routes/paths.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { poppler } from '../cli/pdf-reading.ts';
import { planted, plantedIn } from '../shared/publish/planted.ts';
import { type App, startApp } from './support/app.ts';
import { axeViolations } from './support/axe.ts';
import { importPage } from './support/import-page.ts';
import { inviteLink, openView, selectedTitle } from './support/meeting.ts';
import { onScreen } from './support/on-screen.ts';

const NOT_PRINTED = 'go to Publish';
const [TASK, DECISION, QUESTION] = ['Public task', 'Public decision', 'Public question'];
const folder = mkdtempSync(join(tmpdir(), 'quorum-planted-'));
let app: App;
let page: Page;

beforeAll(async () => {
  app = await startApp({ makesPdf: false });
  await app.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await app.context.addInitScript(() => {
    Reflect.deleteProperty(window, 'showSaveFilePicker');
    document.hasFocus = () => !('isAway' in window);
    class Recorded extends EventTarget {
      static permission = 'granted';
      static requestPermission = async () => 'granted';
      constructor(title: string, { body }: NotificationOptions) {
        super();
        sessionStorage.notified = `${sessionStorage.notified ?? ''}${title}: ${body}\n`;
      }
    }
    Object.assign(window, { Notification: Recorded });
  });
  await app.context.clock.install({ time: '2026-12-21T09:00:00Z' });
  page = await app.open('#/settings');
});
afterAll(async () => {
  await app?.close();
  rmSync(folder, { recursive: true, force: true });
});

const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
const shown = (words: string | RegExp) => onScreen(page, words).first().waitFor();
/** Returns once the page before has gone, because it may have the words that are awaited next. */
const go = (path: string) =>
  page.evaluate(async (hash) => {
    if (location.hash === hash) return;
    const changed = new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
    location.assign(hash);
    await changed;
  }, `#${path}`);
const here = (): string => /#(\/m\/[^/]+)/.exec(page.url())?.[1] ?? '';

function check(exit: string, text: string, open: readonly string[]): void {
  expect.soft(plantedIn(text), exit).toEqual([]);
  const flat = text.replace(/\s+/g, ' ');
  expect
    .soft(
      open.filter((words) => !flat.includes(words)),
      `${exit} lacks`,
    )
    .toEqual([]);
}

/** With the margins, in which the browser prints the window's title and the address. */
async function print(exit: string, ...open: string[]): Promise<void> {
  const path = join(folder, 'printed.pdf');
  await page.pdf({ path, landscape: true, displayHeaderFooter: true });
  check(`print of ${exit}`, `${await page.title()} ${poppler('pdftotext', path, '-')}`, open);
}

async function visit(path: string, awaited: string | RegExp, ...open: string[]): Promise<void> {
  await go(path);
  await shown(awaited);
  await print(path, ...open);
}

async function saved(press: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return `${download.suggestedFilename()} ${readFileSync(await download.path(), 'utf8')}`;
}

async function exportList(exit: string, ...open: string[]): Promise<void> {
  const choose = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: 'Export', exact: true }).click();
    await page.getByRole('menuitem', { name }).click();
  };
  for (const way of ['Save as CSV', 'Save CSV for scripts'])
    check(`${way} in ${exit}`, await saved(() => choose(way)), open);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  // The message about the copy before may still be shown.
  await page.evaluate(() => navigator.clipboard.writeText('earlier'));
  await choose('Copy as a table');
  await expect.poll(copied).not.toBe('earlier');
  await shown(/^Copied as a table, without \d confidential row/);
  check(`copy of ${exit}`, await copied(), open);
}

/** The three lists of Actions, in a meeting or for all meetings. */
async function visitLists(path: string): Promise<void> {
  await go(path);
  await page
    .getByRole('button', { name: /A\d ZZACTION/ })
    .first()
    .click();
  await print(`${path} with details`, TASK, '[Zoom]', 'confidential is left out');
  await exportList(path, TASK, '[Zoom]');
  for (const [list, secret, open] of [
    [/^Decisions/, 'ZZDECISION', DECISION],
    [/^Questions/, 'ZZQUESTION', QUESTION],
  ] as const) {
    await page.getByText(list).first().click();
    await shown(secret);
    await print(`${path} ${open}`, open);
    await shown(secret);
    if (open === DECISION) await exportList(`${path} ${open}`, open);
  }
}

async function visitTimers(meeting: string, wall: string, mini: string): Promise<void> {
  for (const [kind, open] of [
    ['timer', wall],
    ['mini', mini],
  ] as const) {
    await go(`${meeting}/${kind}`);
    await page.getByRole('main', { name: 'Timer' }).getByRole('timer').waitFor();
    check(kind, `${await page.title()} ${await page.getByRole('main').innerHTML()}`, [open]);
    if (wall === mini) await print(kind, NOT_PRINTED);
  }
  await go(`${meeting}/run`);
}

/** Lets time pass while the user looks at another program. */
async function away(time: string, notified: string): Promise<void> {
  await button(/^Next: /).waitFor();
  await page.evaluate(() => Object.assign(window, { isAway: true }));
  await page.clock.fastForward(time);
  await expect.poll(() => page.evaluate(() => sessionStorage.notified)).toContain(notified);
  await page.evaluate(() => Reflect.deleteProperty(window, 'isAway'));
}

test('no confidential word leaves the app unasked, and the public ones do', async () => {
  await page.getByRole('textbox', { name: 'Name' }).fill('Mara Lind');
  await page.getByRole('switch', { name: /notifications/i }).press('Space');
  await go(paths.HOME);
  writeFileSync(join(folder, 'planted.json'), writeMeetingJson(planted()));
  await importPage(page, join(folder, 'planted.json'));
  const meeting = here();
  await button('Repeat: Does not repeat').click();
  await shown(/^Next: Monday 28 December/);
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await button(/^Repeat: Weekly/).waitFor();

  await openView(page, 'Run');
  await button(/^Start/).click();
  await away('06:00', 'Your item');
  await visitTimers(meeting, 'Confidential item', 'Opening');
  await button(/^Next: Confidential item/).click();
  await selectedTitle(page, /ZZTITLE/).waitFor();
  const line = page.getByText('Left out of exports. Everyone invited can read this.');
  expect(await line.count(), 'the padlock line before sharing').toBe(0);
  await away('21:00', 'Time is up');
  await visitTimers(meeting, 'Confidential item', 'Confidential item');
  check('notifications', await page.evaluate(() => sessionStorage.notified), [
    'Confidential item: Your item “Confidential item”',
    'Confidential item: Time is up',
  ]);
  for (const name of [/^Next: Budget/, /^Next: Sales/, /^Next: Confidential item/, /^End meeting/]) {
    await page.clock.fastForward('01:00');
    await button(name).click();
  }

  const minutes = ['Public words', TASK, DECISION];
  const views: Readonly<Record<paths.MeetingView, (path: string) => Promise<void>>> = {
    plan: (path) => visit(path, 'ZZBLOCK closed session', ...minutes),
    run: async (path) => {
      await go(`${path}/sec/at/ZZMINUTES`);
      await page
        .getByText(/ZZMINUTES/)
        .and(page.locator('[aria-live] *, [aria-live]'))
        .waitFor({ state: 'attached' });
      // The first key of the shortcut for Print.
      await page.keyboard.press('ControlOrMeta');
      await print('a line that was found', ...minutes);
      await visit(`${path}/notes`, 'Public words', ...minutes);
      await visit(`${path}/times`, 'Planned vs. actual', 'Opening', 'Budget', 'Sales');
      await exportList(`${path}/times`, 'Opening', 'Sales');
    },
    actions: visitLists,
    publish: (path) => visit(path, /^Left out as confidential/, ...minutes),
    history: async (path) => {
      await visit(path, /^\d+ changes?$|No changes/, ...minutes);
      await page.getByText('Full text').click();
      await visit(page.url().replace(/.*#/, ''), 'ZZMINUTES', ...minutes);
    },
  };
  for (const [view, look] of Object.entries(views)) await look(`${meeting}/${view}`);

  // A week later, the review has a note on each action item.
  await page.clock.setSystemTime('2026-12-28T09:00:00Z');
  await go(paths.HOME);
  await page
    .getByRole('navigation')
    .getByRole('link', { name: /^Board meeting/ })
    .click();
  await page.waitForURL(/#\/series\//);
  const series = page.url().replace(/.*#/, '');
  await page
    .getByRole('region', { name: 'Next meeting' })
    .getByRole('link', { name: 'Board meeting' })
    .click();
  await openView(page, 'Run');
  const later = here();
  await page
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: /Review/ })
    .click();
  for (const [task, note] of [
    [TASK, 'ZZNOTEOPEN'],
    ['ZZACTION', 'ZZNOTE'],
  ] as const) {
    await page.getByRole('textbox', { name: new RegExp(`^Note.*${task}`) }).click();
    await page.keyboard.type(note);
    if (task !== TASK) await page.keyboard.press('Enter');
    await page.getByText(note, { exact: true }).waitFor();
  }
  await inviteLink(page, 2);
  // No guest of this meeting receives the confidential note, so nothing says that everyone invited can read it.
  expect.soft(await page.getByRole('listitem').filter({ has: line }).allTextContents()).toEqual([]);
  await visit(`${later}/actions`, 'ZZNOTEOPEN', TASK);

  await page.clock.setSystemTime('2026-12-29T09:00:00Z');
  await visit(series, 'ZZDECISION');
  await page.getByRole('heading', { name: /21 Dec/ }).scrollIntoViewIfNeeded();
  for (const words of ['ZZMINUTES', 'ZZNOTEOPEN']) await shown(words);
  await print('the series', 'Board meeting', 'ZZNOTEOPEN', ...minutes);
  await visit(paths.HOME, 'ZZACTION', TASK);
  check('calendar file', await saved(() => button('Save as a calendar file').click()), [TASK]);
  await page.keyboard.press('ControlOrMeta+K');
  await page.keyboard.type('ZZDECISION');
  await page.getByRole('dialog').getByText('Decision, Board meeting').waitFor();
  await print('an open dialog', TASK);
  await page.keyboard.press('Escape');
  await visitLists(paths.REPORT);
  await go(paths.SEARCH);
  await page.getByPlaceholder('Titles, minutes').fill('dismissal');
  await shown('ZZTITLE');
  await print('search results', NOT_PRINTED);
  for (const path of Object.values(paths)) {
    if (typeof path !== 'string' || [paths.HOME, paths.REPORT, paths.SEARCH].includes(path)) continue;
    await go(path);
    await page.getByRole('heading', { level: 1 }).first().waitFor();
    await print(path, NOT_PRINTED);
  }

  await go(`${later}/run`);
  await page
    .getByRole('navigation', { name: 'Agenda' })
    .getByRole('link', { name: 'Confidential item' })
    .first()
    .click();
  await selectedTitle(page, /ZZTITLE/).waitFor();
  await line.getByRole('button', { name: 'Everyone invited' }).waitFor();
  expect(await axeViolations(page)).toEqual([]);
  await line.getByRole('button').click();
  await page.getByRole('dialog').getByRole('heading', { name: 'People with access' }).waitFor();
});
