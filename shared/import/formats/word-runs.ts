// A Word document's runs as Word shows them. mammoth knows neither hidden text nor the fonts that draw signs for letters.

import { decodeXML } from 'entities/decode';
import { escapeUTF8 } from 'entities/escape';
import { inFont } from '../../text/symbol-fonts.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { type Colors, isUnreadable, type WordColors } from './word-colors.ts';
import { elementsBy, readValue } from './word-numbers.ts';

const TAGS = 'p|r|del|moveFrom|tbl|tc|txbxContent';
const START = new RegExp(`^<w:(${TAGS})(?:\\s[^<>]*)?(?<!/)>`);
const END = new RegExp(`</w:(?:${TAGS})>$`);
/** Cuts before the start and after the end of each table, cell, text box, paragraph, run and tracked deletion. Text boxes nest them. */
const BOUNDS = new RegExp(`(?=<w:(?:${TAGS})(?:\\s[^<>]*)?(?<!/)>)|(?<=</w:(?:${TAGS})>)`);
const TEXT = /<w:t(?: [^<>]*)?>\s*[^<\s][^<]*/g;
const HOLDS_MORE = /<w:(?:drawing|pict|object|footnoteReference|endnoteReference)\b/;
const DEEPEST_STYLE = 10;

/** One XML part without its hidden or unreadable runs and its tracked deletions, which `unseen` lists. */
export function asShown(
  xml: string,
  lookOfStyle: LookOfStyle,
  colors: WordColors,
): { xml: string; unseen: Unseen[] } {
  const kept: string[] = [];
  const dropped: { kind: Unseen['kind']; xml: string }[] = [];
  const open: (Look & { readonly colors: Colors; readonly gone?: Unseen['kind'] | undefined })[] = [];
  let isAdjacent = false;
  for (const piece of xml.split(BOUNDS)) {
    const tag = START.exec(piece)?.[1];
    if (tag) {
      const own = piece.split(/<w:(?:r|p|tc|tbl)PrChange\b/, 1)[0] ?? '';
      const style = lookOfStyle(readValue(own, `${tag}Style`));
      const look = { ...open.at(-1), ...style, ...(tag === 'r' && lookOf(own)) };
      const isHidden = tag === 'r' && look.isHidden;
      open.push({
        ...look,
        colors: colors.inside(tag, own, open.at(-1)?.colors ?? colors.page),
        gone:
          look.gone ?? (tag === 'del' || tag === 'moveFrom' ? 'deletion' : isHidden ? 'hidden' : undefined),
      });
    }
    const { font = '', ...look } = open.at(-1) ?? { colors: colors.page };
    // Such a run keeps its line breaks and pictures, and still parts the words around it.
    const blanked = isUnreadable(look.colors) ? piece.replace(TEXT, '<w:t xml:space="preserve"> ') : piece;
    const gone = look.gone ?? (blanked === piece ? undefined : 'hidden');
    const last = dropped.at(-1);
    if (!look.gone) kept.push(withSigns(blanked, font));
    if (isAdjacent && last && last.kind === gone) last.xml += piece;
    else if (gone) dropped.push({ kind: gone, xml: piece });
    isAdjacent = gone !== undefined || (isAdjacent && !/<w:t[ >]|<\/w:p>/.test(piece));
    if (END.test(piece)) open.pop();
  }
  const unseen = dropped.flatMap(({ kind, xml }): Unseen[] => {
    const text = wordsOf(xml);
    return text !== '' || HOLDS_MORE.test(xml) ? [{ kind, line: null, text }] : [];
  });
  return { xml: kept.join(''), unseen };
}

type LookOfStyle = (id: string | undefined) => Look;

/** What each style sets, with the styles that it is based on. */
export function readLooks(styles: string): LookOfStyle {
  const byId = elementsBy(styles, 'style', 'styleId');
  const looks = new Map<string | undefined, Look>();
  const lookOfStyle = (id: string | undefined, depth = 0): Look => {
    const style = depth < DEEPEST_STYLE ? byId.get(id) : undefined;
    if (style !== undefined && !looks.has(id))
      looks.set(id, { ...lookOfStyle(readValue(style, 'basedOn'), depth + 1), ...lookOf(style) });
    return looks.get(id) ?? {};
  };
  return lookOfStyle;
}

interface Look {
  readonly isHidden?: boolean;
  readonly font?: string;
}

/** Has only what these run properties set themselves. */
function lookOf(xml: string): Look {
  const vanish = /<w:vanish\b[^<>]*/.exec(xml)?.[0];
  const font = /<w:rFonts\b[^<>]*?\sw:(?:ascii|hAnsi)(?:Theme)?="([^"]*)"/.exec(xml)?.[1];
  return {
    ...(vanish && { isHidden: !/"(?:0|false|off)"/.test(vanish) }),
    ...(font && { font: font.toLowerCase() }),
  };
}

function withSigns(xml: string, font: string): string {
  return xml
    .replace(/(<w:t(?: [^<>]*)?>)([^<]+)/g, (_, tag: string, text: string) =>
      font === '' ? tag + text : tag + escapeUTF8(inFont(decodeXML(text), font)),
    )
    .replace(/<w:sym w:font="([^"]*)" w:char="(?:F0|00)?([\dA-F]{2})"\s*\/>/gi, (symbol, own, code) => {
      const letter = String.fromCharCode(0xf000 + Number.parseInt(code, 16));
      const sign = inFont(letter, own.toLowerCase());
      return sign === letter ? symbol : `<w:t xml:space="preserve">${escapeUTF8(sign)}</w:t>`;
    });
}

/** The text of any piece of a Word document, on one line. */
export function wordsOf(xml: string): string {
  const runs = xml.matchAll(/<w:(?:t|delText)(?: [^<>]*)?>([^<]*)|<\/w:p>|<w:tab\/>/g);
  return decodeXML(Array.from(runs, ([, text]) => text ?? ' ').join(''))
    .replace(/\s+/g, ' ')
    .trim();
}
