import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { app, autoUpdater as nativeUpdater } from 'electron';
import type { Updater } from './updates.ts';

/** Whether this build names a feed, and was installed in a way that can be replaced (a tar.gz cannot). */
export function canUpdate(): boolean {
  if (!app.isPackaged) return existsSync(join(app.getAppPath(), 'dev-app-update.yml'));
  const has = (name: string): boolean => existsSync(join(process.resourcesPath, name));
  // APPIMAGE alone may be inherited from another program, whose file an update would overwrite.
  const { APPIMAGE, APPDIR } = process.env;
  const isAppImage = Boolean(APPIMAGE && APPDIR && process.execPath.startsWith(APPDIR));
  return has('app-update.yml') && (process.platform !== 'linux' || has('package-type') || isAppImage);
}

export async function loadUpdater(
  onError: (error: unknown) => void,
  beforeRestart: () => void,
): Promise<Updater> {
  const { autoUpdater, DebUpdater } = (await import('electron-updater')).default;
  autoUpdater.autoDownload = false;
  // That would skip the backup.
  autoUpdater.autoInstallOnAppQuit = false;
  autoUpdater.disableWebInstaller = true;
  // The Linux feed has no block maps.
  autoUpdater.disableDifferentialDownload = process.platform === 'linux';
  autoUpdater.forceDevUpdateConfig = !app.isPackaged;
  // By default this header identifies the installation to the feed.
  autoUpdater.requestHeaders = { 'x-user-staging-id': 'none' };
  autoUpdater.logger = null;
  autoUpdater.on('error', onError);
  nativeUpdater.on('before-quit-for-update', beforeRestart);
  if (autoUpdater instanceof DebUpdater) {
    autoUpdater.autoRunAppAfterInstall = false;
    nativeUpdater.once('before-quit-for-update', startAfterExit);
  }
  return autoUpdater;
}

/** On Linux, `app.relaunch()` sets no_new_privs, which disables the setuid sandbox and the next update's password prompt. */
function startAfterExit(): void {
  const switches = process.argv.filter((argument) => argument.startsWith('--'));
  // `read` returns when this process ends and the pipe closes.
  spawn('/bin/sh', ['-c', 'read _; exec "$0" "$@"', process.execPath, ...switches], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).unref();
}
