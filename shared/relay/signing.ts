// Ed25519 signatures on policies and records. Pure JavaScript by default, because pages served over plain HTTP have no
// WebCrypto; the relay passes Node's faster primitives.

import { equalBytes } from '@noble/ciphers/utils.js';
import { ed25519 } from '@noble/curves/ed25519.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { base64urlnopad } from '@scure/base';
import { encode } from './codec.ts';
import { POLICY, STATEMENT, type Statement } from './messages.ts';
import type { Cursor, Policy, RecordKind, Role, RoomId, SignedRecord } from './protocol.ts';

export interface Signer {
  readonly publicKey: Uint8Array;
  sign(message: Uint8Array): Uint8Array;
}

export interface Primitives {
  sha256(data: Uint8Array): Uint8Array;
  verify(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean;
}

const PORTABLE: Primitives = {
  sha256,
  verify: (signature, message, publicKey) => ed25519.verify(signature, message, publicKey, { zip215: false }),
};

const CONTEXT = utf8ToBytes('quorum/relay/v1');

/** `seed` is 32 secret bytes. */
export function createSigner(seed: Uint8Array): Signer {
  return { publicKey: ed25519.getPublicKey(seed), sign: (message) => ed25519.sign(message, seed) };
}

/** The 32 bytes that a signature on `statement` covers. */
export function digestOf(statement: Statement, primitives: Primitives = PORTABLE): Uint8Array {
  return primitives.sha256(concatBytes(CONTEXT, encode(STATEMENT, statement)));
}

/** Self-certifying: nobody but the owner can sign a policy for this id, on any relay. */
export function roomIdOf({ owner, salt }: Pick<Policy, 'owner' | 'salt'>): RoomId {
  return base64urlnopad.encode(sha256(concatBytes(CONTEXT, owner, salt)).subarray(0, 16));
}

export type PolicyDraft = Pick<Policy, 'salt' | 'version'> &
  Partial<Pick<Policy, 'writers' | 'readers' | 'data' | 'deleted'>>;

export function signPolicy(owner: Signer, draft: PolicyDraft): Policy {
  const fields = {
    writers: [],
    readers: [],
    data: new Uint8Array(),
    deleted: false,
    ...draft,
    owner: owner.publicKey,
  };
  return { ...fields, signature: owner.sign(digestOf({ ...fields, type: 'policy' })) };
}

/**
 * Version 0, which needs no signature, so that a member can create a room for an owner who is offline. Its salt is a
 * digest of its content: the room's id commits to the key lists.
 */
export function initialPolicy({
  owner,
  writers,
  readers,
}: Pick<Policy, 'owner' | 'writers' | 'readers'>): Policy {
  const fields = { owner, writers, readers, version: 0, data: new Uint8Array(), deleted: false };
  const salt = digestOf({ ...fields, type: 'policy', salt: new Uint8Array(16) }).slice(0, 16);
  return { ...fields, salt, signature: new Uint8Array(64) };
}

export function verifyPolicy(room: RoomId, policy: Policy, primitives: Primitives = PORTABLE): boolean {
  if (roomIdOf(policy) !== room) return false;
  if (policy.version === 0) return equalBytes(encode(POLICY, policy), encode(POLICY, initialPolicy(policy)));
  return primitives.verify(
    policy.signature,
    digestOf({ ...policy, type: 'policy' }, primitives),
    policy.owner,
  );
}

export function roleOf(policy: Policy, key: Uint8Array): Role | null {
  const matches = (other: Uint8Array): boolean => equalBytes(other, key);
  if (matches(policy.owner) || policy.writers.some(matches)) return 'writer';
  return policy.readers.some(matches) ? 'reader' : null;
}

export function mayAppend(policy: Policy, { author, kind }: Pick<SignedRecord, 'author' | 'kind'>): boolean {
  const role = roleOf(policy, author);
  return role === 'writer' || (role === 'reader' && kind === 'member');
}

export type RecordDraft =
  | { readonly kind: Exclude<RecordKind, 'snapshot'>; readonly body: Uint8Array }
  | { readonly kind: 'snapshot'; readonly body: Uint8Array; readonly covers: Cursor };

/** Throws a RangeError for a body over MAX_RECORD_BYTES. */
export function signRecord(author: Signer, room: RoomId, draft: RecordDraft): SignedRecord {
  const fields = { covers: null, ...draft, author: author.publicKey };
  return { ...fields, signature: author.sign(digestOf({ ...fields, type: 'record', room })) };
}

/** Checks the signature only. Whether the author may write is for `mayAppend` to say. */
export function verifyRecord(room: RoomId, record: SignedRecord, primitives: Primitives = PORTABLE): boolean {
  return primitives.verify(
    record.signature,
    digestOf({ ...record, type: 'record', room }, primitives),
    record.author,
  );
}
