// The texts of one item or proposal as blocks.

import type { RecordItem } from '../../domain/meeting.ts';
import { decisionLists, type List } from '../../domain/registers/decision-lists.ts';
import { motionsIn } from '../../domain/registers/registers.ts';
import { sayIn } from '../../domain/voting/motion-words.ts';
import type { WrittenVote } from '../../grammar/written-votes.ts';
import { isLine } from '../../text/line-nodes.ts';
import type { ImageNode, LineNode, RichBlock, RichDoc, RichInline } from '../../text/rich-text.ts';
import { safeHref } from '../../text/safe-href.ts';
import { isEmptyText } from '../cut-record.ts';
import { predates } from '../revisions.ts';
import { bold, dim, joined, paragraph, words } from './blocks.ts';
import type { Context, ItemReference } from './context.ts';
import { repeated } from './decision-list.ts';
import type { Line } from './line.ts';
import { describeLine } from './lines.ts';
import type { Block, Span } from './model.ts';
import { withBoldVotes, writtenResults } from './written-results.ts';

export interface PlacedLine extends Line {
  readonly anchor: string;
  readonly rowAnchor: string;
  readonly item: ItemReference | null;
  /** The line's id and item, if it stands in this meeting's texts. */
  readonly source?: { readonly id: string; readonly item: RecordItem['id'] };
  /** It is an action item of an earlier meeting. */
  readonly isReviewed?: true;
  /** The list that continues a decision. */
  readonly list?: readonly Block[];
}

/** The numbered lines laid out so far, by number. */
export type PlacedLines = Map<string, PlacedLine>;

export interface TextLayout {
  blocks(text: RichDoc): readonly Block[];
  /** The targets of the links in the texts so far, for paper. */
  linkNotes(): readonly Block[];
}

/** `level` is that of the heading above. `item` is `null` for a proposal, whose lines have no numbers. */
export function createTextLayout(
  context: Context,
  lines: PlacedLines,
  item: RecordItem | null,
  level: number,
): TextLayout {
  const links: string[] = [];
  const inline = (nodes: readonly RichInline[] = []): readonly Span[] =>
    withLinkNotes(withBoldVotes(nodes, votes).map(toSpan), links);
  let lastLevel = level;
  let isMinutes = false;
  let motions: ReturnType<typeof motionsIn> = [];
  let written: ReturnType<typeof writtenResults> = new Map();
  let votes: readonly WrittenVote[] = [];
  const laidOutLists = new Map<RichBlock, readonly Block[]>();
  const numbers = new Map<LineNode, string>();

  const line = (node: LineNode): Block => {
    votes = (node.type === 'motion' && written.get(node)) || [];
    const described = describeLine(node, {
      context,
      inline,
      room: (decision) => (item && isMinutes ? context.roomOf(item, decision) : ''),
      motions,
      votes,
    });
    const { number, slug, style, lead, content, details, register } = described;
    const [anchor, rowAnchor] = [`${slug}-${number.slice(1)}`, `${slug}-row-${number.slice(1)}`];
    const isFirst = item !== null && !lines.has(number);
    if (isFirst) {
      const source = { id: node.attrs.id, item: item.id };
      lines.set(number, { ...described, anchor, rowAnchor, source, item: placeOf(item, anchor, context) });
      numbers.set(node, number);
    }
    const isListed =
      isFirst && register !== null && context.options.summary && context.options.what === 'minutes';
    const label = { ...bold(item ? number : ''), ...(isListed && { webTo: rowAnchor }) };
    const blocks = [...paragraph(joined(' ', [lead, label, content])), ...details];
    return { type: 'box', style, ...(isFirst && { anchor }), blocks };
  };

  const nested = (parent: { readonly content: readonly RichBlock[] }): readonly Block[] =>
    parent.content.flatMap((node) => block(node, true));
  // Enter after the last point leaves an empty one.
  const list = (node: List, start: number | null): readonly Block[] => {
    const all = node.content.map(nested);
    const items = all.slice(0, all.findLastIndex(({ length }) => length > 0) + 1);
    const blocks: readonly Block[] = items.length > 0 ? [{ type: 'list', start, items }] : [];
    laidOutLists.set(node, blocks);
    return blocks;
  };
  const attachLists = (text: RichDoc): void => {
    for (const [node, lists] of decisionLists(text)) {
      const placed = lines.get(numbers.get(node) ?? '');
      const blocks = lists.flatMap((each) => laidOutLists.get(each) ?? []);
      if (placed) lines.set(placed.number, { ...placed, list: repeated(blocks) });
    }
  };
  const block = (node: RichBlock, isNested: boolean): readonly Block[] => {
    if (isLine(node)) return [line(node)];
    switch (node.type) {
      case 'paragraph':
        return paragraph(withBoldSpeaker(inline(node.content), context));
      case 'heading': {
        const spans = inline(node.content);
        // Headings in cells and lists are no part of the document's outline.
        if (isNested || paragraph(spans).length === 0)
          return paragraph(spans.map((span) => ({ ...span, bold: true })));
        lastLevel = Math.min(6, level + node.attrs.level, lastLevel + 1);
        return [{ type: 'heading', level: lastLevel, spans, isSubheading: true }];
      }
      case 'bulletList':
        return list(node, null);
      case 'orderedList':
        return list(node, node.attrs.start);
      case 'blockquote':
        return [{ type: 'box', style: 'quote', blocks: nested(node) }];
      case 'codeBlock': {
        const text = (node.content ?? []).map((part) => part.text).join('');
        return [{ type: 'code', text, language: node.attrs.language }];
      }
      case 'table': {
        const rows = node.content.map((row) => ({ cells: row.content.map(nested) }));
        return [{ type: 'table', style: 'grid', header: node.attrs.header, widths: [], rows }];
      }
      case 'horizontalRule':
        return [{ type: 'rule' }];
      case 'image':
        return image(node, context);
    }
  };

  return {
    blocks: (text) => {
      isMinutes = text === item?.minutes;
      motions = motionsIn(text);
      written = writtenResults(text, motions, sayIn(context.language));
      const blocks = isEmptyText(text) ? [] : text.content.flatMap((node) => block(node, item === null));
      if (!predates('decisionLists', context)) attachLists(text);
      return blocks;
    },
    linkNotes: () => paragraph(links.map((href, index) => `${index + 1}\u00a0${href}`).join('\n'), 'links'),
  };
}

function image({ attrs }: ImageNode, { pictures, sourceOf, t }: Context): readonly Block[] {
  const file = pictures.find(({ id }) => id === attrs.file);
  const alt = attrs.alt.trim() || (file?.name ?? '');
  const src = file && sourceOf(file);
  if (!file || !src) return paragraph(dim(`[${words(': ', t('image'), alt)}]`));
  return [{ type: 'image', src, alt: alt || t('image'), file: file.id, width: attrs.width }];
}

function toSpan(node: RichInline): Span {
  if (node.type === 'hardBreak') return { text: '\n' };
  const span: { -readonly [K in keyof Span]: Span[K] } = { text: node.text };
  for (const mark of node.marks ?? []) {
    const href = mark.type === 'link' ? safeHref(mark.attrs.href) : null;
    if (href !== null) span.href = href;
    if (mark.type !== 'link' && mark.type !== 'disputed') span[mark.type] = true;
  }
  return span;
}

/** Makes the speaker's name at a line's start bold. As in the editor, a name that has a format of its own keeps it. */
function withBoldSpeaker(spans: readonly Span[], { speakerLength }: Context): readonly Span[] {
  const [{ text, ...formats } = { text: '' }, ...rest] = spans;
  const length = Object.keys(formats).length === 0 ? speakerLength(text) : 0;
  return length === 0 ? spans : [bold(text.slice(0, length)), { text: text.slice(length) }, ...rest];
}

/** Adds a raised number after each link that does not show its target, and the target to `links`. */
function withLinkNotes(spans: readonly Span[], links: string[]): readonly Span[] {
  const bare = (address: string): string => address.trim().replace(/^(?:mailto:|tel:|https?:\/\/)|\/$/gu, '');
  return spans.flatMap((span, index) => {
    const { href, text } = span;
    if (href === undefined || spans[index + 1]?.href === href || bare(text) === bare(href)) return [span];
    return [span, { text: String(links.indexOf(href) + 1 || links.push(href)), note: href }];
  });
}

/** A break has no number and no heading, so tables name it by its title and lead to the line itself. */
function placeOf(item: RecordItem, anchor: string, context: Context): ItemReference | null {
  if (item.kind !== 'break') return context.referTo(item.id);
  const number = item.title.trim() || context.t('break');
  return { number, label: number, title: '', anchor };
}
