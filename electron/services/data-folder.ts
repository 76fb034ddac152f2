// Checks the data folder before the single-instance lock, which fails in a read-only one as if the app were already running.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { app, dialog } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';
import { setShellLanguage } from '../system/language.ts';

function dataFolder(): string {
  try {
    return app.getPath('userData');
  } catch {
    // Electron could not create it, and names neither the folder nor the cause.
    return join(app.getPath('appData'), app.getName());
  }
}

/** Why the app cannot write to its data folder, or `null`. */
export function dataFolderProblem(): string | null {
  try {
    const folder = dataFolder();
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // `accessSync` ignores Windows' permissions.
    const probe = join(folder, `write-test-${process.pid}`);
    writeFileSync(probe, '');
    rmSync(probe, { force: true });
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

export async function refuseStart(reason: string): Promise<void> {
  console.error(t('desktop.start.readOnly', { reason }));
  try {
    // A dialog would keep the launcher from opening the browser.
    if (!process.env[LAUNCHER.variable]) await showRefusal(reason);
  } finally {
    app.exit(1);
  }
}

async function showRefusal(reason: string): Promise<void> {
  // Without a data folder, Chromium crashes before it can show a dialog.
  const temporary = mkdtempSync(join(tmpdir(), 'quorum-start-'));
  app.setPath('userData', temporary);
  await app.whenReady();
  await setShellLanguage(app.getLocale());
  dialog.showErrorBox(t('desktop.start.failed'), t('desktop.start.readOnly', { reason }));
  rmSync(temporary, { recursive: true, force: true });
}
