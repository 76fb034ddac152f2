// Keys that a lost device has: this person's own, and those of other members, with the keys that take their places.

import { SECRETS } from '../../storage/keys/vault.ts';
import type { Settings } from '../../storage/settings.ts';
import { fieldsOf, textOf, textsOf } from '../library/rooms/read-room.ts';

export const LOST_KEYS = `${SECRETS}lost-keys`;
export const SUCCESSORS = `${SECRETS}successors`;
export const REPLACEMENTS = `${SECRETS}replacements`;

/** `null` where a key has named two: one of them is a thief's. */
export type Successors = Readonly<Record<string, string | null>>;

/** A link that this device has begun to reset because of lost keys. */
export interface Replacement {
  readonly id: string;
  readonly title: string;
  /** Who lost a device, until the owner has read that. */
  readonly names: readonly string[];
}

export function lostKeysIn(kept: unknown): readonly string[] {
  return Array.isArray(kept) ? textsOf(kept) : [];
}

export async function readLostKeys(settings: Settings): Promise<readonly string[]> {
  return lostKeysIn(await settings.get(LOST_KEYS));
}

export async function addLostKeys(settings: Settings, keys: readonly string[]): Promise<void> {
  const known = await readLostKeys(settings);
  if (keys.some((key) => !known.includes(key)))
    await settings.update(LOST_KEYS, (kept) => [...new Set([...lostKeysIn(kept), ...keys])]);
}

export function successorsIn(kept: unknown): Successors {
  return Object.fromEntries(
    Object.entries(fieldsOf(kept)).map(([key, next]) => [key, typeof next === 'string' ? next : null]),
  );
}

export async function addSuccessor(settings: Settings, key: string, next: string): Promise<void> {
  await settings.update(SUCCESSORS, (kept) => {
    const all = successorsIn(kept);
    return { ...all, [key]: key in all && all[key] !== next ? null : next };
  });
}

export function replacementsIn(kept: unknown): readonly Replacement[] {
  return (Array.isArray(kept) ? kept : []).map(fieldsOf).map(({ id, title, names }) => ({
    id: textOf(id),
    title: textOf(title),
    names: Array.isArray(names) ? textsOf(names) : [],
  }));
}
