// Splits a document into runs of pages with one orientation and one running head, for PDF and Word.

import type { Paper } from '../publish-options.ts';
import { childrenOf, descendants, estimateLines, paragraph, spans } from './blocks.ts';
import { fitTable, isTooWide } from './fit-table.ts';
import type { Block, ListBlock, Printable } from './model.ts';

/** In points. */
export const PAPER_SIZES: Readonly<Record<Paper, readonly [width: number, height: number]>> = {
  A4: [595.28, 841.89],
  Letter: [612, 792],
};
export const MARGIN = 56.7;
export const INDENT = 16;
/** Deeper levels are printed at this one: Word has nine, and the words need the width. */
const MAX_DEPTH = 8;

export interface PageRun {
  readonly landscape: boolean;
  readonly runningHead: string;
  /** Of the text, in points. */
  readonly width: number;
  /** The most that a picture may take. */
  readonly height: number;
  readonly blocks: readonly Block[];
}

export function paginate({ blocks, paper }: Printable): readonly PageRun[] {
  const widthOf = (landscape: boolean): number => PAPER_SIZES[paper][landscape ? 1 : 0] - 2 * MARGIN;
  const isWide = (block: Block): boolean =>
    descendants([block]).some(
      (each) => each.type === 'table' && each.style === 'grid' && isTooWide(each, widthOf(false)),
    );
  let run = { landscape: false, runningHead: '', blocks: [] as Block[] };
  const runs = [run];
  for (const block of blocks) {
    const runningHead = block.type === 'heading' ? block.runningHead : undefined;
    // The rest of the item stays on the turned page.
    const anchor = block.type === 'heading' && block.anchor;
    // So do the next meetings, which would stand alone on an upright one.
    const landscape = isWide(block) || (run.landscape && (!anchor || anchor === 'next-meetings'));
    if (runningHead !== undefined || landscape !== run.landscape) {
      const moved = landscape ? run.blocks.splice(introductionAt(run.blocks)) : [];
      const before = runs.at(-2);
      const continues =
        landscape && run.blocks.length === 0 && before?.landscape && before.runningHead === run.runningHead;
      if (continues) runs.pop();
      run = continues ? before : { landscape, runningHead: runningHead ?? run.runningHead, blocks: [] };
      if (!continues) runs.push(run);
      run.blocks.push(...moved);
    }
    run.blocks.push(block);
  }
  return runs
    .filter((each) => each.blocks.length > 0)
    .map((each) => ({
      ...each,
      width: widthOf(each.landscape),
      height: widthOf(!each.landscape) * 0.8,
      blocks: fitBlocks(each.blocks, widthOf(each.landscape), 0),
    }));
}

/** Where the headings and the few lines begin that introduce a table after `blocks`. */
function introductionAt(blocks: readonly Block[]): number {
  const leads = (block: Block | undefined): boolean =>
    block?.type === 'heading' || (block?.type === 'paragraph' && block.style === 'section');
  let at = blocks.findLastIndex(leads);
  if (at < 0 || estimateLines(blocks.slice(at), 95) > 6) return blocks.length;
  while (leads(blocks[at - 1])) at -= 1;
  return at;
}

/** The items of a list that is too deep to indent, each with its number or bullet as text. */
function withTypedMarkers({ start, items }: ListBlock): readonly Block[] {
  return items.flatMap((item, index) => {
    const marker = start === null ? '• ' : `${start + index}. `;
    const [first, ...rest] = item;
    return first?.type === 'paragraph'
      ? [{ ...first, spans: spans(marker, first.spans) }, ...rest]
      : [...paragraph(marker), ...item];
  });
}

function fitBlocks(blocks: readonly Block[], width: number, depth: number): readonly Block[] {
  return blocks.flatMap((block): readonly Block[] => {
    // Pages have footnotes instead.
    if (block.type === 'paragraph' && block.style === 'links') return [];
    const children = childrenOf(block);
    const isLine = block.type === 'box' && block.anchor !== undefined;
    if (depth >= MAX_DEPTH && block.type === 'list') return fitBlocks(withTypedMarkers(block), width, depth);
    if (depth >= MAX_DEPTH && children.length > 0 && !isLine) return fitBlocks(children, width, depth);
    const indented = (inner: readonly Block[]) =>
      fitBlocks(inner, Math.max(INDENT, width - INDENT), depth + 1);
    if (block.type === 'box') return [{ ...block, blocks: indented(block.blocks) }];
    if (block.type === 'list') return [{ ...block, items: block.items.map(indented) }];
    if (block.type !== 'table') return [block];
    return (block.style === 'grid' ? fitTable(block, width) : [block]).map((table) => ({
      ...table,
      rows: table.rows.map((row) => ({
        ...row,
        cells: row.cells.map((cell, column) =>
          fitBlocks(cell, (width * (table.widths[column] ?? 100)) / 100, depth + 2),
        ),
      })),
    }));
  });
}
