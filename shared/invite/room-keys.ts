// Everything that a room needs, from its one secret (HKDF-SHA256, RFC 5869). What the relay sees of it is noise.

import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { base64urlnopad } from '@scure/base';
import type { RoomAccess } from './invite.ts';

export interface RoomKeys {
  /** The room's name at the relay: 22 letters. */
  readonly topic: string;
  /** Encrypts what goes through the relay; 32 bytes, like all that follow. */
  readonly signalKey: Uint8Array;
  /** Proves on an open link that the other end knows the secret. */
  readonly proofKey: Uint8Array;
}

const SALT = utf8ToBytes('quorum/sync/v1');

export function deriveKey(secret: Uint8Array, info: string, length = 32): Uint8Array {
  return hkdf(sha256, secret, SALT, utf8ToBytes(info), length);
}

/** The same for the editors and the viewers of a room. The edit secret cannot be computed from it. */
export function readSecretOf({ secret, writeKey }: RoomAccess): Uint8Array {
  return writeKey ? secret : deriveKey(secret, 'read');
}

/** The keys of direct links. They derive from the edit secret, so a viewer cannot open a link. */
export function deriveRoomKeys(secret: Uint8Array): RoomKeys {
  const derive = (info: string, length: number) => deriveKey(secret, info, length);
  return {
    topic: base64urlnopad.encode(derive('topic', 16)),
    signalKey: derive('signal', 32),
    proofKey: derive('member-proof', 32),
  };
}
