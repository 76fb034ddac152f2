// The keys of a room, encrypted so that only one device can read them.

import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import { orNull } from '../../../shared/base/result.ts';
import { decodeAccess, encodeAccess, MAX_ACCESS_BYTES } from '../../../shared/invite/access-code.ts';
import type { MemberRole, RoomAccess } from '../../../shared/invite/invite.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import { CIPHER_OVERHEAD, decrypt, encrypt } from './cipher.ts';
import { type DeviceKey, relayKeysOf } from './keys.ts';

/** One for each recipient, with the keys of their role. */
export function writeEnvelopes(
  edit: RoomAccess,
  recipients: readonly { readonly key: string; readonly role: MemberRole }[],
): { readonly ephemeralKey: Uint8Array; readonly envelopes: readonly Uint8Array[] } {
  const { secretKey, publicKey: ephemeralKey } = x25519.keygen();
  const access = { edit, view: relayKeysOf(edit).viewAccess };
  const envelopes = recipients.map(({ key, role }) => {
    const recipient = hexToBytes(key);
    // An unusable key must not keep the owner from removing people.
    const shared = orNull(() => x25519.getSharedSecret(secretKey, ed25519.utils.toMontgomery(recipient)));
    if (!shared) return new Uint8Array();
    return encrypt(envelopeKey(shared, ephemeralKey, recipient), 'envelope', encodeAccess(access[role]));
  });
  return { ephemeralKey, envelopes };
}

/** Every member can tell: a viewer's access has one key more. */
export function roleOfEnvelope({ length }: Uint8Array): MemberRole {
  return length === MAX_ACCESS_BYTES + CIPHER_OVERHEAD ? 'view' : 'edit';
}

/** `null` unless it is for this device. */
export function openEnvelope(
  { ephemeralKey, envelope }: { readonly ephemeralKey: Uint8Array; readonly envelope: Uint8Array },
  { seed, publicKey }: DeviceKey,
): RoomAccess | null {
  const shared = orNull(() => x25519.getSharedSecret(ed25519.utils.toMontgomerySecret(seed), ephemeralKey));
  const plain = shared && decrypt(envelopeKey(shared, ephemeralKey, publicKey), 'envelope', envelope);
  return plain && decodeAccess(plain);
}

function envelopeKey(shared: Uint8Array, ephemeralKey: Uint8Array, recipient: Uint8Array): Uint8Array {
  return deriveKey(concatBytes(shared, ephemeralKey, recipient), 'envelope');
}
