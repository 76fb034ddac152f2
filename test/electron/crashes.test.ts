// SIGKILL for all of the app's processes, in turn while it takes text, exports and backs up. QUORUM_KILLS sets how often.

import { existsSync, readdirSync, readFileSync, rmSync, watch } from 'node:fs';
import { dirname, join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { listBackups, readBackup } from '../../electron/backups/backup-files.ts';
import { decodeArchive } from '../../renderer/storage/backups/archive.ts';
import { type LaunchedApp, SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerSaveDialog } from '../doubles/shell-answers.ts';
import { appendToMinutes, minutesOf } from '../e2e/support/meeting.ts';
import { chooseFormat } from '../e2e/support/publish.ts';
import { button, chooseInMenu, startDesktop, temporaryFolder } from './support/desktop.ts';

const KILLS = Number(process.env.QUORUM_KILLS ?? 3);
/** A save creates a temporary file, writes to it, and renames it. */
const EVENTS_PER_SAVE = 3;

function onFileEvent(folder: string, count: number, act: () => void): void {
  const leftovers = readdirSync(folder).filter((name) => name.endsWith('.tmp'));
  let seen = 0;
  const watcher = watch(folder, (_, name) => {
    if (leftovers.includes(name ?? '') || ++seen < count) return;
    act();
    watcher.close();
  });
}

async function expectWholeFiles(bundle: string, backups: string): Promise<void> {
  expect(Object.values(unzipSync(readFileSync(bundle))).map((bytes) => strFromU8(bytes))).toContain(
    'North shelf: 42 boxes.\n',
  );
  const all = await listBackups(backups);
  expect(all).toHaveLength(1);
  for (const { meeting, names } of all) {
    for (const name of names) {
      const read = await readBackup(backups, { meeting, name });
      expect(read.ok, name).toBe(true);
      if (read.ok && name.endsWith('.backup')) decodeArchive(read.value);
    }
  }
}

async function exportButton(app: LaunchedApp, page: Page, bundle: string): Promise<Locator> {
  await answerSaveDialog(app, bundle);
  await chooseInMenu(app, 'publish');
  await chooseFormat(page, 'Quorum file');
  const save = page.getByRole('button', { name: 'Save Quorum file' });
  await save.click({ trial: true });
  return save;
}

test.runIf(SHELL_RUNS_ON === 'electron' && process.platform === 'linux')(
  `${KILLS} kills break no file and lose nothing shown as saved`,
  { timeout: (KILLS + 2) * 60_000 },
  async () => {
    const userData = temporaryFolder();
    const bundle = join(temporaryFolder(), 'minutes.quorum');
    const backups = join(userData, 'Quorum Backups');
    let { app, page } = await startDesktop({
      userData,
      args: [join(ROOT, 'test/fixtures/released-4f8ff74/meeting.quorum')],
    });
    await page.getByRole('button', { name: 'Import this meeting' }).click();
    await (await exportButton(app, page, bundle)).click();
    await expect.poll(() => existsSync(bundle)).toBe(true);
    const route = new URL(page.url()).hash.replace('publish', 'run');
    await chooseInMenu(app, 'settings');
    await button(page, 'desktop.backup.now').click();
    await page.getByText('Up to date as of').waitFor();
    // An automatic backup could leave the button with nothing to write.
    await page.evaluate(() => window.desktop?.backupSettings(false));
    const backupFolder = join(backups, readdirSync(backups)[0] ?? '');

    const saved: string[] = [];
    for (let round = 0; ; round += 1) {
      await page.evaluate((hash) => location.assign(hash), route);
      await expect
        .poll(async () => (await minutesOf(page).textContent())?.match(/kept\d+x/g) ?? [])
        .toEqual(saved);
      if (round === KILLS) break;
      await appendToMinutes(page, ` kept${round}x`);
      await page.getByText('Saved on this device').first().waitFor();
      saved.push(`kept${round}x`);

      // Playwright starts the app in a process group of its own.
      const pid = await app.evaluate(() => process.pid, null);
      let isKilled = false;
      const kill = (): void => {
        isKilled = process.kill(-pid, 'SIGKILL');
      };
      const interrupted = (error: unknown): void => {
        if (!isKilled) throw error;
      };
      const variant = Math.floor(round / 3);
      if (round % 3 === 0) {
        await page.keyboard.type(' and on'.repeat(3).slice(0, 3 + variant), { delay: variant % 20 });
        kill();
      } else {
        const isExport = round % 3 === 1;
        if (!isExport) await chooseInMenu(app, 'settings');
        const start = isExport ? await exportButton(app, page, bundle) : button(page, 'desktop.backup.now');
        onFileEvent(isExport ? dirname(bundle) : backupFolder, 1 + (variant % EVENTS_PER_SAVE), kill);
        await start.click().catch(interrupted);
      }
      await app.ended;
      await app.dispose();
      await expectWholeFiles(bundle, backups);
      ({ app, page } = await startDesktop({ userData }));
    }

    // The attachment is in no safety copy, so this shows that the database itself has survived.
    rmSync(bundle);
    await (await exportButton(app, page, bundle)).click();
    await expect.poll(() => existsSync(bundle)).toBe(true);
    await expectWholeFiles(bundle, backups);
  },
);
