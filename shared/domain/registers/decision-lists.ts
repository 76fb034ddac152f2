// A decision that ends in a colon, such as "We approve the following:", goes on in the list directly below it.

import { isLine } from '../../text/line-nodes.ts';
import type { BulletList, LineNode, OrderedList, RichBlock, RichDoc } from '../../text/rich-text.ts';
import { statedWords, struckIn } from '../../text/struck.ts';
import type { Language } from '../language.ts';
import type { MeetingRecord } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { lineText, motionsIn, plainText, type RichNode } from './registers.ts';

export type List = BulletList | OrderedList;

/** A point of such a list, as plain text. */
export interface ListPoint {
  /** 0 unless the point is nested in another. */
  readonly depth: number;
  /** "•" or "3.". */
  readonly marker: string;
  readonly text: string;
}

const isList = (node: RichNode): node is List => node.type === 'bulletList' || node.type === 'orderedList';
const isBlank = (node: RichNode): boolean => node.type === 'paragraph' && plainText(node).trim() === '';

/** The lists that continue the decisions and motions of a text. An amended motion has none: its list is of the old wording. */
export function decisionLists(text: RichDoc): ReadonlyMap<LineNode, readonly List[]> {
  const found = new Map<LineNode, readonly List[]>();
  findLists(text, found);
  if (found.size > 0)
    for (const { motion, worded } of motionsIn(text)) if (worded !== motion) found.delete(motion);
  return found;
}

/** Empty lines above a list do not count. */
function findLists(node: RichNode, found: Map<LineNode, readonly List[]>): void {
  const children: readonly RichNode[] = ('content' in node && node.content) || [];
  children.forEach((child, at) => {
    if (child.type !== 'decision' && child.type !== 'motion') findLists(child, found);
    else if (/[:：]\s*$/u.test(plainText(child))) {
      const below = children.slice(at + 1);
      const run = below.slice(
        Math.max(
          0,
          below.findIndex((each) => !isBlank(each)),
        ),
      );
      const end = run.findIndex((each) => !isList(each));
      const lists = (end < 0 ? run : run.slice(0, end)).filter(isList);
      if (lists.length > 0) found.set(child, lists);
    }
  });
}

/** The points that continue the decisions of a meeting, in reading order and without the empty ones. */
export function decisionPoints({ days, meta }: MeetingRecord): ReadonlyMap<LineNode, readonly ListPoint[]> {
  const all = agendaItems(days).flatMap(({ prep, minutes }) => [
    ...decisionLists(prep),
    ...decisionLists(minutes),
  ]);
  return new Map(all.map(([line, lists]) => [line, pointsOf(lists, meta.language ?? 'en', 0)]));
}

function wordsOf(block: RichBlock, language: Language): string {
  if (isLine(block)) return lineText(block, language);
  return block.type === 'paragraph'
    ? statedWords(block.content, struckIn(language))
    : plainText(block).replaceAll('\n', ' ');
}

function pointsOf(lists: readonly List[], language: Language, depth: number): readonly ListPoint[] {
  return lists.flatMap((list) =>
    list.content.flatMap(({ content }, at) => {
      const marker = list.type === 'orderedList' ? `${list.attrs.start + at}.` : '•';
      const text = content
        .flatMap((block) => (isList(block) ? [] : wordsOf(block, language)))
        .join(' ')
        .trim();
      return [
        ...(text ? [{ depth, marker, text }] : []),
        ...pointsOf(content.filter(isList), language, depth + 1),
      ];
    }),
  );
}

/** A decision's words with a line for each of its points, as for a table's cell or the clipboard. */
export function withPoints(text: string, points: readonly ListPoint[] = []): string {
  return [text, ...points.map((point) => `${'  '.repeat(point.depth)}${point.marker} ${point.text}`)].join(
    '\n',
  );
}
