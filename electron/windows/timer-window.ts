// The timers beside the main window: one for a second screen, and a small one over everything. Each is one window, shows
// the meeting it was last asked for, comes back where it was, and closes with the window that asked for it.

import { app, BrowserWindow, type BrowserWindowConstructorOptions, type Screen } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import { type TimerKind, type TimerWindow, timerAddress } from '../../shared/ipc/timer-window.ts';
import type { Report } from '../ipc/handle.ts';
import { APP_URL } from '../security/app-origin.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import { WALL_GROUND } from './ground.ts';
import { PAGE_PREFERENCES, withLocale } from './page-preferences.ts';
import { MINI, placeTimer, rememberTimer } from './timer-place.ts';
import { whenLoaded } from './when-loaded.ts';

export interface TimerWindowParts {
  readonly screen: Pick<Screen, 'getAllDisplays' | 'getDisplayMatching'>;
  readonly settings: SettingsFile;
  readonly preload: string;
  readonly icon: string;
  readonly report: Report;
}

/** Over everything, also over slides that fill the screen; held anywhere, it is dragged. */
const SMALL: BrowserWindowConstructorOptions = {
  // On macOS a panel floats over full-screen apps while the app keeps its Dock icon.
  ...(process.platform === 'darwin' ? { type: 'panel' } : {}),
  frame: false,
  alwaysOnTop: true,
  resizable: false,
  minimizable: false,
  maximizable: false,
  fullscreenable: false,
  skipTaskbar: true,
  acceptFirstMouse: true,
  minWidth: MINI.width,
  minHeight: MINI.height,
};

export type OpenTimer = (timer: TimerWindow, asker: BrowserWindow) => void;

export function createOpenTimer({ screen, settings, preload, icon, report }: TimerWindowParts): OpenTimer {
  const open = new Map<TimerKind, BrowserWindow>();

  function make(kind: TimerKind, asker: BrowserWindow): BrowserWindow {
    const main = asker.isMinimized() ? asker.getNormalBounds() : asker.getBounds();
    const beside = screen.getDisplayMatching(main);
    const { fullScreen, ...bounds } = placeTimer(
      kind,
      settings.current,
      screen.getAllDisplays(),
      beside,
      main,
    );
    const window = new BrowserWindow({
      ...bounds,
      ...(kind === 'mini' ? SMALL : { fullscreen: fullScreen }),
      title: t('desktop.timer'),
      icon,
      show: false,
      autoHideMenuBar: true,
      backgroundColor: WALL_GROUND,
      webPreferences: { ...PAGE_PREFERENCES, ...withLocale(app), preload, spellcheck: false },
    });
    if (kind === 'mini') {
      window.setAlwaysOnTop(true, 'screen-saver');
      window.setVisibleOnAllWorkspaces(true, { visibleOnFullScreen: true, skipTransformProcessType: true });
    }
    // The keyboard stays with whoever is typing the minutes, except on Wayland.
    whenLoaded(window, () => window.showInactive());
    // A page that closes its own window causes no `close`, and at `closed` the bounds are gone.
    let place = { ...bounds, fullScreen };
    const track = (): void => {
      place = { ...window.getNormalBounds(), fullScreen: window.isFullScreen() };
    };
    window.on('move', track).on('resize', track).on('close', track);
    const closeToo = () => window.close();
    asker.once('closed', closeToo);
    window.once('closed', () => {
      open.delete(kind);
      // Until somebody moves it, the small one opens by the main window, wherever that is then.
      if (kind !== 'mini' || place.x !== bounds.x || place.y !== bounds.y)
        void settings.change(rememberTimer(kind, settings.current, screen.getAllDisplays(), place));
      asker.removeListener('closed', closeToo);
    });
    // It holds nothing that could be lost.
    window.webContents.on('render-process-gone', (_event, { reason }) => {
      if (reason !== 'clean-exit') window.close();
    });
    open.set(kind, window);
    return window;
  }

  return (timer, asker) => {
    const known = open.get(timer.kind);
    const window = known ?? make(timer.kind, asker);
    const address = `${APP_URL}#${timerAddress(timer)}`;
    if (window.webContents.getURL() !== address) {
      // Also when another one was asked for before this one was there.
      window.loadURL(address).catch((error: unknown) => report('timer:open', error));
    }
    if (known?.isMinimized()) known.restore();
    known?.showInactive();
  };
}
