import { execFileSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type LaunchedApp, launchApp } from '../doubles/launch-app.ts';
import { answerOpenDialog, answerQuestions, answerSaveDialog } from '../doubles/shell-answers.ts';
import { appendToMinutes, openView } from '../e2e/support/meeting.ts';
import { chooseFormat } from '../e2e/support/publish.ts';
import { temporaryFolder } from './support/desktop.ts';

const renderer = join(ROOT, 'dist', 'renderer');
const folder = mkdtempSync(join(tmpdir(), 'quorum backups '));
const exported = join(folder, 'everything.quorumbackup');
let app: LaunchedApp;

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name }).click();
const go = (page: Page, route: string): Promise<void> =>
  page.evaluate((hash) => location.assign(hash), route);

beforeAll(async () => {
  app = await launchApp({ renderer, args: [join(ROOT, 'test/fixtures/released-4f8ff74/meeting.quorum')] });
  try {
    const page = await app.page();
    await press(page, 'Import this meeting');
    await page.waitForURL(/#\/m\//);
    await go(page, '#/settings');
    await press(page, 'Back up now');
    await page.getByText('Up to date as of').waitFor();
    await answerSaveDialog(app, exported);
    await press(page, 'Export everything');
    await page.getByText('Exported.').waitFor();
  } finally {
    await app.dispose();
  }
});
afterEach(() => app.dispose());
afterAll(() => rmSync(folder, { recursive: true }));

async function restoreAndOpen(page: Page): Promise<void> {
  await press(page, 'Restore…');
  await page.getByText('There are no backups in this folder.').waitFor();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'Restore from a file')]);
  await chooser.setFiles(exported);
  await press(page, 'Restore all missing (1)');
  await page.getByText('Restored 1 of 1.', { exact: true }).waitFor();
  await Promise.all([page.waitForEvent('load'), press(page, 'Done')]);
  await go(page, '#/meetings');
  await page.getByRole('link', { name: 'Platform leads, spring review' }).first().click();
}

test('after the profile is deleted, a restore brings back the minutes and the attachment', async () => {
  app = await launchApp({ renderer });
  const page = await app.page();
  await go(page, '#/settings');
  await restoreAndOpen(page);
  const bundle = join(folder, 'restored.quorum');
  await answerSaveDialog(app, bundle);
  await openView(page, 'Publish');
  await chooseFormat(page, 'Quorum file');
  await press(page, 'Save Quorum file');
  await expect.poll(() => existsSync(bundle)).toBe(true);
  const content = Object.values(unzipSync(readFileSync(bundle)))
    .map((bytes) => strFromU8(bytes))
    .join();
  expect(content).toContain('Frozen minutes: Ærøskøbing');
  expect(content).toContain('North shelf: 42 boxes.');
});

test('an export of c126677e is listed with its dates, restored, and never written to', async () => {
  const source = temporaryFolder();
  const input = readFileSync(join(ROOT, 'test/fixtures/released-c126677e/export-everything.tar.gz'));
  execFileSync('tar', ['-xzf', '-'], { cwd: source, input });
  const before = globSync('**', { cwd: source });
  // The export names a relay that this test does not run.
  app = await launchApp({ renderer, args: ['--host-resolver-rules=MAP * ~NOTFOUND'] });
  await answerQuestions(app, 1);
  const page = await app.page();
  await go(page, '#/settings');
  await press(page, 'Restore…');
  await answerOpenDialog(app, source);
  await press(page, 'Restore from another folder');
  const dated = page.getByRole('dialog').getByText(/\d{4} · Not among your meetings/);
  await expect.poll(async () => new Set(await dated.allTextContents()).size).toBe(2);
  expect(await page.getByRole('button', { name: 'Delete…' }).count()).toBe(0);
  await press(page, 'Restore all missing (2)');
  await page.getByText('Restored 2 of 2.', { exact: true }).waitFor();
  await Promise.all([page.waitForEvent('load'), press(page, 'Done')]);
  await expect
    .poll(() => page.getByRole('textbox', { name: 'Name', exact: true }).inputValue())
    .toBe('Jonas Lindqvist');
  for (const word of ['a', 'b', 'c']) {
    await go(page, '#/m/3df5258940b0b3850729315b5e7ba51f/run');
    await appendToMinutes(page, word);
    await go(page, '#/settings');
    await press(page, 'Back up now');
    await page.getByText('Up to date as of').waitFor();
  }
  expect(globSync('**', { cwd: source })).toEqual(before);
  expect(globSync('Quorum Backups/*/*.backup', { cwd: app.userData }).length).toBeGreaterThan(2);
});

test('an export does not hide a failed backup, and the backup at quit has the title just typed', async () => {
  const [disk, other] = [temporaryFolder(), temporaryFolder()];
  app = await launchApp({ renderer });
  const page = await app.page();
  await press(page, 'Start now');
  await openView(page, 'Plan');
  const plan = new URL(page.url()).hash;
  await go(page, '#/settings');
  await answerOpenDialog(app, disk);
  await press(page, 'Change folder');
  await page.getByText(disk).waitFor();
  rmSync(disk, { recursive: true });
  await press(page, 'Back up now');
  await page.getByText('is missing').waitFor();
  await answerSaveDialog(app, join(other, 'everything.quorumbackup'));
  await press(page, 'Export everything');
  await page.getByText('Exported.').waitFor();
  expect.soft(await page.getByText('is missing').count()).toBe(1);

  mkdirSync(disk);
  await go(page, plan);
  await page.getByRole('heading', { level: 1 }).getByRole('button').click();
  await page.locator('input:focus, textarea:focus').fill('Last words');
  await app.quit();
  const newest = globSync('*/*.backup', { cwd: disk }).sort().at(-1) ?? '';
  expect(/"title":"(.*?)"/.exec(readFileSync(join(disk, newest), 'latin1'))?.[1]).toBe('Last words');
});

test('a database that does not open leads to safe mode, which restores beside it', async () => {
  app = await launchApp({ renderer });
  const page = await app.page();
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.addInitScript(() => {
    const open = indexedDB.open.bind(indexedDB);
    indexedDB.open = (name, version) => {
      if (name === 'quorum') throw new DOMException('Internal error', 'UnknownError');
      return open(name, version);
    };
  });
  await page.reload();
  await restoreAndOpen(page);
  expect(await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name))).toContain(
    'quorum',
  );
});

test('after the IndexedDB folder is lost, the words that were typed just before quitting are back', async () => {
  const userData = temporaryFolder();
  app = await launchApp({ renderer, userData });
  const before = await app.page();
  await answerQuestions(app, 1);
  await press(before, 'Start now');
  await appendToMinutes(before, 'The last words.');
  const route = new URL(before.url()).hash;
  await app.quit();
  await app.dispose();
  for (const name of globSync('**/IndexedDB', { cwd: userData }))
    rmSync(join(userData, name), { recursive: true });
  app = await launchApp({ renderer, userData });
  const page = await app.page();
  await go(page, '#/');
  await page.getByText('Your meeting was recovered').waitFor();
  await go(page, route);
  await page.getByText('The last words.').waitFor();
});
