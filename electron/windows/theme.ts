// Gives the page's theme to what the system draws: the menu bar, menus, dialogs and the title bar. On Linux those ignore
// `nativeTheme` and take GTK's theme, which an app can choose only before it is ready. So they change at the next start.

import type { NativeTheme } from 'electron';
import type { Theme } from '../../shared/ipc/shell.ts';
import type { Settings, SettingsFile } from '../services/settings-file.ts';

/** Call it before the app is ready. Returns whether it chose GTK's built-in dark theme; the user's own choice stays. */
export function darkenGtk(
  { platform, env }: Pick<NodeJS.Process, 'platform' | 'env'>,
  { theme, isSystemDark }: Settings,
  ready: Promise<unknown>,
): boolean {
  if (platform !== 'linux' || theme !== 'dark' || isSystemDark || env.GTK_THEME) return false;
  // i18n-ignore: the name of a GTK theme
  env.GTK_THEME = 'Adwaita:dark';
  // The browser that opens a link must not inherit it.
  void ready.then(() => delete env.GTK_THEME);
  return true;
}

/** Applies the stored theme, and returns the function that applies and stores another. */
export function keepTheme(
  native: Pick<NativeTheme, 'themeSource' | 'shouldUseDarkColors'>,
  settings: SettingsFile,
  isGtkDarkened: boolean,
): (theme: Theme) => void {
  const apply = (): void => {
    const { theme = 'system' } = settings.current;
    // Chromium would take the darkened GTK for a dark system.
    native.themeSource = theme === 'system' && isGtkDarkened ? 'light' : theme;
  };
  apply();
  return (theme) => {
    if (theme === (settings.current.theme ?? 'system')) return;
    const system = native.themeSource === 'system' && { isSystemDark: native.shouldUseDarkColors };
    void settings.change({ theme, ...system });
    apply();
  };
}
