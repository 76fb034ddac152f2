import type { LineOptions } from '../../../grammar/agenda-line.ts';
import { type List, listOf } from '../../../grammar/numbering.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import type { TextContext } from '../../rich-text/action-node.ts';
import { firstLine, isStruck } from '../../tree/first-line.ts';
import { textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { idsOf } from '../../tree/line-ids.ts';
import type { NodeLine } from '../../tree/lines.ts';
import { type ItemDraft, paragraphNode } from './agenda-draft.ts';
import { readItemLine } from './item-line.ts';

const LONGEST_TITLE = 200;

/** The item that a heading or list entry opens. A paragraph is shortened for the title and kept whole as text. */
export function itemFromTitle(
  nodes: readonly HtmlNode[],
  line: number,
  report: ReportDraft,
  options: Pick<LineOptions, 'accepts' | 'list'>,
): ItemDraft {
  const text = textOf(nodes).replace(/^\[[ xX]\] /, '');
  const isLong = text.length > LONGEST_TITLE;
  const { read, ...item } = readItemLine(
    isLong ? `${text.slice(0, 100).replace(/ \S*$/, '')}…` : text,
    options,
  );
  for (const words of read) report.read(line, words, 'item');
  return {
    ...item,
    line,
    ids: idsOf(nodes),
    cancelled: item.cancelled || isStruck(nodes),

    // A title is plain text, so its links move to the item's notes.
    prep: isLong ? [] : nodes.flatMap(linksOf).map((link) => paragraphNode([link], line)),
    notes: isLong ? [paragraphNode(nodes, line)] : [],
    minutes: [],
  };
}

export function listOfLines(lines: () => readonly NodeLine[]): List {
  return listOf(() => lines().map(({ nodes }) => firstLine(nodes).first.text));
}

/** The links in a table's title cell, as notes. In Quorum's own exports they are tickets, which the item has already. */
export function cellLinks({ cell = [], line }: ItemDraft, { printed }: TextContext): HtmlNode[] {
  return printed ? [] : cell.flatMap(linksOf).map((link) => paragraphNode([link], line));
}

export function linksOf(node: HtmlNode): HtmlNode[] {
  if (node.type === 'text') return [];
  return node.tag === 'a' && /^https?:/.test(node.attrs.href ?? '') ? [node] : node.children.flatMap(linksOf);
}
