// The one window with the app in it. Decides how it looks and what it may; what it shows is the page's business.

import { app, BrowserWindow } from 'electron';
import type { WindowBounds } from '../services/settings-file.ts';
import { GROUND } from './ground.ts';
import { PAGE_PREFERENCES, withLocale } from './page-preferences.ts';
import { whenLoaded } from './when-loaded.ts';
import { SMALLEST } from './window-state.ts';

export interface MainWindowOptions {
  readonly url: string;
  readonly preload: string;
  readonly icon: string;
  readonly bounds: WindowBounds;
  readonly darkGround: boolean;
  /** The window closes now. */
  onClosing(): void;
  /** True hides the window instead of closing it. */
  takeIntoTray(): boolean;
  /** False keeps the window open for now. */
  mayClose(isSessionEnd: boolean): boolean;
}

export function openMainWindow(options: MainWindowOptions): BrowserWindow {
  const { x, y, width, height } = options.bounds;
  const window = new BrowserWindow({
    x,
    y,
    width,
    height,
    minWidth: SMALLEST.width,
    minHeight: SMALLEST.height,
    title: 'Quorum',
    icon: options.icon,
    show: false,
    backgroundColor: options.darkGround ? GROUND.dark : GROUND.light,
    webPreferences: { ...PAGE_PREFERENCES, ...withLocale(app), preload: options.preload, spellcheck: true },
  });
  if (options.bounds.maximized) window.maximize();
  whenLoaded(window, () => window.show());
  const onClose = (event: { preventDefault(): void }, isSessionEnd: boolean): void => {
    if (options.mayClose(isSessionEnd)) options.onClosing();
    else event.preventDefault();
  };
  window.on('close', (event) => {
    if (!options.takeIntoTray()) return onClose(event, false);
    event.preventDefault();
    // Hidden in full screen, a window leaves an empty space behind on macOS.
    if (window.isFullScreen()) window.once('leave-full-screen', () => window.hide()).setFullScreen(false);
    else window.hide();
  });
  // Windows shuts down and logs off without `close`. This event precedes `session-end` and can still delay it.
  window.on('query-session-end', (event) => onClose(event, true));
  void window.loadURL(options.url);
  return window;
}

/** Brings the window before the user, from wherever it is. */
export function showWindow(window: BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}
