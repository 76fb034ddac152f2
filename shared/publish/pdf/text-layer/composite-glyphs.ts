// Adds glyphs to a TrueType font that are put together from glyphs that it has.

import { concat, fieldBytes, readTables, viewOf, writeTables } from '../font-tables.ts';

/** Lengths are in font units. */
export interface Component {
  readonly glyph: number;
  readonly x: number;
  readonly y: number;
}

export interface Composite {
  /** None for a blank glyph. */
  readonly components: readonly Component[];
  readonly advance: number;
}

export interface ExtensibleFont {
  readonly unitsPerEm: number;
  readonly glyphCount: number;
  advanceOf(glyph: number): number;
  /** The font file with these glyphs after its own. */
  withGlyphs(composites: readonly Composite[]): Uint8Array;
}

const WORD_OFFSETS = 0x3;
const MORE_COMPONENTS = 0x20;

export function openFont(file: Uint8Array): ExtensibleFont {
  const tables = readTables(file);
  const table = (tag: string): DataView => viewOf(tables.get(tag) ?? new Uint8Array());
  const [head, hhea, maxp] = [table('head'), table('hhea'), table('maxp')];
  const [hmtx, loca] = [table('hmtx'), table('loca')];
  const glyphCount = maxp.getUint16(4);
  const metricCount = hhea.getUint16(34);
  const offsetOf = (glyph: number): number =>
    head.getInt16(50) === 0 ? loca.getUint16(glyph * 2) * 2 : loca.getUint32(glyph * 4);
  const own = Array.from({ length: glyphCount }, (_, glyph) => ({
    outline: tables.get('glyf')?.subarray(offsetOf(glyph), offsetOf(glyph + 1)) ?? new Uint8Array(),
    advance: hmtx.getUint16(Math.min(glyph, metricCount - 1) * 4),
    bearing: hmtx.getInt16(glyph < metricCount ? glyph * 4 + 2 : (metricCount + glyph) * 2),
  }));

  const compose = ({ components, advance }: Composite): (typeof own)[number] => {
    const parts = components.flatMap((part) => {
      const { outline, bearing = 0 } = own[part.glyph] ?? {};
      if (!outline?.length) return [];
      const [left = 0, bottom = 0, right = 0, top = 0] = [2, 4, 6, 8].map((at) =>
        viewOf(outline).getInt16(at),
      );
      // A glyph on its own is drawn from its side bearing; a component, where its points are.
      const x = part.x + bearing - left;
      return { ...part, x, box: [left + x, bottom + part.y, right + x, top + part.y] };
    });
    if (parts.length === 0) return { outline: new Uint8Array(), advance, bearing: 0 };
    const box = [Math.min, Math.min, Math.max, Math.max].map((pick, side) =>
      pick(...parts.map((part) => part.box[side] ?? 0)),
    );
    const records = parts.flatMap(({ glyph, x, y }, index) => [
      WORD_OFFSETS | (index < parts.length - 1 ? MORE_COMPONENTS : 0),
      ...[glyph, x, y],
    ]);
    return { outline: fieldBytes([-1, ...box, ...records]), advance, bearing: box[0] ?? 0 };
  };

  const withGlyphs: ExtensibleFont['withGlyphs'] = (composites) => {
    const glyphs = [...own, ...composites.map(compose)];
    let end = 0;
    const offsets = [0, ...glyphs.map(({ outline }) => (end += outline.length))];
    tables.set('glyf', concat(glyphs.map(({ outline }) => outline)));
    tables.set('loca', fieldBytes(offsets.flatMap((offset) => [offset >> 16, offset])));
    tables.set('hmtx', fieldBytes(glyphs.flatMap(({ advance, bearing }) => [advance, bearing])));
    // It names each glyph, and a PDF does not need it.
    tables.delete('post');
    // The file's checksum, and the format of the offsets.
    head.setUint32(8, 0);
    head.setInt16(50, 1);
    hhea.setUint16(34, glyphs.length);
    maxp.setUint16(4, glyphs.length);
    raiseLimits(
      maxp,
      composites.reduce((most, { components }) => Math.max(most, components.length), 1),
    );
    return writeTables(tables);
  };
  return {
    unitsPerEm: head.getUint16(18),
    glyphCount,
    advanceOf: (glyph) => own[glyph]?.advance ?? 0,
    withGlyphs,
  };
}

/** Rasterizers reserve memory by these: the points, contours, components and depth of a composite glyph. */
function raiseLimits(maxp: DataView, components: number): void {
  for (const at of [10, 12]) {
    const ofOne = Math.max(maxp.getUint16(at - 4), maxp.getUint16(at));
    maxp.setUint16(at, Math.min(ofOne * components, 0x7fff));
  }
  maxp.setUint16(28, Math.max(maxp.getUint16(28), components));
  maxp.setUint16(30, maxp.getUint16(30) + 1);
}
