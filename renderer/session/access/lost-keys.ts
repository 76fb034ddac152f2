// Keys that a lost device has: this person's own, and those of other members, with the keys that take their places.

import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { Settings } from '../../storage/settings.ts';

export type Successors = SettingValue<'secret:successors'>;

export async function addLostKeys(settings: Settings, keys: readonly string[]): Promise<void> {
  const known = await settings.get('secret:lost-keys');
  if (keys.some((key) => !known.includes(key)))
    await settings.update('secret:lost-keys', (kept) => [...new Set([...kept, ...keys])]);
}

export async function addSuccessor(settings: Settings, key: string, next: string): Promise<void> {
  await settings.update('secret:successors', (all) => ({
    ...all,
    [key]: key in all && all[key] !== next ? null : next,
  }));
}
