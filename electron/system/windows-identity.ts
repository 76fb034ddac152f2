import type { App } from 'electron';

/**
 * Only the installed app takes Quorum's id and its links. Under `npm start` the program is a bare Electron, to which the
 * first notification could tie a Start menu entry with that id. On Linux and macOS the package declares both.
 */
export function registerWithWindows(
  app: Pick<App, 'isPackaged' | 'setAppUserModelId' | 'setAsDefaultProtocolClient'>,
  platform: NodeJS.Platform,
): void {
  if (platform !== 'win32' || !app.isPackaged) return;
  // Windows shows the installed app's notifications only for the appId of build/electron-builder.yml.
  app.setAppUserModelId('app.quorum.desktop');
  app.setAsDefaultProtocolClient('quorum');
}
