// HTML from word processors, Google Docs above all: emphasis is CSS, nested lists are flat, and links are redirects.

import { isStruck, markOfTag, marksOfCss, STYLE_TAGS } from '../../text/marks.ts';
import type { StyleOf } from '../../text/style-sheets.ts';
import { fontOf, inFont } from '../../text/symbol-fonts.ts';
import { isElement, isList } from '../tree/html-text.ts';
import { element, type HtmlNode } from '../tree/html-tree.ts';

/** `isInStruck`: an element around them is struck out. */
export function withSemanticTags(
  nodes: readonly HtmlNode[],
  styleOf: StyleOf,
  isInStruck = false,
  font = '',
): HtmlNode[] {
  const converted = nodes.flatMap((node): HtmlNode[] => {
    if (node.type === 'text') return [{ ...node, text: inFont(node.text, font) }];
    const { tag, attrs, line } = node;
    const classes = (attrs.class ?? '').split(' ');
    const css = styleOf(tag, attrs);
    const strikes = isInStruck || (isStruck(tag, css) && markOfTag(tag) !== 'strike');
    let children = withSemanticTags(node.children, styleOf, strikes, fontOf(css, attrs.face) ?? font);
    if (strikes)
      children = children.map((child) =>
        child.type === 'text' && /\S|^ $/.test(child.text) ? element('s', [child], line) : child,
      );
    // Google Docs wraps what is copied in a <b> that is not bold.
    if (tag === 'b' && /font-weight: ?normal/.test(css)) return children;
    if (tag === 'p' && (classes.includes('title') || classes.includes('MsoTitle')))
      return [element('h1', children, line)];
    if (tag === 'a')
      return [element(tag, children, line, { ...attrs, href: withoutRedirect(attrs.href ?? '') })];
    if (tag === 'span')
      for (const mark of marksOfCss(css))
        if (mark !== 'strike') children = [element(STYLE_TAGS[mark], children, line)];
    return [{ ...node, children }];
  });
  return nestLists(converted);
}

function withoutRedirect(href: string): string {
  const target = /^https:\/\/www\.google\.com\/url\?q=([^&]+)/.exec(href)?.[1];
  return (
    target?.replace(/%([2-7][\dA-F])/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))) ??
    href
  );
}

/** Moves a list into the entry before it, where its class gives a deeper level or it stands beside that entry. */
function nestLists(nodes: readonly HtmlNode[]): HtmlNode[] {
  const top: HtmlNode[] = [];
  /** The children of the last entry at each level. */
  let open: HtmlNode[][] = [];
  const opened = (entry: HtmlNode, level: number): HtmlNode => {
    if (!isElement(entry, 'li')) return entry;
    const children = [...entry.children];
    open = [...open.slice(0, level), children];
    return { ...entry, children };
  };
  for (const node of nodes) {
    if (isList(node)) {
      const isBesideEntry = isElement(
        top.findLast((one) => isElement(one)),
        'li',
      );
      const level = Number(/\blst-kix_\w+-(\d)/.exec(node.attrs.class ?? '')?.[1] ?? isBesideEntry);
      const parent = open[Math.min(level, open.length) - 1] ?? top;
      parent.push({ ...node, children: node.children.map((entry) => opened(entry, level)) });
    } else {
      if (isElement(node)) open = [];
      top.push(opened(node, 0));
    }
  }
  return top;
}
