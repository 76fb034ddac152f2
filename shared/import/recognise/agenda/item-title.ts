import { type LineOptions, readAgendaLine } from '../../../grammar/agenda-line.ts';
import { type List, listOf } from '../../../grammar/numbering.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import type { TextContext } from '../../rich-text/action-node.ts';
import { firstLine, isStruck, partlyStruck, splitStruck } from '../../tree/first-line.ts';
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
  const standing = standingTitle(nodes);
  const text = textOf(standing ?? nodes).replace(/^\[[ xX]\] /, '');
  const isLong = text.length > LONGEST_TITLE;
  const { read, ...item } = readItemLine(
    isLong ? `${text.slice(0, 100).replace(/ \S*$/, '')}…` : text,
    options,
  );
  for (const words of read) report.read(line, words, 'item');
  const kept = standing ? [nodes] : nodes.flatMap(linksOf).map((link) => [link]);
  return {
    ...item,
    line,
    ids: idsOf(nodes),
    cancelled: item.cancelled || isStruck(nodes),

    // A title is plain text, so its links move to the item's notes, as does a line with struck words.
    prep: isLong ? [] : kept.map((words) => paragraphNode(words, line)),
    notes: isLong ? [paragraphNode(nodes, line)] : [],
    minutes: [],
  };
}

/** A title without its struck words; `null` if it has none, or if what stands is only a number, a time or a reason. */
export function standingTitle(nodes: readonly HtmlNode[]): HtmlNode[] | null {
  const standing = splitStruck(nodes) ? null : partlyStruck(nodes);
  const title = standing ? readAgendaLine(textOf(standing), { accepts: () => true }).title : '';
  return /\p{L}/u.test(title) ? standing : null;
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
