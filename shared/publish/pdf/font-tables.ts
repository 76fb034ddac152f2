// The container of a TrueType font: its tables by tag.

import { unzlibSync } from 'fflate';

export type FontTables = Map<string, Uint8Array>;

export const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

const tagAt = (bytes: Uint8Array, at: number): string => String.fromCharCode(...bytes.subarray(at, at + 4));

/** Reads a TrueType or WOFF 1 file. */
export function readTables(file: Uint8Array): FontTables {
  const view = viewOf(file);
  const isWoff = tagAt(file, 0) === 'wOFF';
  const tables: FontTables = new Map();
  for (let index = 0; index < view.getUint16(isWoff ? 12 : 4); index += 1) {
    const at = isWoff ? 44 + index * 20 : 12 + index * 16;
    // Emoji are drawn from their COLR table; this is a second, far larger copy of them.
    if (tagAt(file, at) === 'SVG ') continue;
    const offset = view.getUint32(at + (isWoff ? 4 : 8));
    const stored = file.subarray(offset, offset + view.getUint32(at + (isWoff ? 8 : 12)));
    tables.set(tagAt(file, at), stored.length < view.getUint32(at + 12) ? unzlibSync(stored) : stored);
  }
  return tables;
}

/** Writes a TrueType file. The tables must be in the order of their tags. */
export function writeTables(tables: FontTables): Uint8Array {
  const padded = ({ length }: Uint8Array): number => Math.ceil(length / 4) * 4;
  let offset = 12 + tables.size * 16;
  const bytes = new Uint8Array([...tables.values()].reduce((size, table) => size + padded(table), offset));
  const view = viewOf(bytes);
  const depth = Math.floor(Math.log2(tables.size));
  view.setUint32(0, tables.has('CFF ') ? 0x4f54544f : 0x10000);
  for (const [index, field] of [tables.size, 16 << depth, depth, tables.size * 16 - (16 << depth)].entries())
    view.setUint16(4 + index * 2, field);
  for (const [index, [tag, table]] of [...tables].entries()) {
    const at = 12 + index * 16;
    bytes.set(
      Array.from(tag, (letter) => letter.charCodeAt(0)),
      at,
    );
    bytes.set(table, offset);
    let checksum = 0;
    for (let word = 0; word < table.length; word += 4)
      checksum = (checksum + view.getInt32(offset + word)) | 0;
    view.setInt32(at + 4, checksum);
    view.setUint32(at + 8, offset);
    view.setUint32(at + 12, table.length);
    offset += padded(table);
  }
  return bytes;
}

/** Big-endian 16-bit fields, signed or not. */
export const fieldBytes = (fields: readonly number[]): Uint8Array =>
  Uint8Array.from(fields.flatMap((field) => [(field >> 8) & 0xff, field & 0xff]));

export function concat(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((size, { length }) => size + length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
