// Warns where markup has stayed in the text, as it does when a file's ending or a conversion hides its format.

import { isElement } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import { nodesOfPart } from '../tree/line-ids.ts';
import type { Page } from '../tree/page.ts';
import type { Warn } from './doubt-title.ts';

/** Closing tags, breaks and entities of HTML; links and bold words of Markdown; links, tables and macros of wikis. */
const MARKUP =
  /<\/[a-z][\w:-]{0,30}>|<br ?\/?>|&nbsp;|\]\((?:https?:|#)|\*\*\p{L}[^*\n]{0,80}\*\*|\[\[\S|\|\|\S|\{(?:color|panel|code)\b/giu;
/** Minutes about software quote a few. */
const MUCH_MARKUP = 8;
const LONGEST_SAMPLE = 80;

export function doubtMarkup({ parts }: Page, warn: Warn): void {
  let count = 0;
  let first: { readonly text: string; readonly line: number } | undefined;
  const visit = (node: HtmlNode, line: number): void => {
    if (count >= MUCH_MARKUP || isElement(node, 'code', 'pre')) return;
    if (node.type === 'element') for (const child of node.children) visit(child, node.line);
    else {
      count += node.text.match(MARKUP)?.length ?? 0;
      if (count > 0) first ??= { text: node.text.trim().slice(0, LONGEST_SAMPLE), line };
    }
  };
  for (const part of parts) for (const node of nodesOfPart(part)) visit(node, part.line);
  if (first && count >= MUCH_MARKUP) warn('import.finding.markup', first.text, first.line);
}
