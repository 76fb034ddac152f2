// Keeps the menu, the tray, the global shortcut, updates and the proxy login in step with the page and the user's preferences.

import { statfs } from 'node:fs/promises';
import { app, dialog, globalShortcut, Menu, Notification, safeStorage, session } from 'electron';
import { ok } from '../../shared/base/result.ts';
import type { MenuCommand } from '../../shared/ipc/menu-command.ts';
import type {
  PageState,
  ShellChannel,
  ShellPreferences,
  ShellStatus,
  Theme,
  WindowStatus,
} from '../../shared/ipc/shell.ts';
import type { Handlers, Report } from '../ipc/handle.ts';
import { appMenu } from '../menu/app-menu.ts';
import { createKey, hasKeychain, unwrapKey } from '../security/keychain.ts';
import { createProxyLogin } from '../security/proxy-login.ts';
import { reportPageRuns } from '../services/report-window.ts';
import type { SettingsFile } from '../services/settings-file.ts';
import { canUpdate, loadUpdater } from '../updates/load-updater.ts';
import { createUpdates } from '../updates/updates.ts';
import type { OneWindow } from '../windows/one-window.ts';
import { isOnWayland } from '../windows/wayland.ts';
import { setShellLanguage } from './language.ts';
import { createTray } from './tray.ts';
import { explainTray } from './tray-notice.ts';

const DEFAULTS: ShellPreferences = { tray: true, autoUpdate: true, shortcut: 'off' };

export interface Integration {
  readonly handlers: Pick<Handlers, ShellChannel>;
  /** Whether a window that the user closes goes to the tray. Explains that the first time. */
  takeIntoTray(): boolean;
  onPageGone(): void;
  /** Brings the menu and the page up to date with the shell's status. */
  announce(): void;
}

export function integrate(
  window: OneWindow,
  settings: SettingsFile,
  icon: string,
  report: Report,
  setTheme: (theme: Theme) => void,
): Integration {
  let page: PageState | null = null;
  /** Chosen while there was no window to run it, as on macOS. */
  let pending: MenuCommand | null = null;
  let shortcutTaken = false;
  const preferences = (): ShellPreferences => settings.current.preferences ?? DEFAULTS;
  const windowStatus = (): WindowStatus => ({
    isNarrow: window.narrowMode()?.isOn() ?? false,
    canStayOnTop: !isOnWayland(app.commandLine),
  });
  const showTray = createTray(icon);
  const updates = createUpdates({
    load: canUpdate() ? (onError) => loadUpdater(onError, window.prepareRestart) : null,
    isAutomatic: () => page !== null && preferences().autoUpdate,
    isMeetingRunning: () => Boolean(page?.running),
    onChange: announce,
    report,
  });
  const proxy = createProxyLogin({
    settings,
    keychain: safeStorage,
    now: () => performance.now(),
    clearAuthCache: () => session.defaultSession.clearAuthCache(),
    onChange: announce,
  });
  app.on('login', (event, _contents, { url }, by, signIn) => {
    event.preventDefault();
    // Without arguments, `signIn` fails the request.
    void proxy
      .challenge(url, by)
      .then((found) => (found ? signIn(found.username, found.password) : signIn()));
  });

  async function status(): Promise<ShellStatus> {
    return {
      // First, so that the rest is read after the wait.
      hasKeychain: await hasKeychain(safeStorage),
      preferences: preferences(),
      shortcutTaken,
      window: windowStatus(),
      update: updates.status(),
      proxy: proxy.status(),
    };
  }

  function announce(): void {
    void status().then((current) => window.tell('shell:changed', current));
    render();
  }

  function choose(command: MenuCommand): void {
    if (window.isOpen()) window.tell('menu:chosen', command);
    else pending = command;
    window.show();
  }

  function render(): void {
    const context = { page, hasUpdate: updates.status().phase === 'ready', choose, show: window.show };
    const build = { isMac: process.platform === 'darwin', isPackaged: app.isPackaged };
    Menu.setApplicationMenu(
      Menu.buildFromTemplate(
        appMenu({ ...context, ...build, window: windowStatus(), pressUndo: window.pressUndo }),
      ),
    );
    if (page) showTray(preferences().tray ? context : null);
  }

  function registerShortcut(): void {
    const { shortcut } = preferences();
    globalShortcut.unregisterAll();
    const accelerator = shortcut.replace('Ctrl', 'CmdOrCtrl').replaceAll(' ', '+');
    shortcutTaken = shortcut !== 'off' && !globalShortcut.register(accelerator, () => choose('quick-action'));
  }

  app.setAboutPanelOptions({
    applicationName: 'Quorum',
    applicationVersion: app.getVersion(),
    iconPath: icon,
  });
  registerShortcut();
  render();

  return {
    takeIntoTray() {
      const { tray, shortcut } = preferences();
      if (!tray || !page || !(page.hasShared || page.running || shortcut !== 'off')) return false;
      if (!settings.current.trayExplained) {
        explainTray(Notification, dialog, icon);
        void settings.change({ trayExplained: true });
      }
      return true;
    },
    onPageGone() {
      page = null;
    },
    announce,
    handlers: {
      'shell:language': async (language) => {
        if (language === settings.current.language) return ok(null);
        void settings.change({ language });
        await setShellLanguage(language);
        render();
        return ok(null);
      },
      'shell:theme': (theme) => {
        setTheme(theme);
        return ok(null);
      },
      'shell:report': (state) => {
        page = state;
        render();
        updates.reconcile();
        if (pending) window.tell('menu:chosen', pending);
        pending = null;
        return ok(null);
      },
      'shell:status': () => status().then(ok),
      'shell:configure': (chosen) => {
        const saved = settings.change({ preferences: chosen });
        registerShortcut();
        updates.reconcile();
        announce();
        return saved;
      },
      'shell:started': () => {
        reportPageRuns();
        return ok(null);
      },
      'shell:show': () => {
        window.show();
        return ok(null);
      },
      'shell:toggle-narrow': () => {
        const mode = window.narrowMode();
        mode?.set(!mode.isOn());
        return ok(windowStatus());
      },
      'update:check': updates.check,
      'update:install': updates.install,
      'shell:free-bytes': async () => {
        const { blocks, bavail, bsize } = await statfs(app.getPath('userData'));
        return ok(blocks > 0 ? bavail * bsize : null);
      },
      'key:create': () => createKey(safeStorage).then(ok),
      'key:unwrap': (wrapped) => unwrapKey(safeStorage, wrapped).then(ok),
      'proxy:answer': async (answer) => {
        await proxy.answer(answer);
        if (answer.action === 'sign-in') window.tell('system:resumed', null);
        return ok(null);
      },
    },
  };
}
