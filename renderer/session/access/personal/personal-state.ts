// What a device knows of its person's room: the encrypted log that their devices share, and that the recovery code opens.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { MAX_RELAYS } from '../../../../shared/invite/invite-code.ts';
import { isRelayAddress } from '../../../../shared/invite/relay-address.ts';
import { SECRETS } from '../../../storage/keys/vault.ts';
import type { Settings } from '../../../storage/settings.ts';
import { fieldsOf, readKey, readMember, textsOf } from '../../library/rooms/read-room.ts';
import type { Member, Room } from '../../sync-types.ts';

export interface Personal {
  readonly secret: Uint8Array;
  readonly relays: readonly string[];
  /** Of a key that only this device has, so that another one can be left out of the next personal secret. */
  readonly deviceSeed: Uint8Array;
  /** This device, as the list of devices has it. */
  readonly self: Member;
  readonly devices: readonly Member[];
  /** The rotations that closed the earlier personal rooms, in base64url. */
  readonly rotations: readonly string[];
  /** A relay has had everything under this secret, so the code is worth saving. */
  readonly isStored: boolean;
  /** The recovery code was replaced, and the user has not seen the new one. */
  readonly hasNewCode: boolean;
  /** Another device has reported this one lost. */
  readonly isShutOut: boolean;
}

export const PERSONAL = `${SECRETS}personal`;

export function personalIn(kept: unknown): Personal | null {
  const fields = fieldsOf(kept);
  const listOf = (name: string): readonly unknown[] => (Array.isArray(fields[name]) ? fields[name] : []);
  const [secret, deviceSeed, [self]] = [
    readKey(fields.secret),
    readKey(fields.deviceSeed),
    readMember(fields.self),
  ];
  if (!secret || !deviceSeed || !self) return null;
  return {
    secret,
    deviceSeed,
    self,
    relays: textsOf(listOf('relays')).filter(isRelayAddress),
    devices: listOf('devices').flatMap(readMember),
    rotations: textsOf(listOf('rotations')),
    isStored: fields.isStored === true,
    hasNewCode: fields.hasNewCode === true,
    isShutOut: fields.isShutOut === true,
  };
}

export async function readPersonal(settings: Settings): Promise<Personal | null> {
  return personalIn(await settings.get(PERSONAL));
}

/** Does nothing if the device has meanwhile left the room of `secret`. */
export async function updatePersonal(
  settings: Settings,
  { secret }: Pick<Personal, 'secret'>,
  change: (personal: Personal) => Partial<Personal>,
): Promise<void> {
  await settings.update(PERSONAL, (kept) => {
    const personal = personalIn(kept);
    return personal && equalBytes(personal.secret, secret) ? { ...personal, ...change(personal) } : kept;
  });
}

export function isOwned(room: Room | null): room is Room {
  return Boolean(room?.invite.owner && !room.ended && bytesToHex(room.invite.owner) === room.self);
}

/** Where it began, and the servers of the meetings that the person owns, so that it follows a move. At first, any meeting's. */
export function personalRelays(
  personal: Pick<Personal, 'relays'> | null,
  rooms: readonly (Room | null)[],
): readonly string[] {
  const owned = rooms.filter(isOwned).flatMap(({ invite }) => invite.relays);
  const all = [...(personal?.relays ?? []), ...owned.sort()];
  const joined = rooms.find((room) => room && !room.ended)?.invite.relays ?? [];
  return [...new Set(all.length > 0 ? all : joined)].slice(0, MAX_RELAYS);
}
