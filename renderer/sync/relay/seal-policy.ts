// The policy that seals a room. It ends all writing there and hands the next room's keys to the devices that remain.

import { equalBytes } from '@noble/ciphers/utils.js';
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import { decodeAccess, encodeAccess } from '../../../shared/invite/access-code.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import type { Policy, RoomId } from '../../../shared/relay/protocol.ts';
import { type Signer, signPolicy, verifyPolicy } from '../../../shared/relay/signing.ts';
import { decrypt, encrypt, orNull } from './cipher.ts';
import { type DeviceKey, relayKeysOf } from './keys.ts';
import { ROTATION } from './payloads.ts';
import type { Member } from './records.ts';

export function writeSeal(
  owner: Signer,
  { salt }: Policy,
  next: RoomAccess,
  members: readonly Member[],
): Policy {
  const { secretKey, publicKey: ephemeralKey } = x25519.keygen();
  const access = { edit: next, view: relayKeysOf(next).viewAccess };
  const envelopes = members.map(({ key, role }) => {
    const recipient = hexToBytes(key);
    // An unusable key must not keep the owner from removing people.
    const shared = orNull(() => x25519.getSharedSecret(secretKey, ed25519.utils.toMontgomery(recipient)));
    if (!shared) return new Uint8Array();
    return encrypt(envelopeKey(shared, ephemeralKey, recipient), 'envelope', encodeAccess(access[role]));
  });
  const readers = members.map(({ key }) => hexToBytes(key));
  return signPolicy(owner, {
    salt,
    version: 1,
    readers,
    data: encode(ROTATION, { ephemeralKey, envelopes }),
  });
}

/** The keys of the next room; `null` when this device got none. */
export function openSeal({ data, readers }: Policy, { seed, publicKey }: DeviceKey): RoomAccess | null {
  const rotation = decode(ROTATION, data);
  const envelope = rotation?.envelopes[readers.findIndex((key) => equalBytes(key, publicKey))];
  if (!rotation || !envelope) return null;
  const { ephemeralKey } = rotation;
  const shared = orNull(() => x25519.getSharedSecret(ed25519.utils.toMontgomerySecret(seed), ephemeralKey));
  const plain = shared && decrypt(envelopeKey(shared, ephemeralKey, publicKey), 'envelope', envelope);
  return plain && decodeAccess(plain);
}

/** `null` unless the bytes are a seal or deletion of this room, signed by its owner. */
export function readSeal(room: RoomId, bytes: Uint8Array): Policy | null {
  const policy = decode(POLICY, bytes);
  return policy && policy.version > 0 && verifyPolicy(room, policy) ? policy : null;
}

export function writeDeletion(owner: Signer, { salt }: Policy): Policy {
  return signPolicy(owner, { salt, version: 2, deleted: true });
}

function envelopeKey(shared: Uint8Array, ephemeralKey: Uint8Array, recipient: Uint8Array): Uint8Array {
  return deriveKey(concatBytes(shared, ephemeralKey, recipient), 'envelope');
}
