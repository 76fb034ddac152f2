// Text that was typed or converted with a break at the end of every line.

import { isElement, textOf } from './html-text.ts';
import type { HtmlNode } from './html-tree.ts';
import { leadOf } from './lead.ts';
import { continues } from './line-ends.ts';
import type { Page, PagePart } from './page.ts';

const SPACE: HtmlNode = { type: 'text', text: ' ' };

/** A line that is all in bold is a heading. */
function isWrapped(line: readonly HtmlNode[], next: readonly HtmlNode[]): boolean {
  const before = textOf(line);
  return continues(before, textOf(next), 'paragraph') && (leadOf(line) !== before || /[,;]$/.test(before));
}

/** Joins wrapped lines, whether a paragraph mark or a line break divides them. */
export function unwrapLines(page: Page): Page {
  if (page.isOwn || page.isInvitation) return page;
  let [open, last]: [HtmlNode[], readonly HtmlNode[]] = [[], []];
  const parts = page.parts.flatMap((part): PagePart[] => {
    const [paragraph, other] = part.kind === 'text' && !part.isMetadata ? part.nodes : [];
    if (other || part.kind !== 'text' || !isElement(paragraph, 'p')) {
      last = [];
      return [part];
    }
    const lines: { head?: HtmlNode; nodes: HtmlNode[] }[] = [{ nodes: [] }];
    for (const node of paragraph.children)
      if (isElement(node, 'br')) lines.push({ head: node, nodes: [] });
      else lines.at(-1)?.nodes.push(node);
    const goesOn = isWrapped(last, lines[0]?.nodes ?? []);
    if (!goesOn) open = [];
    for (const { head, nodes } of lines) {
      // Markdown's own line ends count the lines of the source.
      const isCounted = isElement(head) && 'data-source-break' in head.attrs;
      const glue = !isCounted && isWrapped(last, nodes) ? SPACE : head;
      for (const node of glue ? [glue, ...nodes] : nodes) open.push(node);
      last = nodes;
    }
    return goesOn ? [] : [{ ...part, nodes: [{ ...paragraph, children: open }] }];
  });
  return { ...page, parts };
}
