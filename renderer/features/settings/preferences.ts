// The user's preferences on this device, as a store that saves each change.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { currentRegion, setRegion } from '../../../shared/domain/calendar/region.ts';
import { readSetting, type SettingValue } from '../../../shared/settings/settings.ts';
import { systemLocale } from '../../platform/system-locale.ts';

export type Preferences = SettingValue<'preferences'>;
export type Theme = Preferences['theme'];
export type Density = Preferences['density'];

export type PreferencesStore = StoreApi<Preferences>;

/** Where the values are kept: the library's table of settings. */
export interface KeptValues {
  readonly get: (key: typeof KEY) => Promise<Preferences>;
  readonly put: (key: typeof KEY, value: Preferences) => Promise<void>;
  readonly watch: (key: typeof KEY, onChange: (value: Preferences) => void) => Dispose;
}

const KEY = 'preferences';

/**
 * Loads what was kept, keeps every change, and follows what other windows choose. A window lives as long as its
 * preferences: nothing to dispose. `onFailure` hears of what could not be read or kept.
 */
export async function loadPreferences(
  values: KeptValues,
  onFailure: (error: unknown) => void,
): Promise<PreferencesStore> {
  const store = createStore<Preferences>(() => readSetting(KEY));
  try {
    store.setState(await values.get(KEY));
  } catch (error) {
    onFailure(error);
  }
  let following = false;
  // What is heard while writes are under way is older than what was typed since.
  let writing = 0;
  values.watch(KEY, (next) => {
    if (writing > 0 || shallow(next, store.getState())) return;
    following = true;
    store.setState(next);
    following = false;
  });
  store.subscribe((next) => {
    if (following) return;
    writing += 1;
    void values
      .put(KEY, { ...next })
      .catch(onFailure)
      .finally(() => {
        writing -= 1;
      });
  });
  return store;
}

/** Sets the regional formats, and puts the look on the root element, where tokens.css reads it. */
export function applyLook(root: HTMLElement, preferences: Preferences): void {
  const { theme, density } = preferences;
  setRegion(systemLocale(), preferences);
  root.dataset.clock = currentRegion().clock;
  if (theme === 'system') delete root.dataset.theme;
  else root.dataset.theme = theme;
  // The bar of an installed app, or of a phone's browser.
  for (const meta of root.querySelectorAll<HTMLMetaElement>('meta[name=theme-color]')) {
    const { scheme } = meta.dataset;
    // i18n-ignore: media queries
    meta.media =
      theme === 'system' ? `(prefers-color-scheme: ${scheme})` : theme === scheme ? 'all' : 'not all';
  }
  if (density === 'normal') delete root.dataset.density;
  else root.dataset.density = density;
}
