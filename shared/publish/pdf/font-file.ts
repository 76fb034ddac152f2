// Prepares a font file for Typst, and tells which characters it has.

import { fieldBytes, readTables, viewOf, writeTables } from './font-tables.ts';

export interface FontFile {
  readonly bytes: Uint8Array;
  has(codePoint: number): boolean;
}

/**
 * The font is given the name `family`. Typst takes one file for a family and weight, so each subset needs a name of its own;
 * and no font installed on the computer can then take its place.
 */
export function unpackFont(file: Uint8Array, family: string, postScriptName: string): FontFile {
  const tables = readTables(file).set('name', nameTable(family, postScriptName));
  const characters = readCharacterMap(viewOf(tables.get('cmap') ?? new Uint8Array(4)));
  return { bytes: writeTables(tables), has: (codePoint) => characters.has(codePoint) };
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
  return fieldBytes(fields);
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
