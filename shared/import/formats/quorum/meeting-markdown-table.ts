// Tables that are HTML around cells of Markdown (shared/publish/markdown/markdown-table.ts): their tags come as blocks of HTML between
// the blocks of the cells.

import type { RichBlock } from '../../../text/rich-text.ts';
import type { MarkdownBlock } from './meeting-markdown-tree.ts';

export interface HtmlTable {
  readonly kind: 'html-table';
  readonly header: boolean;
  /** Cells as the blocks in them. */
  readonly rows: readonly (readonly (readonly MarkdownBlock[])[])[];
}

/** The blocks with each such table as one. A table without an end goes to the end. */
export function withHtmlTables(blocks: readonly MarkdownBlock[]): readonly (MarkdownBlock | HtmlTable)[] {
  const whole: (MarkdownBlock | HtmlTable)[] = [];
  for (let at = 0; at < blocks.length; at += 1) {
    const block = blocks[at];
    if (block === undefined) continue;
    if (!opensTable(block)) {
      whole.push(block);
      continue;
    }
    const end = endOfTable(blocks, at);
    whole.push(tableOf(blocks.slice(at, end + 1)));
    at = end;
  }
  return whole;
}

function opensTable(block: MarkdownBlock): boolean {
  return block.kind === 'html' && /^\s*<table>/.test(block.text);
}

function endOfTable(blocks: readonly MarkdownBlock[], start: number): number {
  let open = 0;
  for (let at = start; at < blocks.length; at += 1) {
    const block = blocks[at];
    if (block?.kind !== 'html') continue;
    for (const [tag] of block.text.matchAll(/<\/?table>/g)) open += tag === '<table>' ? 1 : -1;
    if (open <= 0) return at;
  }
  return blocks.length - 1;
}

function tableOf(blocks: readonly MarkdownBlock[]): HtmlTable {
  const rows: MarkdownBlock[][][] = [];
  let header = false;
  let cell: MarkdownBlock[] | null = null;
  /** Tables within the cell: their tags are theirs. */
  let within = 0;
  for (const [index, block] of blocks.entries()) {
    const tags = block.kind === 'html' ? [...block.text.matchAll(/<(\/?)(table|tr|t[hd])>/g)] : [];
    const isInner = within > 0 || (index > 0 && opensTable(block));
    for (const [, end, name] of isInner ? tags : []) if (name === 'table') within += end ? -1 : 1;
    if (isInner || block.kind !== 'html') {
      cell?.push(block);
      continue;
    }
    for (const [, end, name] of tags) {
      if (name === 'tr' && !end) rows.push([]);
      if (name === 'th') header = true;
      if (name !== 'th' && name !== 'td') continue;
      cell = end ? null : [];
      if (cell) rows.at(-1)?.push(cell);
    }
  }
  return { kind: 'html-table', header, rows };
}

/** A table of cells; [] without any. */
export function tableBlock(header: boolean, rows: readonly (readonly RichBlock[][])[]): RichBlock[] {
  const content = rows
    .filter((cells) => cells.length > 0)
    .map((cells) => ({
      type: 'tableRow' as const,
      content: cells.map((blocks) => ({
        type: 'tableCell' as const,
        content: blocks.length === 0 ? [{ type: 'paragraph' as const }] : blocks,
      })),
    }));
  return content.length === 0 ? [] : [{ type: 'table', attrs: { header }, content }];
}
