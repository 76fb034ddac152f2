// The keys of a room as bytes: one byte for their number, then the secret, the owner's key and the write key.

import { concatBytes } from '@noble/hashes/utils.js';
import { type RoomAccess, SECRET_LENGTH } from './invite.ts';

export const MAX_ACCESS_BYTES = 1 + 3 * SECRET_LENGTH;

/** No access is the single byte 0. */
export function encodeAccess(access: RoomAccess | undefined): Uint8Array {
  if (access?.writeKey && !access.owner) throw new RangeError('View-only access needs an owner');
  const keys = [access?.secret, access?.owner, access?.writeKey].filter((key) => key !== undefined);
  if (keys.some(({ length }) => length !== SECRET_LENGTH)) throw new RangeError('A key has 32 bytes');
  return concatBytes(Uint8Array.of(keys.length), ...keys);
}

export function accessLength(firstByte: number): number {
  return 1 + firstByte * SECRET_LENGTH;
}

/** `null` for no access and for malformed input. */
export function decodeAccess(bytes: Uint8Array): RoomAccess | null {
  const [count = 0] = bytes;
  if (count < 1 || count > 3 || bytes.length !== accessLength(count)) return null;
  const key = (index: number): Uint8Array => bytes.slice(accessLength(index), accessLength(index + 1));
  return { secret: key(0), ...(count > 1 && { owner: key(1) }), ...(count > 2 && { writeKey: key(2) }) };
}
