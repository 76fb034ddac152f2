// Mutual authentication. Each side sends a hello with a nonce, and then an HMAC over both hellos and both DTLS fingerprints.
// Whoever carries the signals lacks the key, and cannot pass a proof on to another connection.

import { equalBytes } from '@noble/ciphers/utils.js';
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Hello } from '../transport.ts';
import { isText, parseObject } from './json.ts';
import { MAX_NAME } from './messages.ts';

export interface Handshake {
  readonly hello: Uint8Array;
  /** Returns our proof, or `null` to refuse the peer. */
  receiveHello(bytes: Uint8Array): Uint8Array | null;
  /** Returns the authenticated peer, or `null` to refuse it. */
  receiveProof(bytes: Uint8Array): Hello | null;
}

export interface Fingerprints {
  readonly local: string;
  readonly remote: string;
}

const LABEL = utf8ToBytes('quorum/link-proof/v1');
const NONCE_BYTES = 32;
const MAX_ID = 100;

export function createHandshake(self: Hello, key: Uint8Array, { local, remote }: Fingerprints): Handshake {
  const json = JSON.stringify({ ...self, name: self.name.slice(0, MAX_NAME) });
  const hello = concatBytes(randomBytes(NONCE_BYTES), utf8ToBytes(json));
  let expected: { readonly peer: Hello; readonly proof: Uint8Array } | null = null;

  return {
    hello,
    receiveHello: (bytes) => {
      const peer = readHello(bytes.subarray(NONCE_BYTES));
      // With our own certificate, our own proof could be reflected back to us.
      if (expected || peer?.protocol !== self.protocol || local === remote) return null;
      const ours = [utf8ToBytes(local), hello];
      const theirs = [utf8ToBytes(remote), bytes];
      expected = { peer, proof: sign(key, [...theirs, ...ours]) };
      return sign(key, [...ours, ...theirs]);
    },
    receiveProof: (bytes) => (expected && equalBytes(bytes, expected.proof) ? expected.peer : null),
  };
}

/** Each part is preceded by its length, so that no two lists give the same input. */
function sign(key: Uint8Array, parts: readonly Uint8Array[]): Uint8Array {
  const mac = hmac.create(sha256, key);
  for (const part of [LABEL, ...parts]) {
    const length = new Uint8Array(4);
    new DataView(length.buffer).setUint32(0, part.length);
    mac.update(length).update(part);
  }
  return mac.digest();
}

function readHello(bytes: Uint8Array): Hello | null {
  const { protocol, schema, user, device, session, client, name } =
    parseObject(new TextDecoder().decode(bytes)) ?? {};
  if (!isUint32(protocol) || !isUint32(schema) || !isUint32(client)) return null;
  if (!isText(user, MAX_ID) || !isText(device, MAX_ID) || !isText(session, MAX_ID)) return null;
  if (name !== '' && !isText(name, MAX_NAME)) return null;
  return { protocol, schema, user, device, session, client, name };
}

function isUint32(value: unknown): value is number {
  return typeof value === 'number' && value === value >>> 0;
}
