// Decides which blocks of the PDF must not end a page.
// A heading, a label or a moderator's row stays with what it introduces.

import { estimateLines, textOf, textOfSpans } from '../layout/blocks.ts';
import type { Block, ParagraphBlock, Row, TableBlock } from '../layout/model.ts';

export interface Keep {
  /** The block stays on the page of the block after it. */
  readonly sticky?: true;
  /** The block's last line goes to the next page unless this many points are free below it. */
  readonly reserve?: number;
  /** The part holds a line with a `reserve`. Typst heeds that only in what may break. */
  readonly tall?: true;
}

/** A block, the row of a table, or the entry of a list. */
type Part = Block | Row | readonly Block[];
export type Keeps = ReadonlyMap<Part, Keep>;

/** Anything taller may break across pages. */
export const KEEP_LINES = 12;
export const POINTS_PER_CHARACTER = 5.2;
/** The heights in points are generous: too much only moves a line early. */
const LINE_POINTS = 16;
const ROW_POINTS = 12;
const FORM_ROW_POINTS = 24;
const FORM_NAME_POINTS = 140;
const HEADING_POINTS = 45;
/** The most blocks that stick together. More would leave much of a page empty. */
const LONGEST_CHAIN = 6;
const SHORT_ENTRY_LINES = 4;
const LONGEST_LABEL = 200;
/** The least of the minutes that shares a page with the signatures. */
const LINES_BEFORE_FORM = 2;

const linesOf = (blocks: readonly Block[], width: number): number =>
  estimateLines(blocks, width / POINTS_PER_CHARACTER);

const cellLines = ({ widths }: TableBlock, { cells }: Row, width: number): readonly number[] =>
  cells.map((cell, at) => linesOf(cell, cells.length === 1 ? width : (width * (widths[at] ?? 100)) / 115));

const rowHeight = (table: TableBlock, row: Row, width: number): number =>
  Math.min(Math.max(1, ...cellLines(table, row, width)), KEEP_LINES) * LINE_POINTS +
  (table.style === 'form' ? FORM_ROW_POINTS : ROW_POINTS);

/** Signatures stay on one page, unless there are too many for that. */
export const isShortForm = (table: TableBlock): boolean =>
  table.style === 'form' && linesOf([table], FORM_NAME_POINTS) <= 3 * KEEP_LINES;

const entryLines = (entry: readonly Block[], width: number): number =>
  entry.reduce((sum, block) => {
    if (block.type === 'paragraph') return sum + linesOf([block], width);
    if (block.type !== 'list') return Number.POSITIVE_INFINITY;
    return block.items.reduce((lines, item) => lines + Math.max(1, entryLines(item, width)), sum);
  }, 0);

/** The entry of a list stays on one page if it has only a few lines of text. */
export const isShortEntry = (entry: readonly Block[], width: number): boolean =>
  entryLines(entry, width) <= SHORT_ENTRY_LINES;

/** `width` is that of the text, in points. */
export function findKeeps(blocks: readonly Block[], width: number): Keeps {
  const keeps = new Map<Part, Keep>();
  const keep = (part: Part, how: Keep): void => void keeps.set(part, { ...keeps.get(part), ...how });

  const keepLabels = (siblings: readonly Block[]): void => {
    let chain = 0;
    for (const [at, block] of [...siblings.entries()].reverse()) {
      const next = siblings[at + 1];
      chain = next && chain < LONGEST_CHAIN && introduces(block, next) ? chain + 1 : 0;
      if (chain > 0) keep(block, { sticky: true });
      if (block.type === 'table') keepTitleRows(block);
      if (block.type === 'table') for (const { cells } of block.rows) cells.forEach(keepLabels);
      else if (block.type === 'list') block.items.forEach(keepLabels);
      else if (block.type === 'box') keepLabels(block.blocks);
    }
  };

  /** A row across one of Quorum's tables names the section or day of the rows below it. A day's close starts no page. */
  const keepTitleRows = (table: TableBlock): void => {
    if (table.style !== 'register') return;
    const [beforeClose, close] = table.rows.at(-1)?.shaded ? table.rows.slice(1).slice(-2) : [];
    const closeHeight = close ? rowHeight(table, close, width) : 0;
    if (beforeClose && close) {
      // The whole row moves with its time or number, which has one line.
      const below = rowHeight(table, beforeClose, width) - LINE_POINTS + closeHeight;
      keep(beforeClose, { tall: true });
      reserveAtEnd(beforeClose.cells.find((cell) => cell.length > 0) ?? [], below);
    }
    for (const [at, row] of table.rows.entries()) {
      const next = table.rows[at + 1];
      if (row.cells.length === 1 && next && next.cells.length > 1)
        reserveInRow(table, row, rowHeight(table, next, width) + (next === beforeClose ? closeHeight : 0));
    }
  };

  const reserveInRow = (table: TableBlock, row: Row, points: number): void => {
    const lines = cellLines(table, row, width);
    keep(row, { tall: true });
    reserveAtEnd(row.cells[lines.indexOf(Math.max(...lines))] ?? [], points + ROW_POINTS);
  };

  const reserveAtEnd = (siblings: readonly Block[], points: number): void => {
    const block = siblings.at(-1);
    keep(siblings, { tall: true });
    if (block?.type === 'paragraph' || block?.type === 'code') keep(block, { reserve: points });
    else if (block?.type === 'box' || block?.type === 'table') keep(block, { tall: true });
    const lastRow = block?.type === 'table' && block.rows.at(-1);
    if (lastRow) reserveInRow(block, lastRow, points);
    else if (block?.type === 'box') reserveAtEnd(block.blocks, points);
    else if (block?.type === 'list') {
      const [before, last = []] = [block.items.at(-2), block.items.at(-1)];
      if (before && linesOf(last, width) < LINES_BEFORE_FORM) reserveAtEnd(before, points + 2 * LINE_POINTS);
      reserveAtEnd(last, points);
    }
  };

  /** Short blocks go along whole with the signatures. Of a long one, only the end does. */
  const keepBeforeForm = (form: TableBlock, heading: number): void => {
    const rows = isShortForm(form) ? form.rows : form.rows.slice(0, 1);
    let points = rows.reduce((sum, row) => sum + rowHeight(form, row, width), HEADING_POINTS);
    let lines = 0;
    for (const block of blocks.slice(0, heading).slice(-LINES_BEFORE_FORM).reverse()) {
      const own = linesOf([block], width);
      if (lines >= LINES_BEFORE_FORM) return;
      if (own > SHORT_ENTRY_LINES && block.type !== 'image' && block.type !== 'heading') {
        reserveAtEnd([block], points);
        return;
      }
      keep(block, { sticky: true });
      lines += own;
      points += HEADING_POINTS;
    }
  };

  keepLabels(blocks);
  for (const [at, block] of blocks.entries())
    if (block.type === 'table' && block.style === 'form') keepBeforeForm(block, at - 1);
  return keeps;
}

/** Whether `block` is the heading or label of `next`. */
function introduces(block: Block, next: Block): boolean {
  const isSection = next.type === 'paragraph' && next.style === 'section';
  if (block.type === 'heading') {
    if (next.type === 'heading') return next.level > block.level;
    return block.level < 3 || !(isSection || (next.type === 'paragraph' && next.style === 'break'));
  }
  if (block.type === 'box')
    return block.style === 'strong' && next.type === 'list' && /[:：]\s*$/u.test(textOf([block]));
  if (block.type !== 'paragraph') return false;
  if (block.style === 'section') return !isSection && !(next.type === 'heading' && next.level < 3);
  if (block.style !== 'body') return block.style === 'label';
  const text = textOfSpans(block.spans).trim();
  if (text.length > LONGEST_LABEL || next.type === 'heading') return false;
  if (next.type === 'paragraph') return next.style === 'body' && isBold(block) && !isBold(next);
  return isBold(block) || /[:：]$/u.test(text) || (next.type === 'list' && text.length < LONGEST_LABEL / 2);
}

const isBold = ({ spans }: ParagraphBlock): boolean =>
  spans.every(({ text, bold }) => bold || !/[\p{L}\d]/u.test(text));
