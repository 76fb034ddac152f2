// Reads the text that Typst draws on a page. It writes one operator a line, and one text object for each stretch of glyphs
// that have the same font, style and vertical offset.

export interface PlacedGlyph {
  readonly id: number;
  /** Points, from the page's lower left corner. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** The glyphs that one text object has of a cluster, with the text of the whole cluster. */
export interface Fragment {
  readonly item: TextItem;
  readonly text: string;
  readonly glyphs: PlacedGlyph[];
}

export interface TextItem {
  /** Where its operators, between `BT` and `ET`, are in the content stream. */
  readonly start: number;
  readonly end: number;
  readonly x: number;
  readonly y: number;
  readonly font: string;
  readonly size: number;
  readonly colour: string;
  /** Its marked content; `null` in a header or footer. */
  readonly mcid: number | null;
  /** Equal for text objects with no text in another font between them. */
  readonly sequence: number;
}

export interface GlyphInfo {
  textOf(glyph: number): string;
  /** In em. */
  widthOf(glyph: number): number;
}

const TEXT_OBJECT =
  /\/MCID (\d+)|\/Artifact|^1 0 0 -1 (\S+) (\S+) cm\n((?:.* (?:cs|scn)\n)*)BT\n([\s\S]*?)^ET$/dgm;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' };

/** The lowest baseline on a page, without its header and footer. */
export function lowestBaseline(content: string): number {
  let [lowest, isTagged] = [Number.POSITIVE_INFINITY, false];
  for (const [, id, , y] of content.matchAll(TEXT_OBJECT)) {
    if (y === undefined) isTagged = id !== undefined;
    else if (isTagged) lowest = Math.min(lowest, Number(y));
  }
  return lowest;
}

/** The fragments in the font with this resource name, in the order of drawing. */
export function readFragments(content: string, font: string, info: GlyphInfo): readonly Fragment[] {
  const fragments: Fragment[] = [];
  let mcid: number | null = null;
  let sequence = 0;
  for (const match of content.matchAll(TEXT_OBJECT)) {
    const [, id, x, y, colour = '', operators] = match;
    if (operators === undefined) {
      mcid = id === undefined ? null : Number(id);
      continue;
    }
    const [, name, size] = /^\/(\w+) (\S+) Tf$/m.exec(operators) ?? [];
    // One that was emptied has no font.
    if (name !== undefined && name !== font) sequence += 1;
    if (name !== font) continue;
    const [start = 0, end = 0] = match.indices?.[5] ?? [];
    const item = { start, end, x: Number(x), y: Number(y), font, size: Number(size), colour, mcid, sequence };
    readOperators(operators, item, info, fragments);
  }
  return fragments;
}

function readOperators(operators: string, item: TextItem, info: GlyphInfo, fragments: Fragment[]): void {
  let x = item.x;
  let span: Fragment | null = null;
  for (const line of operators.split('\n')) {
    const actualText = /^\s*\/ActualText (.*)/.exec(line)?.[1];
    if (actualText) {
      span = { item, text: decodeText(operands(actualText).join('')), glyphs: [] };
      fragments.push(span);
    } else if (line === 'EMC') span = null;
    else if (line.endsWith(' Tm')) x = item.x + Number(line.split(' ')[4]);
    else if (/ T[jJ]$/.test(line)) {
      for (const operand of operands(line)) {
        if (typeof operand === 'number') x -= (operand / 1000) * item.size;
        for (const id of typeof operand === 'string' ? codeUnits(operand) : []) {
          const glyph = { id, x, y: item.y, width: info.widthOf(id) * item.size };
          if (span) span.glyphs.push(glyph);
          else fragments.push({ item, text: info.textOf(id), glyphs: [glyph] });
          x += glyph.width;
        }
      }
    }
  }
}

/** The numbers and strings of a line. */
function operands(line: string): readonly (number | string)[] {
  const found: (number | string)[] = [];
  const next = /-?[\d.]+|<(\w*)>|\(/g;
  for (let match = next.exec(line); match; match = next.exec(line)) {
    if (match[1] !== undefined) found.push(fromHex(match[1]));
    else if (match[0] !== '(') found.push(Number(match[0]));
    else {
      // Balanced parentheses need no escape.
      let end = next.lastIndex;
      for (let depth = 1; end < line.length; end += line[end] === '\\' ? 2 : 1) {
        if (line[end] === '(') depth += 1;
        if (line[end] === ')' && --depth === 0) break;
      }
      found.push(line.slice(next.lastIndex, end).replace(/\\(?:([0-7]{1,3})|(.))/g, unescapeByte));
      next.lastIndex = end + 1;
    }
  }
  return found;
}

const unescapeByte = (_: string, octal: string | undefined, letter: string): string =>
  octal ? String.fromCharCode(Number.parseInt(octal, 8)) : (ESCAPES[letter] ?? letter);

const fromHex = (hex: string): string =>
  hex.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));

const codeUnits = (bytes: string): number[] =>
  Array.from(
    { length: bytes.length >> 1 },
    (_, at) => bytes.charCodeAt(at * 2) * 256 + bytes.charCodeAt(at * 2 + 1),
  );

const decodeText = (bytes: string): string =>
  bytes.startsWith('\xfe\xff') ? String.fromCharCode(...codeUnits(bytes.slice(2))) : bytes;

/** Reads a `ToUnicode` stream. */
export function readUnicodeMap(cmap: string): ReadonlyMap<number, string> {
  const pairs = cmap.slice(cmap.indexOf('endcodespacerange')).matchAll(/^<(\w{4})> <(\w+)>$/gm);
  return new Map(
    Array.from(pairs, ([, glyph = '', text = '']) => [
      Number.parseInt(glyph, 16),
      String.fromCharCode(...codeUnits(fromHex(text))),
    ]),
  );
}
