import type { BrowserWindow } from 'electron';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';

/** Tells the launcher that the window is shown and has the page. Without that, it serves the browser app instead. */
export function reportWindow(window: BrowserWindow): void {
  if (!process.env[LAUNCHER.variable]) return;
  // The launcher may end before the app does, and writing to its pipes must not throw then.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
  const report = (): void => void process.stdout.write(`${LAUNCHER.line}\n`);
  window.webContents.once('did-finish-load', () => {
    if (window.isVisible()) report();
    else window.once('show', report);
  });
}
