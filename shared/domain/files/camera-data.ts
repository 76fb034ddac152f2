// A photo as a meeting keeps it: without camera data, such as the place where it was taken, but still the right way up.

import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { gzipSync } from 'fflate';
import { withoutHeifMetadata } from './heif-metadata.ts';
import { type StripOptions, stripMetadata } from './strip-metadata.ts';

/** `null` for what is no JPEG, PNG, WebP, GIF, HEIC or AVIF. The pixels are not compressed again. */
export function withoutCameraData(file: Uint8Array, options?: StripOptions): Uint8Array | null {
  const stripped = stripMetadata(file, options);
  if (!stripped) return withoutHeifMetadata(file);
  const { bytes, orientation } = stripped;
  if (orientation === 1) return bytes;
  // A big-endian TIFF header and one directory, whose only tag is the orientation.
  const directory = [0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0, 0, 0, 0, 0];
  const exif = Uint8Array.of(0x4d, 0x4d, 0, 42, 0, 0, 0, 8, ...directory);
  return (bytes[0] === 0xff ? inJpeg : bytes[0] === 0x89 ? inPng : inWebp)(bytes, exif);
}

const insert = (bytes: Uint8Array, at: number, ...parts: Uint8Array[]): Uint8Array =>
  concatBytes(bytes.subarray(0, at), ...parts, bytes.subarray(at));

/** A JFIF segment must stay the first. */
function inJpeg(bytes: Uint8Array, exif: Uint8Array): Uint8Array {
  const at = bytes[3] === 0xe0 ? 4 + ((bytes[4] ?? 0) << 8) + (bytes[5] ?? 0) : 2;
  return insert(bytes, at, Uint8Array.of(0xff, 0xe1, 0, exif.length + 8), utf8ToBytes('Exif\0\0'), exif);
}

const PNG_HEADER_END = 33;

function inPng(bytes: Uint8Array, exif: Uint8Array): Uint8Array {
  const chunk = concatBytes(utf8ToBytes('eXIf'), exif);
  // gzip's trailer has the same CRC-32, in the other byte order.
  const checksum = gzipSync(chunk).slice(-8, -4).reverse();
  return insert(bytes, PNG_HEADER_END, Uint8Array.of(0, 0, 0, exif.length), chunk, checksum);
}

const [WEBP_FLAGS, HAS_EXIF] = [20, 0b1000];

/** Only the extended format, whose first chunk is VP8X, can have an orientation. */
function inWebp(bytes: Uint8Array, exif: Uint8Array): Uint8Array {
  if (String.fromCharCode(...bytes.subarray(12, 16)) !== 'VP8X') return bytes;
  const whole = concatBytes(bytes, utf8ToBytes('EXIF'), Uint8Array.of(exif.length, 0, 0, 0), exif);
  new DataView(whole.buffer).setUint32(4, whole.length - 8, true);
  whole[WEBP_FLAGS] = (whole[WEBP_FLAGS] ?? 0) | HAS_EXIF;
  return whole;
}
