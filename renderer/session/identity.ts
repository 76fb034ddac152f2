// Which person and which computer this is, for others in a room. Two ids, made once and kept on this computer.

import type { NewId } from '../../shared/domain/ids.ts';
import type { Settings } from '../storage/settings.ts';

export interface Identity {
  /** The person; on one computer the same for all meetings and windows. */
  readonly user: string;
  /** This copy of the app: one profile on one computer. */
  readonly device: string;
}

export const MAX_NAME = 120;

/** The same for all windows, also when two start for the first time at once. */
export async function loadIdentity(
  settings: Pick<Settings, 'get' | 'update'>,
  newId: NewId,
): Promise<Identity> {
  // The first screen waits for this, and a write waits for the disk and for every other window's writes.
  const stored = await settings.get('identity');
  if (stored.user && stored.device) return { user: stored.user, device: stored.device };
  return settings.update('identity', ({ user = newId(), device = newId() }) => ({ user, device }));
}

/** One line of readable letters: no controls, no marks that turn the text around them. */
export function cleanName(name: string): string {
  return name
    .replace(/[\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu, ' ')
    .trim()
    .slice(0, MAX_NAME);
}
