// Unpacks a zip archive by its directory, without believing the sizes that it declares. fflate's own readers either believe
// them, or look for the end of a streamed entry in its data, where an archive inside the archive misleads them.

import { Inflate, strFromU8 } from 'fflate';
import { TooComplex } from '../tree/html-tree.ts';

export interface ZipEntry {
  /** The declared size, or the packed one if that is larger: many entries may stand for the same bytes. */
  readonly size: number;
  readonly isLocked: boolean;
  /** Throws if it is damaged, and as soon as it turns out to have another size. */
  read(): Uint8Array;
}

const MOST_ENTRIES = 10_000;
/** Deflate expands by at most about 1000, so one step overshoots a false size by at most 16 MB. */
const STEP = 16 * 1024;
/** The letters of code page 437 from 0x80 on, in which Windows names the entries. */
const DOS_LETTERS = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ';

/** Throws on a damaged archive. */
export function zipDirectory(bytes: Uint8Array): ReadonlyMap<string, ZipEntry> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const [u16, u32] = [(at: number) => view.getUint16(at, true), (at: number) => view.getUint32(at, true)];
  let end = bytes.length - 22;
  while (u32(end) !== 0x06054b50) end = end > bytes.length - 66_000 ? end - 1 : -1;
  const end64 = end >= 20 && u32(end - 20) === 0x07064b50 ? u32(end - 12) : null;
  const count = end64 === null ? u16(end + 10) : u32(end64 + 32);
  if (count > MOST_ENTRIES) throw new TooComplex('files', MOST_ENTRIES);
  const entries = new Map<string, ZipEntry>();
  for (let index = 0, at = u32(end64 === null ? end + 16 : end64 + 48); index < count; index += 1) {
    if (u32(at) !== 0x02014b50) throw new Error('No entry');
    const [method, nameEnd] = [u16(at + 10), at + 46 + u16(at + 28)];
    let extra = nameEnd;
    const wide = (value: number): number => {
      if (value !== 0xffffffff) return value;
      if (extra === nameEnd) while (u16(extra) !== 1) extra += 4 + u16(extra + 2);
      extra += 8;
      return Number(view.getBigUint64(extra - 4, true));
    };
    const [size = 0, packed = 0, header = 0] = [24, 20, 42].map((field) => wide(u32(at + field)));
    entries.set(nameOf(bytes.subarray(at + 46, nameEnd)), {
      size: Math.max(size, packed),
      isLocked: (u16(at + 8) & 1) === 1,
      read() {
        const start = header + 30 + u16(header + 26) + u16(header + 28);
        const data = bytes.subarray(start, start + packed);
        const content = new Uint8Array(size);
        let filled = 0;
        for (const chunk of method === 0 ? [data] : inflate(data)) {
          content.set(chunk, filled);
          filled += chunk.length;
        }
        if (filled < size) throw new Error('An entry has a false size');
        return content;
      },
    });
    at = nameEnd + u16(at + 30) + u16(at + 32);
  }
  return entries;
}

export function totalSize(entries: readonly (readonly [string, ZipEntry])[]): number {
  return entries.reduce((sum, [, { size }]) => sum + size, 0);
}

/** Piece by piece, so that the caller can stop. Ends where the data yields nothing more. */
export function* inflate(data: Uint8Array): Generator<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const inflater = new Inflate((chunk) => chunk.length > 0 && chunks.push(chunk));
  for (let at = 0, idle = 0; at < data.length && idle < 8; at += STEP) {
    inflater.push(data.subarray(at, at + STEP));
    idle = chunks.length === 0 ? idle + 1 : 0;
    yield* chunks.splice(0);
  }
}

function nameOf(bytes: Uint8Array): string {
  const name = strFromU8(bytes);
  if (!name.includes('\ufffd')) return name.normalize().replaceAll('\\', '/');
  const letter = (byte: number): string =>
    DOS_LETTERS[byte - 0x80] ?? (byte === 0xe1 ? 'ß' : String.fromCharCode(byte));
  return Array.from(bytes, letter).join('').replaceAll('\\', '/');
}
