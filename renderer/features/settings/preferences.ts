// What the person chose for this computer: device scope, kept and not synced. Kept values are read tolerantly, one by
// one: what an older or newer Quorum wrote and this one does not know falls back to the default.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import {
  currentRegion,
  REGION_OPTIONS,
  type RegionChoices,
  setRegion,
} from '../../../shared/domain/calendar/region.ts';
import type { ZoneChoice } from '../../../shared/domain/calendar/time-format.ts';
import { isTimeZone } from '../../../shared/domain/calendar/zones.ts';
import { isLanguage, type Language } from '../../../shared/domain/language.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { isRelayAddress } from '../../../shared/invite/relay-address.ts';
import { systemLocale } from '../../platform/system-locale.ts';

export type Theme = 'system' | 'light' | 'dark';
export type Density = 'compact' | 'normal' | 'roomy';

export interface Preferences extends RegionChoices {
  /** '' until the person gave one. */
  readonly name: string;
  /** `null` follows the system. */
  readonly language: Language | null;
  readonly theme: Theme;
  readonly density: Density;
  /** `null` follows the computer. */
  readonly zone: TimeZone | null;
  readonly zoneChoice: ZoneChoice;
  /** The relay named in new invites; '' when none was set. */
  readonly relay: string;
  /** A tone when time runs out. */
  readonly sound: boolean;
  /** Notices of the operating system. */
  readonly notices: boolean;
  /** Offers while writing to make a line a decision or an action item. */
  readonly suggestions: boolean;
}

export type PreferencesStore = StoreApi<Preferences>;

/** Where the values are kept: the library's table of settings. */
export interface KeptValues {
  readonly get: (key: string) => Promise<unknown>;
  readonly put: (key: string, value: unknown) => Promise<void>;
  readonly watch: (key: string, onChange: (value: unknown) => void) => Dispose;
}

const KEY = 'preferences';

/** Pure: preferences out of whatever was kept. */
export function readPreferences(kept: unknown): Preferences {
  const from: Partial<Record<string, unknown>> = typeof kept === 'object' && kept !== null ? { ...kept } : {};
  const { name, theme, density, zone, relay, sound, notices, suggestions } = from;
  return {
    name: typeof name === 'string' ? name.slice(0, 200) : '',
    language: isLanguage(from.language) ? from.language : null,
    theme: theme === 'light' || theme === 'dark' ? theme : 'system',
    density: density === 'compact' || density === 'roomy' ? density : 'normal',
    zone: typeof zone === 'string' && isTimeZone(zone) ? zone : null,
    zoneChoice: from.zoneChoice === 'meeting' ? 'meeting' : 'own',
    relay: typeof relay === 'string' && isRelayAddress(relay) ? relay : '',
    sound: sound === true,
    notices: notices === true,
    suggestions: suggestions !== false,
    clock: REGION_OPTIONS.clock.find((option) => option === from.clock) ?? null,
    dateOrder: REGION_OPTIONS.dateOrder.find((option) => option === from.dateOrder) ?? null,
    firstWeekday: REGION_OPTIONS.firstWeekday.find((option) => option === from.firstWeekday) ?? null,
    paper: REGION_OPTIONS.paper.find((option) => option === from.paper) ?? null,
  };
}

/**
 * Loads what was kept, keeps every change, and follows what other windows choose. A window lives as long as its
 * preferences: nothing to dispose. `onFailure` hears of what could not be read or kept.
 */
export async function loadPreferences(
  values: KeptValues,
  onFailure: (error: unknown) => void,
): Promise<PreferencesStore> {
  const store = createStore<Preferences>(() => readPreferences(undefined));
  try {
    store.setState(readPreferences(await values.get(KEY)));
  } catch (error) {
    onFailure(error);
  }
  let following = false;
  // What is heard while writes are under way is older than what was typed since.
  let writing = 0;
  values.watch(KEY, (kept) => {
    const next = readPreferences(kept);
    if (writing > 0 || kept === undefined || same(next, store.getState())) return;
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

function same(a: Preferences, b: Preferences): boolean {
  return (Object.keys(a) as (keyof Preferences)[]).every((key) => a[key] === b[key]);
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
