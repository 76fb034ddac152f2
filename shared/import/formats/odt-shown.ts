// OpenDocument text as a word processor shows it: without comments, tracked deletions and hidden text, and with the signs of symbol fonts.

import { inFont } from '../../text/symbol-fonts.ts';
import { isElement } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';

/** The text properties of a style and of those that it is based on. */
type PropertiesOf = (style: string | undefined) => HtmlElement['attrs'];

/** What is taken out goes into `unseen`. */
export function asShown(
  nodes: readonly HtmlNode[],
  propertiesOf: PropertiesOf,
  unseen: Unseen[],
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
    if (node.type === 'text') return [{ ...node, text: inFont(node.text, font) }];
    const own = { ...look, ...propertiesOf(node.attrs['text:style-name']) };
    return [{ ...node, children: asShown(node.children, propertiesOf, unseen, own) }];
  });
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
