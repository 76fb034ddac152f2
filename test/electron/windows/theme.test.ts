import { expect, test } from 'vitest';
import { NO_SETTINGS, type Settings } from '../../../electron/services/settings-file.ts';
import { darkenGtk, keepTheme } from '../../../electron/windows/theme.ts';
import { ok } from '../../../shared/base/result.ts';

function start(stored: Partial<Settings>, isSystemDark: boolean, isGtkDarkened = false) {
  const native = { themeSource: 'system' as 'system' | 'light' | 'dark', shouldUseDarkColors: isSystemDark };
  const settings = {
    current: { ...NO_SETTINGS, ...stored },
    change: async (change: Partial<Settings>) => {
      settings.current = { ...settings.current, ...change };
      return ok(null);
    },
  };
  return { native, settings, setTheme: keepTheme(native, settings, isGtkDarkened) };
}

test('GTK is darkened only until the app is ready, so that other programs do not inherit it', async () => {
  const [env, ready] = [{}, Promise.resolve()];
  expect(darkenGtk({ platform: 'linux', env }, { ...NO_SETTINGS, theme: 'dark' }, ready)).toBe(true);
  expect(env).toEqual({ GTK_THEME: 'Adwaita:dark' });
  await ready;
  expect(env).toEqual({});
});

test.each([
  ['on Windows', 'win32', {}, { theme: 'dark' }],
  ['while the app follows the system', 'linux', {}, {}],
  ['on a system that is dark itself', 'linux', {}, { theme: 'dark', isSystemDark: true }],
  ['if the user has chosen its theme', 'linux', { GTK_THEME: 'Yaru' }, { theme: 'dark' }],
] as const)('GTK is left alone %s', (_, platform, given, stored) => {
  const env = { ...given };
  expect(darkenGtk({ platform, env }, { ...NO_SETTINGS, ...stored }, Promise.resolve())).toBe(false);
  expect(env).toEqual(given);
});

test('a chosen theme is applied, and stored with what the system was', () => {
  const { native, settings, setTheme } = start({}, false);
  setTheme('dark');
  expect(native.themeSource).toBe('dark');
  native.shouldUseDarkColors = true;
  setTheme('light');
  expect(settings.current).toMatchObject({ theme: 'light', isSystemDark: false });
  setTheme('system');
  expect(native.themeSource).toBe('system');
});

test('going back to the system’s theme gives light, although GTK was darkened at the start', () => {
  const { native, setTheme } = start({ theme: 'dark' }, true, true);
  expect(native.themeSource).toBe('dark');
  setTheme('system');
  expect(native.themeSource).toBe('light');
});
