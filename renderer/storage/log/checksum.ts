import CRC32 from 'crc-32';

/**
 * The unsigned CRC-32 of bytes. Two of three flipped bits in a Yjs update are applied without an error,
 * so every stored update and snapshot carries its sum.
 */
export function crc32(bytes: Uint8Array): number {
  return CRC32.buf(bytes) >>> 0;
}
