// How the marks without attributes are written in HTML and CSS.

import type { StyleMark } from './rich-text.ts';

/** Outermost first. */
export const STYLE_TAGS = {
  bold: 'b',
  italic: 'i',
  underline: 'u',
  strike: 's',
  highlight: 'mark',
  superscript: 'sup',
  subscript: 'sub',
  code: 'code',
} as const satisfies Record<StyleMark, string>;

export const STYLE_MARKS = Object.keys(STYLE_TAGS) as readonly StyleMark[];

const MARK_OF_TAG: ReadonlyMap<string, StyleMark> = new Map([
  ...STYLE_MARKS.map((mark) => [STYLE_TAGS[mark], mark] as const),
  ['strong', 'bold'],
  ['em', 'italic'],
  ['cite', 'italic'],
  ['dfn', 'italic'],
  ['ins', 'underline'],
  ['del', 'strike'],
  ['strike', 'strike'],
  ['kbd', 'code'],
  ['samp', 'code'],
  ['tt', 'code'],
]);

/** `tag` is in lower case. */
export function markOfTag(tag: string): StyleMark | undefined {
  return MARK_OF_TAG.get(tag);
}

/** `html` inside the tags of the marks that are set. */
export function withStyleTags(html: string, styles: Readonly<Partial<Record<StyleMark, boolean>>>): string {
  return STYLE_MARKS.reduceRight(
    (inner, mark) => (styles[mark] ? `<${STYLE_TAGS[mark]}>${inner}</${STYLE_TAGS[mark]}>` : inner),
    html,
  );
}

const CSS_MARKS: readonly (readonly [StyleMark, RegExp])[] = [
  ['bold', /font-weight:\s*(?:bold|[6-9]00)/i],
  ['italic', /font-style:\s*italic/i],
  ['underline', /text-decoration(?:-line)?:[^;]*underline/i],
  ['strike', /text-decoration(?:-line)?:[^;]*line-through/i],
  ['superscript', /vertical-align:\s*super|font-variant-position:\s*super|mso-text-raise:\s*(?:[2-9]|\d\d)/i],
  ['subscript', /vertical-align:\s*sub|font-variant-position:\s*sub|mso-text-raise:\s*-(?:[2-9]|\d\d)/i],
];

/** The marks that the CSS declarations of a run of text stand for, as word processors write them. */
export function marksOfCss(css: string): StyleMark[] {
  const marks = CSS_MARKS.flatMap(([mark, pattern]) => (pattern.test(css) ? mark : []));
  return isHighlighted(css) ? [...marks, 'highlight'] : marks;
}

/** Whether an element strikes out all the text within it: a word, a cell, a row or a list. */
export function isStruck(tag: string, css: string): boolean {
  const line = /(?:^|;)text-decoration:([^;]*)/.exec(css)?.[1];
  return line === undefined ? markOfTag(tag) === 'strike' : /line-through/i.test(line);
}

/** Browsers copy the page's own background with the text, so only a bright, clear colour is a highlighter's. */
function isHighlighted(css: string): boolean {
  if (/mso-highlight:\s*(?!white|none)\w/i.test(css)) return true;
  const colour = /background(?:-color)?:\s*(#\w+|rgba?\([^)]*\)|\w+)/i.exec(css)?.[1] ?? '';
  if (/^(?:yellow|lime|aqua|cyan|fuchsia|magenta|red|orange|gold|pink)$/i.test(colour)) return true;
  const hex = /^#(\w\w?)(\w\w?)(\w\w?)$/.exec(colour)?.slice(1);
  const [red = 0, green = 0, blue = 0, alpha = 1] =
    hex?.map((part) => Number.parseInt(part.padEnd(2, part), 16)) ??
    colour.match(/[\d.]+/g)?.map(Number) ??
    [];
  const brightest = Math.max(red, green, blue);
  return alpha >= 0.3 && brightest >= 180 && brightest - Math.min(red, green, blue) >= 48;
}
