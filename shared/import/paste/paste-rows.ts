// Pasted text taken apart: rows of cells where it is a table (tabs of a spreadsheet, pipes, separated values under column
// headings), else lines with their depth. Linear in the length of the text. Knows no agendas beyond their column headings.

import { type Row, readCells } from '../../text/table-cells.ts';
import { isDelimiterRow, isPipeRow, splitPipeRow } from '../formats/pipe-rows.ts';
import { headerOf } from '../recognise/columns.ts';
import { element, type HtmlNode, TooComplex } from '../tree/html-tree.ts';
import { type PageTable, pageCell } from '../tree/page.ts';

export interface TextLine {
  readonly line: number;
  /** Without what makes it a point of a list or a heading. */
  readonly text: string;
  /** Stands under the line before it. */
  readonly isInner: boolean;
  readonly isHeading: boolean;
  readonly isListed: boolean;
  /** Its words, where it is a line of a page. */
  readonly nodes?: readonly HtmlNode[];
}

export type PastedParts =
  | { readonly kind: 'table'; readonly table: PageTable }
  | { readonly kind: 'lines'; readonly lines: readonly TextLine[] };

export type ReadCell = (cell: string, line: number) => readonly HtmlNode[];

/** Throws `TooComplex` for a table that is wider than any. `readPiped` reads the cells between pipes. */
export function pastedParts(pasted: string, readPiped: ReadCell = cellNodes): PastedParts {
  const text = pasted.replace(/\r\n?/g, '\n').replace(/[\0\ufeff]/g, '');
  const piped = pipeRows(text);
  if (piped) return { kind: 'table', table: tableOf(piped, readPiped) };
  const rows = tabRows(text) ?? valueRows(text);
  return rows ? { kind: 'table', table: tableOf(rows) } : { kind: 'lines', lines: linesOf(text) };
}

/** Tabs at the head of lines only are those of a list. */
function tabRows(text: string): readonly Row[] | null {
  return /[^\t\n]\t/.test(text) ? readCells(text, '\t') : null;
}

function valueRows(text: string): readonly Row[] | null {
  const head = text.slice(0, 2000).trimStart().split('\n', 1)[0] ?? '';
  const separator = [';', ','].find((one) => tableOf(readCells(head, one)).rows.some(headerOf));
  return separator ? readCells(text, separator) : null;
}

function pipeRows(text: string): readonly Row[] | null {
  // Headings of a wiki's own markup stand between double ones.
  const lines = text.split('\n').map((line) => (/^\s*\|\|/.test(line) ? line.replaceAll('||', '|') : line));
  if (!lines.some(isDelimiterRow) && !lines.every((line) => /^\s*(?:\|.*\|\s*)?$/.test(line))) return null;
  return lines.flatMap((line, i): Row[] => {
    if (line.trim() === '' || isDelimiterRow(line)) return [];
    return [{ line: i + 1, cells: isPipeRow(line) ? splitPipeRow(line) : [line.trim()] }];
  });
}

export const MOST_COLUMNS = 200;

export function tableOf(rows: readonly Row[], readCell: ReadCell = cellNodes): PageTable {
  if (rows.some(({ cells }) => cells.length > MOST_COLUMNS)) throw new TooComplex('columns', MOST_COLUMNS);
  return {
    kind: 'table',
    line: rows[0]?.line ?? 1,
    rows: rows.map(({ line, cells }) => ({
      line,
      cells: cells.map((cell) => pageCell(readCell(cell, line), line)),
    })),
  };
}

function cellNodes(cell: string, line: number): readonly HtmlNode[] {
  return cell
    .split('\n')
    .flatMap((text, i): HtmlNode[] => [
      ...(i === 0 ? [] : [element('br', [], line + i)]),
      { type: 'text', text },
    ]);
}

const POINT = /^(?:[•◦▪]|(?:[-*–]|\d{1,3}[.)])(?=\s)|\[[ xX]?\])\s*(?:\[[ xX]?\]\s+)?/;
const HEADING = /^#{1,6}\s+/;

function linesOf(text: string): readonly TextLine[] {
  const lines = text.split('\n').flatMap((written, i) => {
    const plain = written.trim();
    if (plain === '') return [];
    const indent = written.length - written.trimStart().length + (written.startsWith('\t') ? 1 : 0);
    const isHeading = HEADING.test(plain);
    const words = plain
      .replace(HEADING, '')
      .replace(POINT, '')
      .replace(/^\*\*(.+)\*\*$/, '$1');
    return [{ line: i + 1, text: words.trim(), indent, isHeading, isListed: POINT.test(plain) }];
  });
  // A text that is indented as a whole has no inner lines for that.
  const least = lines.reduce((min, { indent }) => Math.min(min, indent), Number.POSITIVE_INFINITY);
  return lines.map(({ indent, ...line }) => ({ ...line, isInner: indent >= least + 2 }));
}
