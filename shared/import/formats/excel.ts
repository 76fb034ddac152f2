// Excel workbooks, through read-excel-file. Every sheet that shows is read; a finding's line is the number of its row.

import { strFromU8, strToU8 } from 'fflate';
import readWorkbook from 'read-excel-file/universal';
import { daysBetween } from '../../domain/calendar/zones.ts';
import { MINUTE } from '../../domain/time.ts';
import { inFont } from '../../text/symbol-fonts.ts';
import type { Row } from '../../text/table-cells.ts';
import { zoneOfTable } from '../recognise/columns.ts';
import { datesOf, LONGEST_MEETING } from '../recognise/dates/read-dates.ts';
import { TooComplex } from '../tree/html-tree.ts';
import type { Page, PagePart } from '../tree/page.ts';
import { headingPart, partText } from '../tree/sections.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { columnNumber, readViews, type SheetView, showUnits, withSigns } from './excel-xml.ts';
import { unseenFindings } from './margins.ts';
import { packXml, unpackXml } from './office-package.ts';
import { sheetParts } from './sheet-page.ts';

/** The library fills the whole rectangle up to the last cell. */
const LARGEST_GRID = 2_000_000;

export async function readPages(bytes: Uint8Array): Promise<Page[]> {
  const parts = unpackXml(bytes);
  const cells = [...parts.values()].reduce((sum, xml) => sum + gridSize(strFromU8(xml)), 0);
  if (cells > LARGEST_GRID) throw new TooComplex('cells', LARGEST_GRID);
  const withUnits = showUnits(strFromU8(parts.get('xl/styles.xml') ?? new Uint8Array()));
  for (const [name, xml] of parts)
    if (/\/worksheets\/|sharedStrings/.test(name))
      parts.set(name, strToU8(withSigns(withUnits(strFromU8(xml)))));
  const views = readViews(parts);
  const all = (await readWorkbook(packXml(parts))).flatMap(({ sheet, data }, index) => {
    const view = views[index];
    if (!view) return [];
    const { rows, unseen } = asShown(sheet, data, view);
    const own = sheetParts(rows);
    const head = own
      .filter(({ kind }) => kind === 'text')
      .slice(0, 4)
      .map(partText);
    return {
      sheet,
      own,
      findings: unseenFindings(unseen),
      date: [...head, sheet].map((text) => datesOf(text).first).find(Boolean),
    };
  });
  const sheets = all.filter(({ own }) => own.length > 0);
  const blank = all.filter(({ own }) => own.length === 0);
  // A sheet for each meeting. Any other sheet goes with the newest.
  const dated = sheets
    .filter(({ date }) => date)
    .sort((a, b) => String(b.date).localeCompare(String(a.date)));
  const isSeries = dated.every(({ date, own }, i) => {
    const later = dated[i - 1]?.date;
    return (
      !later || (date && daysBetween(date, later) > LONGEST_MEETING && isAlike(own, dated[0]?.own ?? []))
    );
  });
  const earlier = isSeries ? dated.slice(1) : [];
  const newest = sheets.filter((one) => !earlier.includes(one));
  const titleOf = ({ sheet = '' } = {}): string => (earlier.length > 0 && datesOf(sheet).first ? sheet : '');
  const read = newest
    .sort((a, b) => Number(hasHeader(b.own)) - Number(hasHeader(a.own)))
    .flatMap(({ sheet, own }, index) => {
      if (newest.length === 1) return own;
      // The title and the facts above the first table are those of the whole meeting.
      const agenda = index === 0 ? own.filter(({ kind }) => kind === 'heading') : [];
      return own.toSpliced(index === 0 ? -1 : 0, 0, headingPart(sheet, 2, 1), ...agenda);
    });
  return [
    {
      title: titleOf(dated[0]),
      parts: read,
      findings: [...newest, ...blank].flatMap(({ findings }) => findings),
    },
    ...earlier.map((one) => ({ title: titleOf(one), parts: one.own, findings: one.findings })),
  ];
}

/** The rows without their hidden cells, which are listed with the comments. */
function asShown(
  sheet: string,
  data: readonly unknown[][],
  view: SheetView,
): { rows: Row[]; unseen: Unseen[] } {
  const written = data.map((row, y) =>
    row.map((cell, x) => inFont(cellText(cell), cell ? view.fontOf(y + 1, x + 1) : '')),
  );
  const unseen = view.comments.map(({ row, column, text }): Unseen => {
    const cells = (written[row - 1] ?? []).map((cell) => cell.replace(/(?<=^.{40}).+/su, '…'));
    const about = [...new Set([cells.find(Boolean), cells[column - 1]])].filter(Boolean).join(' › ');
    return { kind: 'comment', line: row, text: about ? `${about}: ${text}` : text };
  });
  const hide = (line: number | null, cells: readonly string[]): void => {
    const text = cells.filter(Boolean).join(' | ');
    if (text !== '') unseen.push({ kind: 'hidden', line, text: `${sheet}: ${text}` });
  };
  if (view.isHidden) hide(null, written.flat());
  const rows = (view.isHidden ? [] : written).map((cells, y) => {
    const isHidden = (cell: string, x: number): boolean => cell !== '' && view.hides(y + 1, x + 1);
    hide(y + 1, cells.filter(isHidden));
    return { line: y + 1, cells: cells.map((cell, x) => (isHidden(cell, x) ? '' : cell)) };
  });
  return { rows, unseen };
}

function hasHeader(parts: readonly PagePart[]): boolean {
  return parts.some((part) => part.kind === 'table' && part.rows[0]?.cells[0]?.head);
}

/** A dated list of tasks beside the minutes is no meeting. */
function isAlike(...sheets: (readonly PagePart[])[]): boolean {
  const tables = sheets.map((parts) => parts.find((part) => part.kind === 'table'));
  return new Set(tables.map((table) => table && zoneOfTable(table, 'agenda'))).size === 1;
}

function gridSize(xml: string): number {
  let [columns, rows] = [1, 0];
  for (const [, letters = '', row] of xml.matchAll(/\sr\s*=\s*["']([A-Z]*)(\d+)["']/g)) {
    columns = Math.max(columns, columnNumber(letters));
    rows = Math.max(rows, Number(row));
  }
  return columns * rows;
}

/** Excel stores a time of day as a fraction of a day at its epoch, which is in 1899 or 1904. */
function cellText(value: unknown): string {
  if (!(value instanceof Date)) return String(value ?? '').trim();
  const [date = '', time = ''] = new Date(Math.round(value.getTime() / MINUTE) * MINUTE)
    .toISOString()
    .slice(0, 16)
    .split('T');
  if (date < '1905') return time;
  return time === '00:00' ? date : `${date} ${time}`;
}
