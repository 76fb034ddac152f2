// The colour of a Word document's text and of what lies behind it. Where that takes a layout to know, as in a text box, it is unknown.

import { strFromU8 } from 'fflate';
import { BANNER_WIDTH, BLACK, type Color, hexColor, isBlack, isInvisibleOn, WHITE } from '../tree/ink.ts';
import { inches } from './lengths.ts';
import { elementsBy, readValue } from './word-numbers.ts';

export interface Colors {
  /** Automatic text is black, or white in a dark paragraph or cell. */
  readonly ink: Color | 'auto';
  readonly paper: Color;
  readonly highlight?: Color | undefined;
  /** The shading of the run itself. */
  readonly shading?: Color | undefined;
  /** An outline or a shadow shows the letters in any colour. */
  readonly hasEffect?: boolean;
  /** The letters have no fill, or a wholly transparent one. */
  readonly isClear?: boolean;
}

export interface WordColors {
  readonly page: Colors;
  /** The colours in a table, cell, text box, paragraph or run, from the XML that it starts with. */
  inside(tag: string, xml: string, around: Colors): Colors;
}

const HIGHLIGHTS: Readonly<Record<string, string>> = {
  ...{ black: BLACK, white: WHITE, red: '#ff0000', green: '#00ff00', blue: '#0000ff', yellow: '#ffff00' },
  ...{ cyan: '#00ffff', magenta: '#ff00ff', darkRed: '#800000', darkGreen: '#008000', darkBlue: '#000080' },
  ...{ darkYellow: '#808000', darkCyan: '#008080', darkMagenta: '#800080' },
  ...{ darkGray: '#808080', lightGray: '#c0c0c0' },
};
const THEME_NAMES: Readonly<Record<string, string>> = {
  ...{ background1: 'lt1', light1: 'lt1', text1: 'dk1', dark1: 'dk1' },
  ...{ background2: 'lt2', light2: 'lt2', text2: 'dk2', dark2: 'dk2' },
};
const EFFECT =
  /<w:(?:outline|shadow|emboss|imprint)(?: w:val="(?:1|true|on)")? ?\/>|<w14:(?:glow|shadow|gradFill)\b|<w14:textOutline\b[^<>]*>\s*<w14:solidFill/;
const CLEAR = /<w14:noFill\b|<w14:alpha w14:val="100000"/;
const DEEPEST_STYLE = 10;

const tagOf = (xml: string, tag: string): string | undefined =>
  new RegExp(`<w:${tag}\\b[^<>]*`).exec(xml)?.[0];
const attribute = (tag: string, name: string): string | undefined =>
  new RegExp(`\\sw:${name}="([^"]*)"`).exec(tag)?.[1];

export function isUnreadable({ ink, paper, highlight, shading, hasEffect, isClear }: Colors): boolean {
  const behind = shading === undefined ? paper : shading;
  if (hasEffect) return false;
  if (isClear) return true;
  if (ink !== 'auto') return isInvisibleOn(ink, highlight ?? behind);
  // Google Docs and LibreOffice save a black highlighter as the run's shading.
  const marker = highlight ?? (isBlack(shading ?? null) ? BLACK : null);
  return isInvisibleOn(isInvisibleOn(BLACK, paper) ? WHITE : BLACK, marker);
}

export function readColors(parts: ReadonlyMap<string, Uint8Array>): WordColors {
  const xml = (name: string): string => strFromU8(parts.get(name) ?? new Uint8Array());
  const [styles, theme] = [xml('word/styles.xml'), xml('word/theme/theme1.xml')];
  const byId = elementsBy(styles, 'style', 'styleId');
  const usual = [...byId].find(([, style]) =>
    /^(?=[^>]*"paragraph")[^>]*w:default="(?:1|true)"/.test(style),
  )?.[0];
  const themed = new Map(
    Array.from(
      theme.matchAll(/<a:(dk\d|lt\d|accent\d)>\s*<a:[^<>]*?(?:val|lastClr)="([\dA-F]{6})"/gi),
      ([, name, value]) => [name, hexColor(value)],
    ),
  );

  /** Beside a theme's colour stands its value, which is all there is to go by once it is lightened or darkened. */
  const colorOf = (tag: string, plain: string, theme: string): Color | undefined => {
    const [name = '', value = 'auto'] = [attribute(tag, theme), attribute(tag, plain)];
    const own = /Tint=|Shade=/.test(tag) ? undefined : themed.get(THEME_NAMES[name] ?? name);
    return own ?? (value === 'auto' ? undefined : hexColor(value));
  };
  /** `undefined` lets what is behind show. */
  const shadingOf = (tag: string): Color | undefined => {
    const pattern = attribute(tag, 'val') ?? 'clear';
    if (pattern === 'clear') return colorOf(tag, 'fill', 'themeFill');
    return pattern === 'nil'
      ? undefined
      : pattern === 'solid'
        ? (colorOf(tag, 'color', 'themeColor') ?? BLACK)
        : null;
  };
  const ofRun = (properties: string): Partial<Colors> => {
    const [color, shading] = [tagOf(properties, 'color'), tagOf(properties, 'shd')];
    const highlight = readValue(properties, 'highlight');
    const fill = properties.split('<w14:textFill', 2)[1]?.split('</w14:textFill>', 1)[0];
    return {
      ...(color && { ink: colorOf(color, 'val', 'themeColor') ?? 'auto' }),
      ...((color || fill) && { isClear: CLEAR.test(fill ?? '') }),
      ...(shading && { shading: shadingOf(shading) }),
      ...(highlight && { highlight: hexColor(HIGHLIGHTS[highlight]) ?? undefined }),
      ...(EFFECT.test(properties) && { hasEffect: true }),
    };
  };

  interface Style {
    readonly run: Partial<Colors>;
    /** The tag that shades its paragraphs. */
    readonly shading?: string | undefined;
    /** It colours some part of a table. */
    readonly isShaded?: boolean;
  }
  const read = new Map<string | undefined, Style>();
  const styleOf = (id: string | undefined, depth = 0): Style => {
    const style = depth < DEEPEST_STYLE ? byId.get(id) : undefined;
    if (style !== undefined && !read.has(id)) {
      const base = styleOf(readValue(style, 'basedOn'), depth + 1);
      const [paragraph = '', run = ''] = style.split('<w:rPr>');
      const shadings = style.match(/<w:shd\b[^<>]*/g) ?? [];
      read.set(id, {
        run: { ...base.run, ...ofRun(run) },
        shading: tagOf(paragraph, 'shd') ?? base.shading,
        isShaded: base.isShaded || shadings.some((tag) => shadingOf(tag) !== undefined),
      });
    }
    return read.get(id) ?? { run: {} };
  };

  const inside: WordColors['inside'] = (tag, own, around) => {
    if (tag === 'txbxContent') return { ink: 'auto', paper: null };
    if (tag === 'r') return { ...around, ...styleOf(readValue(own, 'rStyle')).run, ...ofRun(own) };
    const style = styleOf(readValue(own, `${tag}Style`) ?? (tag === 'p' ? usual : undefined));
    // What follows the start of a paragraph's run properties is about its mark.
    const shading = tagOf(own.split('<w:rPr>', 1)[0] ?? '', 'shd') ?? style.shading;
    const paper = shading === undefined ? undefined : shadingOf(shading);
    // Which of a table style's colours a cell has depends on its place.
    if (tag === 'tbl' && style.isShaded) return { ink: 'auto', paper: null };
    return { ...around, ...(tag === 'p' && style.run), ...(paper !== undefined && { paper }) };
  };

  const bodies = [...parts.keys()]
    .filter((name) => /^word\/(?:document|header|footer)\d*\.xml$/.test(name))
    .map(xml);
  const background = bodies.map((body) => tagOf(body, 'background')).find(Boolean) ?? '';
  const paper = bodies.some(hasBackdrop) ? null : (colorOf(background, 'color', 'themeColor') ?? WHITE);
  const defaults = styles.split('</w:rPrDefault>', 2);
  return { page: { ink: 'auto', paper, ...ofRun(defaults.length > 1 ? (defaults[0] ?? '') : '') }, inside };
}

/** Whether a wide picture or shape lies behind the text, somewhere. A watermark of words is none. */
function hasBackdrop(xml: string): boolean {
  const isBanner = (drawing: string): boolean =>
    /^[^>]*behindDoc="(?:1|true)"/.test(drawing) &&
    !/<wp:wrap(?:Square|Tight|TopAndBottom)|PowerPlusWaterMark/.test(drawing) &&
    Number(/<wp:extent cx="(\d+)/.exec(drawing)?.[1]) / 12_700 >= BANNER_WIDTH;
  const drawings = xml.split('<wp:anchor').slice(1);
  const shapes = xml.split(/(?=<v:(?:shape|rect|roundrect|group|background)\b)/).slice(1);
  return (
    drawings.some((drawing) => isBanner(drawing.split('<a:graphic', 1)[0] ?? '')) ||
    shapes.some(isOldBackdrop)
  );
}

/** The same for a shape in the older VML, from its start tag on. */
function isOldBackdrop(xml: string): boolean {
  const tag = xml.split('>', 1)[0] ?? '';
  if (tag.startsWith('<v:background')) return true;
  const width = /[";\s]width:\s*([^;"]*)/.exec(tag)?.[1];
  const own = xml.split(/<\/w:(?:pict|object)>/, 1)[0] ?? '';
  return (
    tag.includes('z-index:-') &&
    !tag.includes('PowerPlusWaterMark') &&
    !/<w10:wrap\b[^<>]*\stype="(?:square|tight|topAndBottom)"/.test(own) &&
    (width === undefined || inches(width) * 72 >= BANNER_WIDTH)
  );
}
