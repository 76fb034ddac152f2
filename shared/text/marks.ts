// How the marks without attributes are written in HTML.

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
