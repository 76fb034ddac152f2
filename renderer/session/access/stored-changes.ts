// A change of access is stored before its key rotation begins, so that a quit or a lost connection only delays it.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { Settings } from '../../storage/settings.ts';

export type StoredChange = SettingValue<'secret:access-changes'>[number];

/** Without `meeting`, of the series. */
export function nextSecret({ seed }: StoredChange, meeting?: MeetingId): Uint8Array {
  return deriveKey(seed, meeting ? `meeting/${meeting}` : 'series');
}

export function coversInvite(change: StoredChange, { meeting, series }: Invite): boolean {
  const before = change.invite.series;
  if (meeting === change.invite.meeting) return true;
  return Boolean(
    series && before && [before.secret, nextSecret(change)].some((key) => equalBytes(key, series.secret)),
  );
}

/** False if an earlier change of the same link is unfinished. */
export async function storeChange(settings: Settings, change: StoredChange): Promise<boolean> {
  const all = await settings.update('secret:access-changes', (earlier) =>
    earlier.some((other) => coversInvite(other, change.invite)) ? earlier : [...earlier, change],
  );
  return all.includes(change);
}

export async function forgetChange(settings: Settings, { seed }: StoredChange): Promise<void> {
  await settings.update('secret:access-changes', (kept) =>
    kept.filter((other) => !equalBytes(other.seed, seed)),
  );
}
