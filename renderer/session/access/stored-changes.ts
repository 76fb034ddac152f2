// A change of access is stored before its key rotation begins, so that a quit or a lost connection only delays it.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Invite, MemberRole } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import { SECRETS } from '../../storage/keys/vault.ts';
import type { Settings } from '../../storage/settings.ts';
import { isId } from '../identity.ts';
import { fieldsOf, readKey, readMember, readRoom } from '../library/rooms/read-room.ts';
import type { AccessChange, Member } from '../sync-types.ts';

export interface StoredChange extends AccessChange {
  /** The meeting that it was made from, with the keys from before it. */
  readonly invite: Invite;
  readonly self: Member;
  /** The secret of every new room derives from it, so that a second attempt recognises what the first one did. */
  readonly seed: Uint8Array;
}

export const CHANGES = `${SECRETS}access-changes`;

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

export async function readChanges(settings: Settings): Promise<readonly StoredChange[]> {
  return changesIn(await settings.get(CHANGES));
}

/** False if an earlier change of the same link is unfinished. */
export async function storeChange(settings: Settings, change: StoredChange): Promise<boolean> {
  const all = await settings.update(CHANGES, (kept) => {
    const earlier = changesIn(kept);
    return earlier.some((other) => coversInvite(other, change.invite)) ? earlier : [...earlier, change];
  });
  return all.includes(change);
}

export async function forgetChange(settings: Settings, { seed }: StoredChange): Promise<void> {
  await settings.update(CHANGES, (kept) => changesIn(kept).filter((other) => !equalBytes(other.seed, seed)));
}

export function changesIn(kept: unknown): StoredChange[] {
  return (Array.isArray(kept) ? kept : []).flatMap((each): StoredChange | [] => {
    const fields = fieldsOf(each);
    const { meeting } = fieldsOf(fields.invite);
    const invite = isId(meeting) && readRoom(fields, meeting as MeetingId)?.invite;
    const [[self], [owner], seed] = [readMember(fields.self), readMember(fields.owner), readKey(fields.seed)];
    if (!invite || !self || !seed) return [];
    const roles = Object.entries(fieldsOf(fields.roles)).map(([key, role]): [string, MemberRole | null] => [
      key,
      role === 'edit' || role === 'view' ? role : null,
    ]);
    const stopsSharing = fields.stopsSharing === true;
    return { invite, self, seed, roles: Object.fromEntries(roles), ...(owner && { owner }), stopsSharing };
  });
}
