// OpenDocument text as a word processor shows it: without comments, tracked deletions and hidden or unreadable text, and with the signs of symbol fonts.

import { inFont } from '../../text/symbol-fonts.ts';
import { isElement } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import { BLACK, type Color, hexColor, isBlack, isInvisibleOn } from '../tree/ink.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';

/** The properties of a style and of those that it is based on: those of text, unless `kind` names others. */
export type PropertiesOf = (style: string | undefined, kind?: RegExp) => HtmlElement['attrs'];

const BOX_PROPERTIES =
  /^(?:style|loext):(?:paragraph|graphic|section|table|table-row|table-cell)-properties$/;

/** What is taken out goes into `unseen`. `page` is the colour of the pages, and `paper` the one behind `nodes`. */
export function asShown(
  nodes: readonly HtmlNode[],
  propertiesOf: PropertiesOf,
  unseen: Unseen[],
  page: Color,
  paper: Color = page,
  look: HtmlElement['attrs'] = {},
): HtmlNode[] {
  return nodes.flatMap((node): HtmlNode[] => {
    const kind = node.type === 'element' ? kindOf(node) : look['text:display'] === 'none' && 'hidden';
    if (kind) {
      const text = wordsOf(node);
      if (node.type === 'element' || text.trim() !== '') unseen.push({ kind, line: null, text });
      return [];
    }
    // A second font of one family is named "Symbol1".
    const font = (look['style:font-name'] ?? '').replace(/(?<=[a-z])\d+$/, '').toLowerCase();
    if (node.type === 'text') {
      if (node.text.trim() === '' || !isInvisibleOn(inkOf(look, paper), backgroundOf(look, paper)))
        return [{ ...node, text: inFont(node.text, font) }];
      unseen.push({ kind: 'hidden', line: null, text: node.text });
      return [{ ...node, text: ' ' }];
    }
    const style = node.attrs['text:style-name'] ?? node.attrs['table:style-name'];
    // A frame or shape may lie on anything, and a note is printed elsewhere.
    const isApart = /^draw:(?!a$)|^text:note$/.test(node.tag);
    const elsewhere = node.tag === 'text:note' ? page : null;
    const behind = isApart ? elsewhere : backgroundOf(propertiesOf(style, BOX_PROPERTIES), paper);
    const own = isApart ? withoutColors(look) : { ...look, ...propertiesOf(style) };
    return [{ ...node, children: asShown(node.children, propertiesOf, unseen, page, behind, own) }];
  });
}

function withoutColors({ 'fo:color': _, 'fo:background-color': __, ...look }: HtmlElement['attrs']) {
  return look;
}

/** Automatic text turns white in a dark paragraph or cell, but counts as blacked out under a black highlighter. */
function inkOf(look: HtmlElement['attrs'], paper: Color): Color {
  const isDrawn = look['style:text-outline'] === 'true' || (look['fo:text-shadow'] ?? 'none') !== 'none';
  if (isDrawn) return null;
  const own = look['style:use-window-font-color'] === 'true' ? null : hexColor(look['fo:color']);
  return own ?? (isBlack(backgroundOf(look, null)) && !isBlack(paper) ? BLACK : null);
}

/** The colour that these properties fill an area with, or else the one `around` it. */
export function backgroundOf(properties: HtmlElement['attrs'], around: Color): Color {
  const { 'draw:fill': fill = 'none', 'fo:background-color': color = 'transparent' } = properties;
  if (properties['xlink:href'] || !/^(?:none|solid)$/.test(fill)) return null;
  if (fill === 'solid' && (properties['draw:opacity'] ?? '100%') !== '100%') return null;
  if (fill === 'solid') return hexColor(properties['draw:fill-color'] ?? color);
  return color === 'transparent' ? around : hexColor(color);
}

function kindOf({ tag, attrs, children }: HtmlElement): Unseen['kind'] | null {
  if (tag === 'office:annotation') return 'comment';
  if (tag === 'text:deletion') return 'deletion';
  const isHidden =
    attrs['text:is-hidden'] === 'true' ||
    (tag === 'text:section' && attrs['text:display'] === 'none') ||
    /^(?:collapse|filter)$/.test(attrs['table:visibility'] ?? '') ||
    children.some(hidesParagraph);
  return isHidden ? 'hidden' : null;
}

function hidesParagraph(node: HtmlNode): boolean {
  if (isElement(node, 'text:span')) return node.children.some(hidesParagraph);
  return isElement(node, 'text:hidden-paragraph') && node.attrs['text:is-hidden'] === 'true';
}

/** Without the author and date of a comment or change. */
function wordsOf(node: HtmlNode): string {
  if (node.type === 'text') return node.text;
  if (/^(?:dc|meta):/.test(node.tag)) return '';
  const inner = node.attrs['text:string-value'] ?? node.children.map(wordsOf).join('');
  return node.tag === 'text:span' ? inner : `${inner} `;
}
