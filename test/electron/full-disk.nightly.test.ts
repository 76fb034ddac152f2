// A real Electron whose data folder is a small tmpfs, which fills up for a moment. QUORUM_FILLS sets how often.
// It needs Linux with user namespaces.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { installedElectron } from '../../build/scripts/electron-binary.ts';
import { AS_USER } from '../../build/scripts/spare-electron.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { appendToMinutes, minutesOf } from '../e2e/support/meeting.ts';
import { startDesktop, temporaryFolder } from './support/desktop.ts';

const FILLS = Array.from({ length: Number(process.env.QUORUM_FILLS ?? 10) }, (_, index) => index + 1);
const DISK_BYTES = 64 * 1024 * 1024;

/** The disk is mounted in a namespace of its own, which `executable` enters. */
async function mountDisk(): Promise<{ userData: string; executable: string; filler: string }> {
  const userData = temporaryFolder();
  const mount = `mount -t tmpfs -o size=${DISK_BYTES} tmpfs "$0" && echo mounted && read end`;
  const holder = spawn('unshare', ['--map-root-user', '--mount', 'sh', '-c', mount, userData]);
  onTestFinished(() => void holder.kill());
  const [answer] = await Promise.race([once(holder.stdout, 'data'), once(holder.stderr, 'data')]);
  expect(String(answer)).toBe('mounted\n');
  const executable = join(temporaryFolder(), 'electron');
  const enter = `nsenter --target ${holder.pid} --user --mount --preserve-credentials ${AS_USER.join(' ')}`;
  const { path } = installedElectron() as { path: string };
  writeFileSync(executable, `#!/bin/sh\nexec ${enter} "${path}" "$@"\n`, { mode: 0o755 });
  return { userData, executable, filler: `/proc/${holder.pid}/root${userData}/filler` };
}

const saved = (page: Page): Promise<void> => page.getByText('Saved on this device').first().waitFor();

/** A database that was rebuilt from copies has a new id. */
const databaseId = (page: Page): Promise<string> =>
  page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const db = await result(indexedDB.open('quorum'));
    const row = await result(db.transaction('settings').objectStore('settings').get('safety.database'));
    db.close();
    return row.value;
  });

test.runIf(SHELL_RUNS_ON === 'electron' && process.platform === 'linux').each(FILLS)(
  'a disk that is full for a moment is called full, and the database survives a restart (%i)',
  async (round) => {
    const { filler, ...disk } = await mountDisk();
    const { app, page } = await startDesktop(disk);
    await page.getByRole('button', { name: 'Start now' }).click();
    await appendToMinutes(page, 'Before');
    const route = new URL(page.url()).hash;
    const database = await databaseId(page);
    await saved(page);

    expect(() => writeFileSync(filler, Buffer.alloc(DISK_BYTES))).toThrow('ENOSPC');
    // This is more than the last page of any file has room for.
    const during = ' during'.repeat(600 + 37 * round);
    await page.keyboard.insertText(during);
    expect(await page.getByText(/^Not saved:/).textContent()).toBe('Not saved: the disk is full.');
    rmSync(filler);
    await page.keyboard.type(' after');
    await saved(page);
    // Playwright starts the app in a process group of its own.
    if (round % 2 === 0) process.kill(-(await app.evaluate(() => process.pid, null)), 'SIGKILL');
    else await app.quit();
    await app.ended;

    const next = await startDesktop(disk);
    await next.page.evaluate((hash) => location.assign(hash), route);
    expect(await minutesOf(next.page).textContent()).toContain(`Before${during} after`);
    expect(await databaseId(next.page)).toBe(database);
  },
);
