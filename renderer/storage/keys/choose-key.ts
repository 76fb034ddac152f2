import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { createSigner } from '../../../shared/relay/signing.ts';

interface KeyedRoom {
  readonly invite?: { readonly owner?: Uint8Array };
  readonly self?: string | undefined;
}

export const isSeed = (value: unknown): value is string =>
  typeof value === 'string' && /^[0-9a-f]{64}$/.test(value);

/** Of this device's signing keys, the one that owns a room, or else the one that its members know. */
export function chooseSigningKey(keys: readonly unknown[], room: KeyedRoom): string | undefined {
  const byId = new Map(keys.filter(isSeed).map((seed) => [publicKeyOf(seed), seed]));
  const owner = room.invite?.owner;
  return byId.get(owner instanceof Uint8Array ? bytesToHex(owner) : '') ?? byId.get(room.self ?? '');
}

/** Deriving one takes a curve multiplication. */
const publicKeys = new Map<string, string>();

export function publicKeyOf(seed: string): string {
  const key = publicKeys.get(seed) ?? bytesToHex(createSigner(hexToBytes(seed)).publicKey);
  publicKeys.set(seed, key);
  return key;
}
