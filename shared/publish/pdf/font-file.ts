// Unpacks a WOFF 1 file into the TrueType file that Typst reads, and tells which characters it has.

import { unzlibSync } from 'fflate';

export interface FontFile {
  readonly bytes: Uint8Array;
  has(codePoint: number): boolean;
}

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/**
 * The font is given the name `family`. Typst takes one file for a family and weight, so each subset needs a name of its own;
 * and no font installed on the computer can then take its place.
 */
export function unpackFont(woff: Uint8Array, family: string, postScriptName: string): FontFile {
  const view = viewOf(woff);
  const tables = new Map<string, Uint8Array>();
  for (let index = 0; index < view.getUint16(12); index += 1) {
    const at = 44 + index * 20;
    const tag = String.fromCharCode(...woff.subarray(at, at + 4));
    // Emoji are drawn from their COLR table; this is a second, far larger copy of them.
    if (tag === 'SVG ') continue;
    const offset = view.getUint32(at + 4);
    const stored = woff.subarray(offset, offset + view.getUint32(at + 8));
    tables.set(tag, stored.length < view.getUint32(at + 12) ? unzlibSync(stored) : stored);
  }
  tables.set('name', nameTable(family, postScriptName));
  const characters = readCharacterMap(viewOf(tables.get('cmap') ?? new Uint8Array(4)));
  return { bytes: assemble(view.getUint32(4), tables), has: (codePoint) => characters.has(codePoint) };
}

function assemble(flavour: number, tables: ReadonlyMap<string, Uint8Array>): Uint8Array {
  const padded = ({ length }: Uint8Array): number => Math.ceil(length / 4) * 4;
  let offset = 12 + tables.size * 16;
  const bytes = new Uint8Array([...tables.values()].reduce((size, table) => size + padded(table), offset));
  const view = viewOf(bytes);
  view.setUint32(0, flavour);
  view.setUint16(4, tables.size);
  for (const [index, [tag, table]] of [...tables].entries()) {
    const at = 12 + index * 16;
    bytes.set(
      Array.from(tag, (letter) => letter.charCodeAt(0)),
      at,
    );
    view.setUint32(at + 8, offset);
    view.setUint32(at + 12, table.length);
    bytes.set(table, offset);
    offset += padded(table);
  }
  return bytes;
}

function nameTable(family: string, postScriptName: string): Uint8Array {
  const windowsEnglish = [3, 1, 0x409];
  const fields = [
    // Version, number of records, offset of the strings; then for each record its name id, length and offset.
    ...[0, 2, 30],
    ...[...windowsEnglish, 1, family.length * 2, 0],
    ...[...windowsEnglish, 6, postScriptName.length * 2, family.length * 2],
    ...Array.from(family + postScriptName, (letter) => letter.charCodeAt(0)),
  ];
  return Uint8Array.from(fields.flatMap((field) => [field >> 8, field & 0xff]));
}

/** Reads the subtables of format 4 (basic plane) and 12 (all planes). */
function readCharacterMap(cmap: DataView): ReadonlySet<number> {
  const characters = new Set<number>();
  for (let index = 0; index < cmap.getUint16(2); index += 1) {
    const table = cmap.getUint32(8 + index * 8);
    if (cmap.getUint16(table) === 4) readSegments(cmap, table, characters);
    if (cmap.getUint16(table) !== 12) continue;
    for (let group = 0; group < cmap.getUint32(table + 12); group += 1) {
      const at = table + 16 + group * 12;
      for (let code = cmap.getUint32(at); code <= cmap.getUint32(at + 4); code += 1) characters.add(code);
    }
  }
  return characters;
}

function readSegments(cmap: DataView, table: number, characters: Set<number>): void {
  const size = cmap.getUint16(table + 6);
  for (let endAt = table + 14; endAt < table + 14 + size; endAt += 2) {
    const start = cmap.getUint16(endAt + 2 + size);
    const delta = cmap.getUint16(endAt + 2 + 2 * size);
    const rangeAt = endAt + 2 + 3 * size;
    const range = cmap.getUint16(rangeAt);
    for (let code = start; code <= cmap.getUint16(endAt); code += 1) {
      const glyph =
        range === 0 ? (code + delta) & 0xffff : cmap.getUint16(rangeAt + range + 2 * (code - start));
      if (glyph !== 0) characters.add(code);
    }
  }
}
