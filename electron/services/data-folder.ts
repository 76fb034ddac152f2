// Checks the data folder before the single-instance lock, which fails in a read-only one as if the app were already running.
import { accessSync, constants, mkdirSync } from 'node:fs';
import { app, dialog } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';
import { setShellLanguage } from '../system/language.ts';

/** Why the app cannot write to its data folder, or `null`. */
export function dataFolderProblem(): string | null {
  try {
    const folder = app.getPath('userData');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    accessSync(folder, constants.W_OK);
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

export async function refuseStart(reason: string): Promise<void> {
  console.error(t('desktop.start.readOnly', { reason }));
  // A dialog would keep the launcher from opening the browser.
  if (!process.env[LAUNCHER.variable]) {
    await app.whenReady();
    await setShellLanguage(app.getLocale());
    dialog.showErrorBox(t('desktop.start.failed'), t('desktop.start.readOnly', { reason }));
  }
  app.exit(1);
}
