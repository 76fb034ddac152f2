// What a device knows of its person's room: the encrypted log that their devices share, and that the recovery code opens.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { MAX_RELAYS } from '../../../../shared/invite/invite-code.ts';
import { fixedRelays } from '../../../../shared/invite/stand-in.ts';
import type { SettingValue } from '../../../../shared/settings/settings.ts';
import type { Settings } from '../../../storage/settings.ts';
import type { Room } from '../../sync-types.ts';

export type Personal = NonNullable<SettingValue<'secret:personal'>>;

/** Does nothing if the device has meanwhile left the room of `secret`. */
export async function updatePersonal(
  settings: Settings,
  { secret }: Pick<Personal, 'secret'>,
  change: (personal: Personal) => Partial<Personal>,
): Promise<void> {
  await settings.update('secret:personal', (kept) =>
    kept && equalBytes(kept.secret, secret) ? { ...kept, ...change(kept) } : kept,
  );
}

export function isOwned(room: Room | null): room is Room {
  return Boolean(room?.invite.owner && !room.ended && bytesToHex(room.invite.owner) === room.self);
}

/** Where it began, and the servers of the meetings that the person owns, so that it follows a move. At first, any meeting's. */
export function personalRelays(
  personal: Pick<Personal, 'relays'> | null,
  rooms: readonly (Room | null)[],
): readonly string[] {
  const owned = rooms.filter(isOwned).flatMap(({ invite }) => fixedRelays(invite));
  const all = [...(personal?.relays ?? []), ...owned.sort()];
  const joined = fixedRelays(rooms.find((room) => room && !room.ended)?.invite ?? { relays: [] });
  return [...new Set(all.length > 0 ? all : joined)].slice(0, MAX_RELAYS);
}
