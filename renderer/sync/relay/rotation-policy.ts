// The policy that closes a room. It ends all writing there and hands the next room's keys to the devices that remain.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import type { Policy, RoomId } from '../../../shared/relay/protocol.ts';
import { type Signer, signPolicy, verifyPolicy } from '../../../shared/relay/signing.ts';
import { openEnvelope, roleOfEnvelope, writeEnvelopes } from './envelopes.ts';
import type { DeviceKey } from './keys.ts';
import { ROTATION } from './payloads.ts';
import type { Member } from './records.ts';

/** No policy can replace one of this version, not even a deletion. */
const FINAL_VERSION = 2 ** 31 - 1;

export function writeRotation(
  owner: Signer,
  { salt }: Policy,
  next: RoomAccess,
  members: readonly Member[],
): Policy {
  const readers = members.map(({ key }) => hexToBytes(key));
  return signPolicy(owner, {
    salt,
    version: 1,
    readers,
    data: encode(ROTATION, writeEnvelopes(next, members)),
  });
}

/** The same policy, in a form that its signer cannot take back. A former owner still has the key of the closed room. */
export function makeFinal(owner: Signer, { salt, readers, data }: Policy): Policy {
  return signPolicy(owner, { salt, version: FINAL_VERSION, readers, data });
}

export function isFinal({ version }: Policy): boolean {
  return version === FINAL_VERSION;
}

/** Those of `members` who got the next room's keys, each in the role that they got. */
export function membersAfter<T extends Pick<Member, 'key'>>(
  { data, readers }: Policy,
  members: readonly T[],
): readonly (T & Pick<Member, 'role' | 'hasKeys'>)[] {
  const envelopes = decode(ROTATION, data)?.envelopes ?? [];
  const byKey = new Map(readers.map((key, at) => [bytesToHex(key), envelopes[at]]));
  return members.flatMap((member) => {
    const envelope = byKey.get(member.key);
    return envelope ? { ...member, role: roleOfEnvelope(envelope), hasKeys: false } : [];
  });
}

/** The keys of the next room; `null` when this device got none. */
export function openRotation({ data, readers }: Policy, device: DeviceKey): RoomAccess | null {
  const rotation = decode(ROTATION, data);
  const envelope = rotation?.envelopes[readers.findIndex((key) => equalBytes(key, device.publicKey))];
  return rotation && envelope ? openEnvelope({ ...rotation, envelope }, device) : null;
}

/** `null` unless the bytes are a rotation or deletion of this room, signed by its owner. */
export function readRotation(room: RoomId, bytes: Uint8Array): Policy | null {
  const policy = decode(POLICY, bytes);
  return policy && policy.version > 0 && verifyPolicy(room, policy) ? policy : null;
}

export function writeDeletion(owner: Signer, { salt }: Policy): Policy {
  return signPolicy(owner, { salt, version: 2, deleted: true });
}
