// Links the tickets that a laid-out document names. Fetched titles are in no record, so they are in no export.

import { hrefOfTicket, splitAtMentions } from '../../domain/tickets/mentions.ts';
import type { Tracker } from '../../domain/tickets/tracker.ts';
import { dim, spans } from './blocks.ts';
import type { Block, Span } from './model.ts';

export function linkSpans(parts: readonly Span[], tracker: Tracker | null): readonly Span[] {
  const mayLink = ({ href, to, webTo, code, note, tick }: Span): boolean =>
    !(href || to || webTo || code || note || tick);
  return splitAtMentions(parts, tracker, mayLink).map(({ ticket, ...span }) =>
    ticket ? { ...span, href: ticket } : span,
  );
}

/** The facts at the top are left alone: "Room #12" is no ticket. */
export function linkBlocks(blocks: readonly Block[], tracker: Tracker | null): readonly Block[] {
  if (!tracker) return blocks;
  const within = (inner: readonly Block[]): readonly Block[] => linkBlocks(inner, tracker);
  return blocks.map((block): Block => {
    if ('spans' in block) return { ...block, spans: linkSpans(block.spans, tracker) };
    if (block.type === 'list') return { ...block, items: block.items.map(within) };
    if (block.type === 'box') return { ...block, blocks: within(block.blocks) };
    if (block.type !== 'table' || block.style === 'facts') return block;
    return { ...block, rows: block.rows.map((row) => ({ ...row, cells: row.cells.map(within) })) };
  });
}

/** An item's Tickets field. */
export function ticketSpans(names: readonly string[], tracker: Tracker | null): readonly Span[] {
  return names.flatMap((name, index) => {
    const href = hrefOfTicket(name, tracker);
    return spans(dim(index > 0 ? ', ' : ''), { ...dim(name), ...(href && { href }) });
  });
}
