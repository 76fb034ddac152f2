// Keeps the one main window: opens it, brings it back, closes it when nothing is lost by that, revives its page.

import type { App, BrowserWindow, Dialog, InputEvent, NativeTheme, WebContents } from 'electron';
import type { EventChannel, Events } from '../../shared/ipc/contract.ts';
import { tell } from '../ipc/tell.ts';
import { APP_URL } from '../security/app-origin.ts';
import type { LocalLog } from '../services/local-log.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import { type CloseGuard, createCloseGuard } from './close-guard.ts';
import { openMainWindow, showWindow } from './main-window.ts';
import { createNarrowMode, type NarrowMode } from './narrow-mode.ts';
import { messageBox, type Question } from './questions.ts';
import { recoverWindow } from './recovery.ts';
import type { Displays } from './wayland.ts';
import { placeWindow, rememberWindow } from './window-state.ts';

export interface OneWindow {
  /** Opens the window, or brings the open one before the user; at `route` if one is given. */
  show(route?: string): void;
  tell<C extends EventChannel>(channel: C, payload: Events[C]): void;
  isOpen(): boolean;
  /** For an update: the window may close, and unsent changes go out after the restart. */
  prepareRestart(): void;
  /** The system shuts down or logs out: quits, and asks only about what cannot be saved. */
  endSession(): void;
  /** `null` while there is no window. */
  narrowMode(): NarrowMode | null;
  guardOf(sender: WebContents): CloseGuard | null;
  /** Presses the key for it in the page, whose undo is its own. */
  pressUndo(way: 'undo' | 'redo'): void;
}

export interface OneWindowParts {
  readonly app: Pick<App, 'quit' | 'on'>;
  readonly dialog: Pick<Dialog, 'showMessageBox'>;
  readonly screen: Displays;
  readonly theme: Pick<NativeTheme, 'shouldUseDarkColors'>;
  readonly settings: SettingsFile;
  readonly log: LocalLog;
  readonly preload: string;
  readonly icon: string;
  takeIntoTray(): boolean;
  onPageGone(): void;
  onNarrowChanged(): void;
}

/** How long a page may take to store what it has and back up, and then to unload. */
const ANSWER_TIME_MS = 5_000;

export function keepOneWindow(parts: OneWindowParts): OneWindow {
  let current: {
    readonly window: BrowserWindow;
    readonly guard: CloseGuard;
    readonly narrow: NarrowMode;
  } | null = null;
  let quitting = false;
  let restarting = false;
  parts.app.on('before-quit', () => {
    quitting = true;
  });

  const open = (url: string) => {
    const { settings, screen } = parts;
    let isClosing = false;
    const window = openMainWindow({
      url,
      preload: parts.preload,
      icon: parts.icon,
      takeIntoTray: () => !quitting && !isClosing && parts.takeIntoTray(),
      bounds: placeWindow(settings.current, screen.getAllDisplays(), screen.getPrimaryDisplay()),
      darkGround: parts.theme.shouldUseDarkColors,
      onClosing: () => {
        const bounds = narrow.wideBounds();
        const display = screen.getDisplayMatching(bounds);
        void settings.change(rememberWindow(settings.current, display, bounds));
      },
      mayClose: (isSessionEnd) => {
        if (!isSessionEnd) return guard.mayClose(restarting);
        // Holding up every shutdown would be worse than missing a backup. The page stores what it can meanwhile.
        const mayClose = guard.mayClose(true);
        if (mayClose) tell(window.webContents, 'window:closing', null);
        else quitting = true;
        return mayClose;
      },
    });
    const narrow = createNarrowMode(window, screen, parts.onNarrowChanged);
    const ask = async (question: Question, signal?: AbortSignal) => {
      // It may be in the tray, where its dialog would be hidden too.
      showWindow(window);
      return (
        await parts.dialog.showMessageBox(window, { ...messageBox(question), ...(signal && { signal }) })
      ).response;
    };
    const close = (): void => {
      if (quitting) parts.app.quit();
      else if (!window.isDestroyed()) window.close();
    };
    const guard = createCloseGuard({
      askPage: () => tell(window.webContents, 'window:closing', null),
      askUser: async (about, signal) => (await ask(about, signal)) === 1,
      // On macOS the app, and its hosting, outlive the window.
      endsHosting: () => quitting || process.platform !== 'darwin',
      close: () => {
        isClosing = true;
        // Not within the `close` event that was just prevented: Electron would ignore the quit, and then cancel it.
        setImmediate(close);
        // Electron waits for ever for a page that does not unload.
        const overdue = setTimeout(() => {
          window.destroy();
          close();
        }, ANSWER_TIME_MS);
        window.once('closed', () => clearTimeout(overdue));
      },
      stay: () => {
        quitting = false;
        restarting = false;
      },
      later: (f) => {
        const timer = setTimeout(f, ANSWER_TIME_MS);
        return () => clearTimeout(timer);
      },
    });
    recoverWindow(window.webContents, {
      log: parts.log.write,
      now: Date.now,
      onGone: () => {
        guard.forget();
        parts.onPageGone();
      },
      askAfterDeaths: async () => (await ask('crashed')) === 0,
      askUnresponsive: async () => (await ask('unresponsive')) === 1,
      giveUp: () => parts.app.quit(),
    });
    window.on('closed', () => {
      current = null;
      if (narrow.isOn()) parts.onNarrowChanged();
      parts.onPageGone();
    });
    current = { window, guard, narrow };
  };

  return {
    show: (route) => {
      const url = route ? `${APP_URL}#${route}` : APP_URL;
      if (!current) return open(url);
      // Only the fragment differs, so the page stays loaded. The same address would reload it.
      if (route && url !== current.window.webContents.getURL())
        current.window.loadURL(url).catch(() => parts.log.write('route-interrupted', {}));
      showWindow(current.window);
    },
    tell: (channel, payload) => {
      if (current) tell(current.window.webContents, channel, payload);
    },
    pressUndo: (way) => {
      const modifiers: InputEvent['modifiers'] = way === 'redo' ? ['control', 'shift'] : ['control'];
      for (const type of ['keyDown', 'keyUp'] as const)
        current?.window.webContents.sendInputEvent({ type, keyCode: 'Z', modifiers });
    },
    isOpen: () => current !== null,
    prepareRestart: () => {
      quitting = true;
      restarting = true;
      current?.guard.waiveWarnings();
    },
    endSession: () => {
      quitting = true;
      current?.guard.waiveWarnings();
      parts.app.quit();
    },
    narrowMode: () => current?.narrow ?? null,
    guardOf: (sender) => (current?.window.webContents === sender ? current.guard : null),
  };
}
