// How a room's attachments are named and encrypted on a relay.

import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { bytesToHex, concatBytes, hexToBytes } from '@noble/hashes/utils.js';
import { base64urlnopad } from '@scure/base';
import { orNull } from '../../../shared/base/result.ts';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import type { RelayKeys } from './keys.ts';

export interface BlobNames {
  /** Encrypts each blob, with its name as the context. */
  readonly key: Uint8Array;
  manifestOf(sha256: string): string;
  /** A prefix: the index of the piece follows. */
  piecesOf(sha256: string): string;
  /** From the name of a manifest; none if that is malformed. */
  hashOf(name: string): string[];
}

export const MANIFEST = 'm.';
const NONCE_BYTES = 12;

export function blobNamesOf({ contentKey }: RelayKeys): BlobNames {
  const nameKey = deriveKey(contentKey, 'blob-name');

  /** Deterministic encryption of the hash: members agree on the name, and the relay cannot recognise a known file. */
  function nameOf(sha256: string): string {
    const nonce = deriveKey(nameKey, sha256, NONCE_BYTES);
    return base64urlnopad.encode(
      concatBytes(nonce, chacha20poly1305(nameKey, nonce).encrypt(hexToBytes(sha256))),
    );
  }

  return {
    key: deriveKey(contentKey, 'blob'),
    manifestOf: (sha256) => MANIFEST + nameOf(sha256),
    piecesOf: (sha256) => `p.${nameOf(sha256)}.`,
    hashOf: (name) => {
      const hash = orNull(() => {
        const bytes = base64urlnopad.decode(name.slice(MANIFEST.length));
        return chacha20poly1305(nameKey, bytes.subarray(0, NONCE_BYTES)).decrypt(bytes.subarray(NONCE_BYTES));
      });
      return hash?.length === 32 ? [bytesToHex(hash)] : [];
    },
  };
}
