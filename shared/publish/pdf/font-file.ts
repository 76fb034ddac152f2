// Prepares a font file for Typst, and tells which characters it has and how wide they are.

import { fieldBytes, readTables, viewOf, writeTables } from './font-tables.ts';

export interface FontFile {
  readonly bytes: Uint8Array;
  has(codePoint: number): boolean;
  /** In em; `null` for a character that it lacks. */
  advance(codePoint: number): number | null;
}

/**
 * The font is given the name `family`. Typst takes one file for a family and weight, so each subset needs a name of its own;
 * and no font installed on the computer can then take its place.
 */
export function unpackFont(file: Uint8Array, family: string, postScriptName: string): FontFile {
  const tables = readTables(file).set('name', nameTable(family, postScriptName));
  const table = (tag: string): DataView => viewOf(tables.get(tag) ?? new Uint8Array(36));
  let glyphs: ReadonlyMap<number, number> | undefined;
  // Only the regular face of a family is ever asked.
  const glyphOf = (codePoint: number): number | undefined => {
    glyphs ??= readCharacterMap(table('cmap'));
    return glyphs.get(codePoint);
  };
  const [unitsPerEm, metrics] = [table('head').getUint16(18), table('hhea').getUint16(34)];
  const advances = table('hmtx');
  return {
    bytes: writeTables(tables),
    has: (codePoint) => glyphOf(codePoint) !== undefined,
    advance: (codePoint) => {
      const glyph = glyphOf(codePoint);
      // The glyphs after the last that is listed share its width.
      return glyph === undefined ? null : advances.getUint16(4 * Math.min(glyph, metrics - 1)) / unitsPerEm;
    },
  };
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

/** The glyph of each character. Reads the subtables of format 4 (basic plane) and 12 (all planes). */
function readCharacterMap(cmap: DataView): ReadonlyMap<number, number> {
  const characters = new Map<number, number>();
  for (let index = 0; index < cmap.getUint16(2); index += 1) {
    const table = cmap.getUint32(8 + index * 8);
    if (cmap.getUint16(table) === 4) readSegments(cmap, table, characters);
    if (cmap.getUint16(table) !== 12) continue;
    for (let group = 0; group < cmap.getUint32(table + 12); group += 1) {
      const at = table + 16 + group * 12;
      const [first, glyph] = [cmap.getUint32(at), cmap.getUint32(at + 8)];
      for (let code = first; code <= cmap.getUint32(at + 4); code += 1)
        characters.set(code, glyph + code - first);
    }
  }
  return characters;
}

function readSegments(cmap: DataView, table: number, characters: Map<number, number>): void {
  const size = cmap.getUint16(table + 6);
  for (let endAt = table + 14; endAt < table + 14 + size; endAt += 2) {
    const start = cmap.getUint16(endAt + 2 + size);
    const delta = cmap.getUint16(endAt + 2 + 2 * size);
    const rangeAt = endAt + 2 + 3 * size;
    const range = cmap.getUint16(rangeAt);
    for (let code = start; code <= cmap.getUint16(endAt); code += 1) {
      const glyph =
        range === 0 ? (code + delta) & 0xffff : cmap.getUint16(rangeAt + range + 2 * (code - start));
      if (glyph !== 0) characters.set(code, glyph);
    }
  }
}
