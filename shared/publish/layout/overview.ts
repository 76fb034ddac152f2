// The overview as blocks, and as lines for the formats that have no blocks.

import { joined, spans } from './blocks.ts';
import type { Context } from './context.ts';
import type { Block, Span } from './model.ts';
import { createTextLayout } from './rich-text.ts';

export function overviewBlocks(context: Context): readonly Block[] {
  const { overview } = context.record;
  if (!overview) return [];
  const text = createTextLayout(context, new Map(), null, 1);
  return [...text.blocks(overview), ...text.linkNotes()];
}

export interface OverviewLine {
  readonly kind: 'text' | 'bullet';
  readonly spans: readonly Span[];
}

/** The lines of each paragraph, list or table. What is nested in a point of a list continues that point. */
export function overviewLines(context: Context): readonly (readonly OverviewLine[])[] {
  return overviewBlocks(context)
    .map((block): readonly OverviewLine[] =>
      block.type === 'list' && block.start === null
        ? block.items.map((item) => ({ kind: 'bullet', spans: joined('\n', item.flatMap(linesOf)) }))
        : linesOf(block).map((line) => ({ kind: 'text', spans: line })),
    )
    .filter(({ length }) => length > 0);
}

function linesOf(block: Block): readonly (readonly Span[])[] {
  switch (block.type) {
    case 'paragraph':
      return block.style === 'links' ? [] : [block.spans.filter(({ note }) => !note)];
    case 'list':
      return block.items.map((item, index) =>
        spans(block.start === null ? '• ' : `${block.start + index}. `, joined('\n', item.flatMap(linesOf))),
      );
    case 'table':
      return block.rows.map(({ cells }) =>
        joined(
          ' | ',
          cells.map((cell) => joined(' ', cell.flatMap(linesOf))),
        ),
      );
    case 'box':
      return block.blocks.flatMap(linesOf);
    case 'code':
      return block.text.split('\n').map((text) => spans({ text, code: true }));
    default:
      return [];
  }
}
