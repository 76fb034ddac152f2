// The colour of an HTML element's text and of what lies behind it, as far as the page itself tells.

import { BLACK, type Color, hexColor, WHITE } from './ink.ts';

export interface HtmlColors {
  /** `null` also where no colour is set. */
  readonly ink: Color;
  readonly paper: Color;
  /** No colour is set for the text. */
  readonly isDefault?: boolean;
}

export const PAGE_COLORS: HtmlColors = { ink: null, paper: WHITE, isDefault: true };
const UNKNOWN: HtmlColors = { ink: null, paper: null };

const NAMED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ...{ black: BLACK, windowtext: BLACK, white: WHITE, red: '#ff0000', lime: '#00ff00', blue: '#0000ff' },
    ...{ yellow: '#ffff00', aqua: '#00ffff', fuchsia: '#ff00ff', maroon: '#800000', green: '#008000' },
    ...{
      navy: '#000080',
      olive: '#808000',
      teal: '#008080',
      purple: '#800080',
      gray: '#808080',
      silver: '#c0c0c0',
    },
  }),
);
/** A script, another file or the page that a piece was copied from may give it any colour. */
const DEPENDS = /<script|<link\b[^<>]{0,500}stylesheet|<!--StartFragment/i;
/** Rules that are not read, and that may colour something. Those for links and imported fonts do no harm. */
const UNREAD =
  /@import(?![^;]{0,200}font)|@(?:media|layer|supports)|background-image|position:|(?:(?<!\ba):|[[+~])[^{};]{0,200}\{[^}]{0,500}(?:color|background)/i;

/** Whether all of a page's colours can be read from it. */
export function hasPlainColors(html: string, sheets: string): boolean {
  return /<(?:body|html|!doctype)\b/i.test(html) && !DEPENDS.test(html) && !UNREAD.test(sheets);
}

/** Without `around`, only the colours that the element sets itself are known. */
export function colorsOf(
  tag: string,
  attrs: Readonly<Record<string, string | undefined>>,
  style: string,
  around: HtmlColors = UNKNOWN,
): HtmlColors {
  const color = /(?:^|;)\s*color:([^;]*)/i.exec(style)?.[1] ?? attrs.color ?? attrs.text;
  const fills = Array.from(
    style.matchAll(/(?:^|;)\s*background(?:-color|-image)?:([^;]*)/gi),
    ([, fill = '']) => fill,
  );
  const set = [...fills, attrs.bgcolor ?? 'none'].filter(
    (fill) => !/^\s*(?:none|transparent|inherit)\s*$/i.test(fill),
  );
  // These have a background of their own, or may have been moved onto a picture.
  const isAnywhere =
    /^(?:mark|button|select|textarea)$/.test(tag) ||
    attrs.background !== undefined ||
    /position:\s*(?!static)|margin[\w-]*:[^;]*-\d|box-shadow/i.test(style);
  const paper = set.length === 1 ? cssColor(set[0]) : set.length > 1 || isAnywhere ? null : around.paper;
  if (color !== undefined) return { ink: cssColor(color), paper };
  if (tag === 'a') return { ink: null, paper };
  // A word processor shows default text in white on a dark cell, but not under a black highlighter.
  const isMarked = around.isDefault && set.length > 0 && /^(?:span|font|mark)$/.test(tag);
  return isMarked ? { ink: BLACK, paper } : { ...around, paper };
}

function cssColor(written = ''): Color {
  const text = written.trim().toLowerCase();
  const parts = /^rgba?\((\d+)[, ]+(\d+)[, ]+(\d+)(?:, ?1)?\)$/.exec(text)?.slice(1);
  const hex = parts?.map((part) => Number(part).toString(16).padStart(2, '0')).join('');
  return NAMED.get(text) ?? hexColor(hex ?? text.replace(/^#(\w)(\w)(\w)$/, '$1$1$2$2$3$3'));
}
