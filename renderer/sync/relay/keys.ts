// The keys of a room on a relay, derived from an invite, and the key pair of this device. See docs/sync-protocol.md.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { encodeAccess } from '../../../shared/invite/access-code.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { deriveKey, readSecretOf } from '../../../shared/invite/room-keys.ts';
import type { Policy, RoomId } from '../../../shared/relay/protocol.ts';
import { createSigner, initialPolicy, roomIdOf, type Signer } from '../../../shared/relay/signing.ts';

export interface RelayKeys {
  readonly room: RoomId;
  readonly policy: Policy;
  readonly contentKey: Uint8Array;
  readonly canWrite: boolean;
  /** The write key of an editor, or the read key of a viewer. */
  readonly signer: Pick<DeviceKey, keyof Signer | 'seed'>;
  /** What a view-only invite holds. */
  readonly viewAccess: Required<RoomAccess>;
}

export interface DeviceKey extends Signer {
  readonly seed: Uint8Array;
  /** The public key in hexadecimal, as member lists have it. */
  readonly id: string;
  /** Earlier keys of the same person that a lost device has. They only open rotations, and give up what they own. */
  readonly lost?: readonly DeviceKey[];
}

export function createDeviceKey(seed: Uint8Array): DeviceKey {
  const signer = createSigner(seed);
  return { ...signer, seed, id: bytesToHex(signer.publicKey) };
}

/** Deriving takes two or three curve multiplications. */
const cache = new Map<string, RelayKeys>();

export function relayKeysOf(access: RoomAccess): RelayKeys {
  const name = bytesToHex(encodeAccess(access));
  const keys = cache.get(name) ?? derive(access);
  cache.set(name, keys);
  return keys;
}

function derive(access: RoomAccess): RelayKeys {
  const secret = readSecretOf(access);
  const reader = createDeviceKey(deriveKey(secret, 'reader'));
  const signer = access.writeKey ? reader : createDeviceKey(deriveKey(access.secret, 'writer'));
  const writeKey = access.writeKey ?? signer.publicKey;
  const owner = access.owner ?? sharedOwner(access).publicKey;
  const policy = initialPolicy({ owner, writers: [writeKey], readers: [reader.publicKey] });
  return {
    room: roomIdOf(policy),
    policy,
    contentKey: deriveKey(secret, 'content'),
    canWrite: !access.writeKey,
    signer,
    viewAccess: { secret, owner, writeKey },
  };
}

/** The keys of a meeting's roster: a second room with the same writers and readers. Listing the readers twice changes its id. */
export function rosterKeysOf(access: RoomAccess): RelayKeys {
  const keys = relayKeysOf(access);
  const policy = initialPolicy({ ...keys.policy, readers: [...keys.policy.readers, ...keys.policy.readers] });
  return { ...keys, policy, room: roomIdOf(policy), contentKey: deriveKey(keys.contentKey, 'roster') };
}

export function keysOf(device: DeviceKey): readonly DeviceKey[] {
  return [device, ...(device.lost ?? [])];
}

/** `null` when this device does not own the room. */
export function ownerSigner(access: RoomAccess, device: DeviceKey): Signer | null {
  if (!access.owner) return sharedOwner(access);
  const { owner } = access;
  return keysOf(device).find(({ publicKey }) => equalBytes(owner, publicKey)) ?? null;
}

/** Version 1 invites name no owner, so all editors share one. */
function sharedOwner({ secret }: RoomAccess): Signer {
  return createSigner(deriveKey(secret, 'owner'));
}
