// Authenticated encryption of everything a relay sees: XChaCha20-Poly1305, with the random nonce in front.

import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { orNull } from '../../../shared/base/result.ts';

const NONCE_BYTES = 24;
/** The nonce and the tag. */
export const CIPHER_OVERHEAD = NONCE_BYTES + 16;

/** `context` is authenticated too, so that a ciphertext made for one purpose is useless for another. `mark` starts the nonce. */
export function encrypt(key: Uint8Array, context: string, plain: Uint8Array, mark?: Uint8Array): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES);
  if (mark) nonce.set(mark);
  return concatBytes(nonce, xchacha20poly1305(key, nonce, utf8ToBytes(context)).encrypt(plain));
}

/** `null` unless it was made with this key and context. */
export function decrypt(key: Uint8Array, context: string, encrypted: Uint8Array): Uint8Array | null {
  return orNull(() =>
    xchacha20poly1305(key, encrypted.subarray(0, NONCE_BYTES), utf8ToBytes(context)).decrypt(
      encrypted.subarray(NONCE_BYTES),
    ),
  );
}
