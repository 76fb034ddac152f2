// A change of access is stored before its key rotation begins, so that a quit or a lost connection only delays it.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import { usesStandIns } from '../../../shared/invite/stand-in.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { Settings } from '../../storage/settings.ts';
import { withRekeyMark } from '../../sync/relay/series-entry.ts';

export type StoredChange = SettingValue<'secret:access-changes'>[number];

/** Without `meeting`, of the series. */
export function nextSecret({ seed, derivesKeys }: StoredChange, meeting?: MeetingId): Uint8Array {
  const series = derivesKeys ? withRekeyMark(deriveKey(seed, 'series')) : deriveKey(seed, 'series');
  return meeting ? deriveKey(derivesKeys ? series : seed, `meeting/${meeting}`) : series;
}

/** The change as it is stored. A meeting whose sharing stops must not follow its series to new keys. */
export function planChange(change: StoredChange): StoredChange {
  const { invite, stopsSharing } = change;
  return invite.series && usesStandIns(invite) && !stopsSharing ? { ...change, derivesKeys: true } : change;
}

export function coversInvite(change: StoredChange, { meeting, series }: Invite): boolean {
  const before = change.invite.series;
  if (meeting === change.invite.meeting) return true;
  return Boolean(
    series && before && [before.secret, nextSecret(change)].some((key) => equalBytes(key, series.secret)),
  );
}

/** Stores all or none. False if an earlier change of one of their links is unfinished. */
export async function storeChange(settings: Settings, ...changes: readonly StoredChange[]): Promise<boolean> {
  const all = await settings.update('secret:access-changes', (earlier) =>
    earlier.some((other) => changes.some(({ invite }) => coversInvite(other, invite)))
      ? earlier
      : [...earlier, ...changes],
  );
  return changes.every((change) => all.includes(change));
}

export async function forgetChange(settings: Settings, { seed }: StoredChange): Promise<void> {
  await settings.update('secret:access-changes', (kept) =>
    kept.filter((other) => !equalBytes(other.seed, seed)),
  );
}
