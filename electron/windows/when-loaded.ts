import type { BrowserWindow } from 'electron';

/**
 * Calls `show` once, when a hidden window has something to show. `ready-to-show` alone is not enough: it waits for a
 * first frame, and on Wayland a hidden window may never get one.
 */
export function whenLoaded(window: BrowserWindow, show: () => void): void {
  let isDone = false;
  const once = (): void => {
    if (!isDone && !window.isDestroyed()) show();
    isDone = true;
  };
  window.once('ready-to-show', once);
  // Also after a failed load: an app without a window could not even be closed.
  window.webContents.once('did-stop-loading', once);
}
