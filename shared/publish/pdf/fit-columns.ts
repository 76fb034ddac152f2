// Fits the columns of Quorum's own tables to their words. The layout's widths are where it starts; users' tables are fitted
// by layout/fit-table.ts.

import { descendants, isNumber, textOf } from '../layout/blocks.ts';
import { COLUMN_GAP, LONGEST_WORD, TABLE_POINTS } from '../layout/fit-table.ts';
import type { Block, BoxBlock, Row, TableBlock } from '../layout/model.ts';
import { type Measure, spanWidth, UNSPACED } from './line-breaks.ts';

export interface FittedTable extends TableBlock {
  /** The gap after each column, in points. */
  readonly gaps?: readonly number[];
}

/** In points, each with the gap after the column. */
interface Column {
  readonly planned: number;
  readonly longestWord: number;
  /** Holds most of the column's lines without wrapping. */
  readonly usualLine: number;
  readonly longestLine: number;
}

/** The first columns of the tables on a page line up, unless their words need more than this percentage. */
const NARROWEST_FIRST = 8;
/** A column that needs no more than this percentage, as for dates or lengths, does not wrap. */
const NARROW = 15;
/** In em. It is wider than in Word, because here the words reach the end of their column. */
const LEAST_GAP = 1.1;
/** Allows for kerning and rounding. */
const SLACK = 1.02;
const SPACE = new RegExp(`( |\\n|${UNSPACED.source})`, 'u');

/** A proposal's notes, which end its first cell and are set across the whole table. */
export function notesOf({ style }: TableBlock, { cells }: Row): BoxBlock | null {
  const last = cells[0]?.at(-1);
  return style === 'register' && last?.type === 'box' ? last : null;
}

/** Tables with the same headings, such as the days of an agenda, get the same columns. `width` is in points. */
export function fitColumns(blocks: readonly Block[], width: number, measure: Measure): readonly Block[] {
  const alike = new Map<string, TableBlock[]>();
  for (const block of blocks) {
    if (block.type !== 'table' || block.style === 'grid') continue;
    const key = block.header ? textOf(block.rows[0]?.cells.flat() ?? []) : block.style;
    alike.set(key, [...(alike.get(key) ?? []), block]);
  }
  const fitted = new Map<Block, FittedTable>(
    [...alike.values()].flatMap((all) => fitAlike(all, width, measure)),
  );
  return blocks.map((block) => fitted.get(block) ?? block);
}

function fitAlike(tables: readonly TableBlock[], width: number, measure: Measure): [Block, FittedTable][] {
  const [table] = tables;
  if (!table) return [];
  const body = tables.flatMap(({ rows, header }) => rows.slice(header ? 1 : 0));
  const rows = body.filter(({ cells }) => cells.length > 1);
  const shown = shownColumns(table, rows);
  const gaps = shown.map((index) => {
    const gap = Math.max((table.widths[index] ?? 0) * COLUMN_GAP.perPercent, LEAST_GAP);
    return (index === shown.at(-1) ? COLUMN_GAP.least : Math.min(gap, COLUMN_GAP.most)) * TABLE_POINTS;
  });
  const columns = shown.map((index, at): Column => {
    const points = (em: number): number => em * TABLE_POINTS * SLACK + (gaps[at] ?? 0);
    const cells = rows.map((row) =>
      measureCell(
        (row.cells[index] ?? []).filter((block) => block !== notesOf(table, row)),
        measure,
      ),
    );
    const head = measureCell(table.header ? (table.rows[0]?.cells[index] ?? []) : [], measure, true);
    const lines = cells.map(({ line }) => line).sort((a, b) => a - b);
    const [most = 0, longest = 0] = [lines[Math.floor(lines.length * 0.8)], lines.at(-1)];
    const word = cells.reduce((widest, cell) => Math.max(widest, cell.word), head.word);
    return {
      planned: (width * (table.widths[index] ?? 0)) / 100,
      longestWord: Math.max(points(word), at === 0 ? (width * NARROWEST_FIRST) / 100 : 0),
      usualLine: points(Math.max(head.line, longest < most * 1.25 ? longest : most)),
      longestLine: points(Math.max(longest, head.line)),
    };
  });
  const widths = shareOut(columns, width, table.style === 'register').map((each) => (100 * each) / width);
  const narrowed = (row: Row): Row =>
    row.cells.length > 1 ? { ...row, cells: shown.map((index) => row.cells[index] ?? []) } : row;
  return tables.map((each) => [each, { ...each, widths, gaps, rows: each.rows.map(narrowed) }]);
}

/** Leaves out empty columns, except in a list of action items: the importer reads its columns by their place. */
function shownColumns({ style, widths }: TableBlock, rows: readonly Row[]): readonly number[] {
  const all = widths.map((_, index) => index);
  const filled = all.filter((index) => rows.some(({ cells }) => cells[index]?.length));
  const [lead] = rows[0]?.cells[0] ?? [];
  const hasActions = lead?.type === 'paragraph' && lead.spans.some(({ tick }) => tick);
  return style !== 'register' || hasActions || filled.length < 2 ? all : filled;
}

/** The longest word and the longest line of a cell, in em. A very long word is no reason to widen a column. */
function measureCell(cell: readonly Block[], measure: Measure, isBold = false) {
  const longest = { word: 0, line: 0 };
  for (const block of descendants(cell)) {
    let [word, letters, line] = [0, 0, 0];
    const endWord = (): void => {
      if (letters <= LONGEST_WORD) longest.word = Math.max(longest.word, word);
      [word, letters] = [0, 0];
    };
    for (const span of 'spans' in block ? block.spans : []) {
      for (const [at, text] of (span.tick ? ['☐'] : span.text.split(SPACE)).entries()) {
        const width = spanWidth({ ...span, text, bold: isBold || span.bold === true }, measure);
        line = text === '\n' ? 0 : line + width;
        longest.line = Math.max(longest.line, line);
        if (at % 2 === 1) endWord();
        else [word, letters] = [word + width, letters + text.length];
      }
    }
    endWord();
  }
  return longest;
}

/** Gives the width out in rounds, the most urgent need first. Within a round, the column that lacks least is served first. */
function shareOut(columns: readonly Column[], width: number, followsText: boolean): readonly number[] {
  const main = columns.reduce((widest, column) => (column.planned > widest.planned ? column : widest));
  const forText: readonly ((column: Column) => number)[] = [
    ({ usualLine, longestLine, planned }) =>
      longestLine <= (width * NARROW) / 100 ? longestLine : Math.min(usualLine, planned),
    (column) => (column === main ? Math.max(main.usualLine, Math.min(main.longestLine, main.planned)) : 0),
    ({ usualLine }) => usualLine,
    ({ longestLine }) => longestLine,
  ];
  const rounds: typeof forText = [
    ({ longestWord }) => longestWord,
    ...(followsText ? forText : []),
    ({ planned }) => planned,
    () => width,
  ];
  const shares = columns.map((column) => ({ column, width: 0 }));
  let free = width;
  for (const need of rounds) {
    const lack = (share: (typeof shares)[number]): number => Math.max(0, need(share.column) - share.width);
    for (const [served, share] of shares.toSorted((a, b) => lack(a) - lack(b)).entries()) {
      const more = Math.min(lack(share), free / (shares.length - served));
      share.width += more;
      free -= more;
    }
  }
  return shares.map((share) => share.width);
}

/** The columns of a user's table that are aligned at their end: numbers, with a few entries such as "N/A" among them. */
export function numberColumns({ rows, header }: TableBlock): readonly boolean[] {
  return (rows[0]?.cells ?? []).map((_, column) => {
    const texts = rows.slice(header ? 1 : 0).map((row) => textOf(row.cells[column] ?? []));
    const numbers = texts.filter(isNumber).length;
    // A sentence counts against the numbers more than a placeholder does.
    const against = texts
      .filter((text) => text !== '' && !isNumber(text))
      .reduce((sum, text) => sum + (text.length > 12 ? 3 : 1), 0);
    return column > 0 && numbers > 0 && numbers >= against;
  });
}
