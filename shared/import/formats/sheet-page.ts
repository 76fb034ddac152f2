// Rows of a spreadsheet as a page: a title and facts above the column headings, then the table.

import { type Row, readCells } from '../../text/table-cells.ts';
import { MOST_COLUMNS, tableOf } from '../paste/paste-rows.ts';
import { findHeader, headerOf, zoneOfTable } from '../recognise/columns.ts';
import { isDateLine } from '../recognise/dates/read-dates.ts';
import { namesMeeting } from '../recognise/outline/find-title.ts';
import { zoneOf } from '../recognise/vocabulary.ts';
import { MAX_NODES, TooComplex } from '../tree/html-tree.ts';
import type { Page, PagePart, PageRow } from '../tree/page.ts';
import { headingPart, textPart } from '../tree/sections.ts';

export const SEPARATORS: readonly string[] = ['\t', ';', ',', '|'];
/** What the exporting program says of the file: a comment with a label, or a stamp. */
const REMARK =
  /^(?:#|\/\/)[^:]{1,30}:|^[#/ ]*(?:exported|generated|printed|downloaded|exportiert|exporté|exportado)(?: ?:| (?:by|on|at|from|am|le|el) )/i;

/** Empties Excel's "sep=;" line and a code fence around the rows. Lines keep their numbers. */
export function withoutWrapping(written: string): string {
  return written
    .replace(/\r\n?/g, '\n')
    .replace(/^"?sep=."?$/im, '')
    .replace(/^```\w*(\n.*\n)```\n?$/s, '$1');
}

export function readCsvPage(written: string): Page {
  // Excel saves rows that are only formatted, too.
  const text = withoutWrapping(written)
    .replace(/^[,;\t]+$/gm, '')
    .replace(/(?<!\n)\n+$/, '\n');
  const score = (separator: string): number => {
    const rows = readCells(text.slice(0, 20_000), separator).filter(
      ({ cells }) => cells.length > 1 && cells.length <= MOST_COLUMNS,
    );
    return rows.length + (rows.some(isHeader) ? 20_000 : 0);
  };
  const separator = SEPARATORS.reduce((best, other) => (score(other) > score(best) ? other : best));
  if (text.split(/\n/, MAX_NODES).length + text.split(separator, MAX_NODES).length > MAX_NODES)
    throw new TooComplex('cells', MAX_NODES);
  return { title: '', parts: sheetParts(readCells(text, separator)) };
}

export function sheetParts(all: readonly Row[]): PagePart[] {
  const used = new Set(all.flatMap(({ cells }) => cells.flatMap((cell, i) => (cell === '' ? [] : [i]))));
  const rows = all
    .filter(({ cells }) => cells.some(Boolean))
    .map(({ line, cells }) => ({ line, cells: cells.filter((_, i) => used.has(i)) }));
  const header = rows.slice(0, 50).findIndex(isHeader);
  const wide = rows.findIndex(
    ({ cells }) => cells.filter(Boolean).length > 1 && zoneOf(cells[0] ?? '') === null,
  );
  const start = header >= 0 ? header : wide >= 0 ? wide : rows.length;
  const above = rows.slice(0, start).flatMap(factParts);
  if (start === rows.length) return above;
  const table = tableOf(rows.slice(start));
  const headed = { ...table, rows: table.rows.map((row, i) => (i === 0 && header >= 0 ? asHead(row) : row)) };
  const isAgenda = zoneOfTable(headed, null) === null && findHeader(headed)?.includes('topic');
  return [...above, ...(isAgenda ? [headingPart('Agenda', 2, table.line)] : []), headed];
}

function asHead(row: PageRow): PageRow {
  return { ...row, cells: row.cells.map((cell) => ({ ...cell, head: true })) };
}

export function isHeader(row: Row): boolean {
  if (row.cells.length > MOST_COLUMNS) return false;
  const columns = tableOf([row]).rows.flatMap((one) => headerOf(asHead(one)) ?? []);
  return (
    (['topic', 'name', 'action', 'actions'] as const).some((column) => columns.includes(column)) &&
    !row.cells.some(isDateLine)
  );
}

/** "Date | 1 July 2025 | Room | B2" is two labelled lines. */
function factParts({ line, cells }: Row): PagePart[] {
  const whole = cells.filter(Boolean).join(', ');
  if (REMARK.test(whole) && !namesMeeting(whole.split(':', 1)[0] ?? ''))
    return [{ ...textPart(whole.replace(/^(?:#+|\/\/) ?/, ''), line), isMetadata: true }];
  const facts: string[][] = [];
  for (const cell of cells.filter(Boolean)) {
    const opens = zoneOf(cell) !== null || cell.endsWith(':') || isDateLine(cell);
    if (facts.length === 0 || (opens && facts.at(-1)?.length !== 1)) facts.push([cell]);
    else facts.at(-1)?.push(cell);
  }
  return facts.map(([label = '', ...values]) =>
    textPart(values.length === 0 ? label : `${label.replace(/:$/, '')}: ${values.join(', ')}`, line),
  );
}
