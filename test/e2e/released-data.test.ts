// What a release stored opens whole in every later one. The fixtures are frozen: never regenerate them.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { serveApp } from '../../build/scripts/serve.ts';
import { startApp } from './support/app.ts';
import { exportAs, minutesOf, openView } from './support/meeting.ts';

const FROZEN = join(ROOT, 'test', 'fixtures', 'released-4f8ff74');
const MINUTES = 'Frozen minutes: Ærøskøbing, Größe, 予算.';

test('meeting JSON 1 opens whole', async () => {
  await expectContent(await importFile('meeting.json'));
});

test('the bundle opens whole, with its attachment', async () => {
  const page = await importFile('meeting.quorum');
  await expectContent(page);
  await expectAttachment(page);
});

test('database 6 with document schema 1 opens whole, with its attachment and history', async () => {
  const page = await openDatabase();
  await page.getByRole('link', { name: 'Platform leads, spring review' }).first().click();
  await expectContent(page);
  await expectAttachment(page);
  await page.goto(page.url().replace(/publish.*$/, 'history'));
  await page.getByRole('option').filter({ hasText: 'Before the freeze' }).click();
  const version = page.getByRole('main', { name: 'Version' });
  await version.getByRole('heading', { name: /^Before the freeze/ }).waitFor();
  await version.getByText(MINUTES).waitFor();
  expect(await version.textContent()).not.toContain('Written after the named version.');
});

async function importFile(name: string): Promise<Page> {
  const app = await startApp();
  onTestFinished(() => app.close());
  const page = await app.open('#/meetings');
  const chooser = page.waitForEvent('filechooser');
  await page
    .getByRole('button', { name: /^Import/ })
    .first()
    .click();
  await (await chooser).setFiles(join(FROZEN, name));
  await page.getByRole('button', { name: 'Import this meeting' }).click();
  return page;
}

async function openDatabase(): Promise<Page> {
  const profile = mkdtempSync(join(tmpdir(), 'quorum-released-'));
  onTestFinished(() => rmSync(profile, { recursive: true, force: true }));
  const cwd = join(profile, 'Default');
  mkdirSync(cwd);
  execFileSync('tar', ['-xzf', '-'], { cwd, input: readFileSync(join(FROZEN, 'indexeddb.tar.gz')) });
  // The port is part of the origin that the stored database belongs to.
  const served = await serveApp(4799);
  onTestFinished(() => served.close());
  const app = await startApp({ served, profile });
  onTestFinished(() => app.close());
  return app.open('#/meetings');
}

async function expectContent(page: Page): Promise<void> {
  await openView(page, 'Run');
  const agenda = page.getByRole('navigation', { name: 'Agenda' });
  await agenda.getByRole('radio').first().click();
  await agenda.getByRole('link', { name: /Welcome and code of conduct/ }).click();
  const minutes = minutesOf(page);
  for (const shown of [
    minutes.getByText(MINUTES),
    minutes.getByRole('group', { name: /^Decision/ }).getByText('Keep the harbour archive'),
    minutes.getByRole('group', { name: /Jonas Lindqvist.*16 Mar/ }).getByText('label the archive boxes'),
    minutes.getByRole('row', { name: 'North 42 Oda' }),
    page.getByRole('article').getByText('shelves.txt'),
    page.getByRole('article').getByText(/16:24/),
  ]) {
    await shown.first().waitFor();
  }
  await openView(page, 'Publish');
  await page.getByText('Version 1', { exact: true }).waitFor();
  await page.getByText(/^Published by Ines Maur/).waitFor();
  // Later releases may add fields, but never drop or change one.
  const { version: _, ...frozen } = JSON.parse(readFileSync(join(FROZEN, 'meeting.json'), 'utf8'));
  expect(JSON.parse(String(await exportAs(page, 'JSON')))).toMatchObject(frozen);
}

async function expectAttachment(page: Page): Promise<void> {
  const files = Object.values(unzipSync(await exportAs(page, 'Quorum file')));
  expect(files.map((bytes) => strFromU8(bytes))).toContain('North shelf: 42 boxes.\n');
}
