// The chain of a series' owners. Whoever was not a member when the owner's key changed recognises the series by it.

import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type { Signer } from '../../../shared/relay/signing.ts';
import type { Payload } from './payloads.ts';

export type Handover = Extract<Payload, { type: 'handover' }>;

/** Not that of a succession, which would tell every owner to replace the key. */
const statement = (next: Uint8Array): Uint8Array => concatBytes(utf8ToBytes('quorum/handover/v1'), next);

export function signHandover(owner: Signer, next: Uint8Array): Handover {
  return { type: 'handover', key: owner.publicKey, next, signature: owner.sign(statement(next)) };
}

/** The valid hand-overs that lead to `owner`, by the former owner's key in hexadecimal. */
export function formerOwners(owner: Uint8Array, all: readonly Handover[]): ReadonlyMap<string, Handover> {
  const byNext = Map.groupBy(all, ({ next }) => bytesToHex(next));
  const chain = new Map<string, Handover>();
  const reached = new Set([bytesToHex(owner)]);
  for (const later of reached)
    for (const handover of byNext.get(later) ?? []) {
      const { key, next, signature } = handover;
      const id = bytesToHex(key);
      if (reached.has(id) || !ed25519.verify(signature, statement(next), key, { zip215: false })) continue;
      reached.add(id);
      chain.set(id, handover);
    }
  return chain;
}
