// Makes shaped text searchable. As Typst draws it, PDF readers copy letters twice, out of order or not at all, and several
// ignore the `ActualText` that should help. So each cluster is drawn again as one new glyph on the baseline, followed by a
// blank glyph for each of its other characters. Every glyph then stands for one character, which all readers understand.

import { strFromU8, strToU8 } from 'fflate';
import { RIGHT_TO_LEFT_LETTER } from '../../layout/direction.ts';
import {
  COMPOSITE_FONT,
  capture,
  inflated,
  type PdfObject,
  type PdfObjects,
  withDeflated,
} from '../pdf-objects.ts';
import { type Cluster, groupAdjacent, joinFragments } from './clusters.ts';
import { type Composite, openFont } from './composite-glyphs.ts';
import { type GlyphInfo, readFragments, readUnicodeMap, type TextItem } from './text-items.ts';

interface Rebuilder extends GlyphInfo {
  /** The operators that draw these adjacent clusters in the text object of the first; `null` if the font is full. */
  draw(run: readonly Cluster[]): string | null;
  save(): void;
}

const MAX_GLYPHS = 0xffff;
/** In em. Kerning and the spacing of marks stay below it. */
const WIDEST_GAP = 0.6;
const DIRECTION_MARKS = /\p{Bidi_Control}/gu;

const hex = (code: number): string => code.toString(16).toUpperCase().padStart(4, '0');

/** `fonts` are PostScript names. */
export function rebuildTextLayer(pdf: PdfObjects, fonts: ReadonlySet<string>): void {
  if (fonts.size === 0) return;
  const rebuilders = new Map(
    pdf
      .all(COMPOSITE_FONT)
      .filter(({ entries }) => fonts.has(capture(entries, /\/BaseFont \/\w+\+(\S+)/)))
      .map((font) => [font.id, createRebuilder(pdf, font)]),
  );
  const parentTree = capture(pdf.follow(pdf.catalog.entries, 'StructTreeRoot').entries, /\/Nums \[(.*)\]/);
  const parentLists = new Map(
    Array.from(parentTree.matchAll(/(\d+) (\d+) 0 R/g), ([, key, id]) => [key, Number(id)]),
  );
  for (const page of pdf.all(/<<\s*\/Type \/Page\s/)) {
    const used = Array.from(page.entries.matchAll(/\/(f\d+) (\d+) 0 R/g)).flatMap(([, name = '', id]) => {
      const rebuilder = rebuilders.get(Number(id));
      return rebuilder ? [{ name, rebuilder }] : [];
    });
    if (used.length === 0) continue;
    const parentList = parentLists.get(/\/StructParents (\d+)/.exec(page.entries)?.[1]);
    const parents = parentList ? pdf.read(parentList).entries.split(/ 0 R ?/) : [];
    const stream = pdf.follow(page.entries, 'Contents');
    const content = used.reduce(
      (text, { name, rebuilder }) => redraw(text, name, rebuilder, parents),
      strFromU8(inflated(stream), true),
    );
    pdf.write(withDeflated(stream, strToU8(content, true)));
  }
  for (const rebuilder of rebuilders.values()) rebuilder.save();
}

/** `parents` has the tag of each marked content: text must not move from a paragraph into a link. */
function redraw(content: string, font: string, rebuilder: Rebuilder, parents: readonly string[]): string {
  const styleOf = ({ mcid, size, colour, y, sequence }: TextItem): string =>
    [parents[mcid ?? -1], size, colour, y, sequence].join();
  const fragments = readFragments(content, font, rebuilder);
  const runs = groupAdjacent(joinFragments(fragments), (run, next) => {
    const { item, left, right } = run.at(-1) ?? next;
    const isNear = next.left >= left && next.left - right < WIDEST_GAP * item.size;
    return isNear && (item === next.item || styleOf(item) === styleOf(next.item));
  });
  const operators = new Map(fragments.map(({ item }) => [item, '']));
  for (const run of runs) {
    const [item, drawn] = [run[0]?.item, rebuilder.draw(run)];
    if (!item || drawn === null) return content;
    operators.set(item, operators.get(item) + drawn);
  }
  let [result, position] = ['', 0];
  for (const [{ start, end }, drawn] of operators) {
    result += content.slice(position, start) + drawn;
    position = end;
  }
  return result + content.slice(position);
}

function createRebuilder(pdf: PdfObjects, type0: PdfObject): Rebuilder {
  const unicodeMap = pdf.follow(type0.entries, 'ToUnicode');
  const cidFont = pdf.follow(type0.entries, 'DescendantFonts');
  const descriptor = pdf.follow(cidFont.entries, 'FontDescriptor');
  const file = pdf.follow(descriptor.entries, 'FontFile2');
  const font = openFont(inflated(file));
  const texts = readUnicodeMap(unicodeMap.stream);
  const added = new Map<string, Composite & { id: number; character: string }>();

  const glyphFor = (character: string, composite: Composite): number => {
    const key = character + JSON.stringify(composite);
    const glyph = added.get(key) ?? { ...composite, character, id: font.glyphCount + added.size };
    added.set(key, glyph);
    return glyph.id;
  };

  const draw: Rebuilder['draw'] = (run) => {
    const [first] = run;
    if (!first) return '';
    const { item } = first;
    const units = (points: number): number => Math.round((points / item.size) * font.unitsPerEm);
    const ids = run.flatMap((cluster, index) => {
      // Rounded from the start of the run, so that errors do not add up.
      const end = run[index + 1]?.left ?? cluster.right;
      const advance = units(end - first.left) - units(cluster.left - first.left);
      const components = cluster.glyphs.map(({ id, x, y }) => ({
        glyph: id,
        x: units(x - cluster.left),
        y: units(y - item.y),
      }));
      return spread(cluster.text, { components, advance }).map((part) => glyphFor(...part));
    });
    if (font.glyphCount + added.size > MAX_GLYPHS) return null;
    const position = `1 0 0 -1 ${(first.left - item.x).toFixed(3)} 0 Tm`;
    const shown = `/${item.font} ${item.size} Tf\n${position}\n<${ids.map(hex).join('')}> Tj\n`;
    return run.some(({ text }) => RIGHT_TO_LEFT_LETTER.test(text))
      ? `/ReversedChars BMC\n${shown}EMC\n`
      : shown;
  };

  const save = (): void => {
    const glyphs = [...added.values()].slice(0, MAX_GLYPHS - font.glyphCount);
    const widths = glyphs.map(({ advance }) => ((advance * 1000) / font.unitsPerEm).toFixed(3)).join(' ');
    const mappings = glyphs.map(({ id, character }) => {
      const text = character.replace(/[\s\S]/g, (unit) => hex(unit.charCodeAt(0)));
      return `1 beginbfchar\n<${hex(id)}> <${text}>\nendbfchar\n`;
    });
    pdf.write(withDeflated(file, font.withGlyphs(glyphs)));
    pdf.write({
      ...cidFont,
      entries: cidFont.entries.replace('/W [', `/W [${font.glyphCount} [${widths}] `),
    });
    pdf.write({ ...unicodeMap, stream: unicodeMap.stream.replace('endcmap', `${mappings.join('')}endcmap`) });
    // The list of glyphs is optional, and would be out of date.
    pdf.write({ ...descriptor, entries: descriptor.entries.replace(/\/CIDSet \d+ 0 R/, '') });
  };

  return {
    textOf: (glyph) => texts.get(glyph) ?? '',
    widthOf: (glyph) => font.advanceOf(glyph) / font.unitsPerEm,
    draw,
    save,
  };
}

/** A glyph for each character, from left to right. The first that has a width draws the cluster. */
function spread(text: string, { components, advance }: Composite): readonly (readonly [string, Composite])[] {
  const characters = [...(text.replace(DIRECTION_MARKS, '') || '\u200b')];
  if (RIGHT_TO_LEFT_LETTER.test(text)) characters.reverse();
  const hasWidth = characters.map((character) => !/[\p{Mn}\p{Cf}]/u.test(character));
  const drawn = Math.max(hasWidth.indexOf(true), 0);
  // Readers expect a mark to have no width. The smallest one keeps it in place when they sort glyphs by position.
  const share = Math.floor(advance / characters.length);
  const widths = hasWidth.map((has, index) => (index === drawn ? 0 : Math.min(share, has ? Infinity : 1)));
  const rest = advance - widths.reduce((sum, width) => sum + width);
  return characters.map((character, index) => [
    character,
    index === drawn ? { components, advance: rest } : { components: [], advance: widths[index] ?? 0 },
  ]);
}
