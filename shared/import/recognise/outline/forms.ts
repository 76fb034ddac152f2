// Tables that only lay out a page, as in Word's templates, become the lines that they would be without their frame.
// A *form* is such a table of labels and values. A label's *zone* is what it announces, such as the date or the attendees.

import { readTime } from '../../../grammar/times.ts';
import { firstLine } from '../../tree/first-line.ts';
import { hasBlock } from '../../tree/html-text.ts';
import { textFor } from '../../tree/line-ids.ts';
import {
  filledCells,
  type PageCell,
  type PagePart,
  type PageRow,
  type PageTable,
  pageCell,
  partsOf,
} from '../../tree/page.ts';
import { textPart } from '../../tree/sections.ts';
import { paragraphNode } from '../agenda/agenda-draft.ts';
import { headerOf, isNumberCell } from '../columns.ts';
import { isDateLine } from '../dates/read-dates.ts';
import { columnOf, zoneOf } from '../vocabulary.ts';

export const TOPIC: RegExp =
  /^(?:(?:(?:sub)?topic|agenda item)(?: #?\d+)? ?:|(?:top|item|point|punto) ?\d{1,2}\b)/i;

const LONGEST_VALUE = 5000;

const asLabel = ({ text }: PageCell): string => text.replace(/ ?:?$/, ':');
const isLabel = ({ text }: PageCell): boolean =>
  zoneOf(text) !== null || columnOf(text) !== null || /^.{2,40}:$/.test(text);

/** The fields of a row in which labels and values take turns; none for any other row. */
function fieldsOf(row: PageRow): [PageCell, PageCell][] {
  const cells = filledCells(row);
  const fields = cells.flatMap((label, i): [PageCell, PageCell][] => {
    const value = cells[i + 1];
    return value && isLabel(label) && !isLabel(value) ? [[label, value]] : [];
  });
  return fields[0]?.[0] === cells[0] && cells.filter((cell) => !isLabel(cell)).length === fields.length
    ? fields
    : [];
}

/** Within a form, unknown words are labels too where they stand in a label's place. */
function pairsOf(row: PageRow): [PageCell, PageCell][] {
  const cells = filledCells(row);
  const pairs = cells.flatMap((label, i): [PageCell, PageCell][] => {
    const value = cells[i + 1];
    const fits = value && label.text.length <= 40 && (isLabel(label) || !isDateLine(value.text));
    return fits && i % 2 === 0 && (cells.length === 2 || !isLabel(value)) ? [[label, value]] : [];
  });
  return pairs.length * 2 === cells.length ? pairs : fieldsOf(row);
}

/** Whether it only tells one time in several places: its columns are a time, a place or time zone, and perhaps a day. */
export function isClockTable(part: PagePart): boolean {
  const heads =
    part.kind === 'table' && part.rows[0] ? filledCells(part.rows[0]).map(({ text }) => text) : [];
  const isPlace = (text: string): boolean =>
    /^(?:place|time-zone)$/.test(zoneOf(text) ?? '') || /^city$/i.test(text);
  const isWhen = (text: string): boolean =>
    /^(?:time|end|day|date)$/.test(columnOf(text.replace(/^local /i, '')) ?? '');
  return heads.some(isPlace) && heads.some(isWhen) && heads.every((text) => isPlace(text) || isWhen(text));
}

export function unfoldForms(parts: readonly PagePart[]): PagePart[] {
  return parts.flatMap((part, index) => (part.kind === 'table' ? unfold(part, index) : [part]));
}

/** A value may go on in the rows below its label, as a list of attendees does. */
function withWholeValues(rows: readonly PageRow[]): PageRow[] {
  const whole: PageRow[] = [];
  for (const row of rows) {
    const above = whole.at(-1);
    const fields = above && row.cells[0]?.text === '' ? fieldsOf(above) : [];
    const isMore = (cell: PageCell, i: number): boolean =>
      cell.text === '' ||
      (!isLabel(cell) &&
        fields.some(
          ([{ text }, value]) =>
            value === above?.cells[i] &&
            value.text.length < LONGEST_VALUE &&
            (zoneOf(text) ?? 'minutes') !== 'minutes',
        ));
    if (above && fields.length > 0 && row.cells.every(isMore)) {
      const cells = above.cells.map((cell, i) => {
        const more = row.cells[i];
        return more?.text ? pageCell([...cell.nodes, paragraphNode(more.nodes, more.line)], cell.line) : cell;
      });
      whole[whole.length - 1] = { ...above, cells };
    } else whole.push(row);
  }
  return whole;
}

function unfold(table: PageTable, index: number): PagePart[] {
  const rows = withWholeValues(table.rows);
  const end = rows.findIndex((row) => {
    const [first = '', second] = filledCells(row).map(({ text }) => text);
    const opens = second !== undefined && (isNumberCell(first) || readTime(first) !== null);
    return (
      opens ||
      (fieldsOf(row).length === 0 && headerOf(row) !== null) ||
      (row.cells.every(({ head }) => head) && filledCells(row).length > 2 && !first.endsWith(':'))
    );
  });
  const form = end < 0 ? rows : rows.slice(0, end);
  const fields = form.flatMap((row) =>
    row.cells.length === 4 && pairsOf(row).length === 2
      ? pairsOf(row).filter(([label]) => isLabel(label))
      : fieldsOf(row),
  );
  const hasTopic = fields.some(
    ([label]) => /^(?:agenda item|topic)/i.test(label.text) && TOPIC.test(asLabel(label)),
  );
  const hasFact = fields.some(
    ([label, value]) =>
      zoneOf(label.text) === 'attendees' || (zoneOf(label.text) === 'date' && /\d/.test(value.text)),
  );
  const isLetterhead =
    index === 0 &&
    end < 0 &&
    rows.length <= 2 &&
    (rows.every((row) => filledCells(row).length < 2) ||
      rows.flatMap(filledCells).some(({ text }) => isDateLine(text)));
  const isFrame = index < 3 && rows.every(({ cells }) => cells.length === 1);
  // A table with few fields holds data. One with a date or attendees describes the meeting only at the head of the page.
  const isForm = fields.length * 3 >= form.length && (hasTopic || (hasFact && index < 5));
  if (!(isLetterhead || isFrame || isForm)) return [table];
  const rest = rows.slice(form.length);
  return [...form.flatMap(rowParts), ...(rest[0] ? [{ ...table, line: rest[0].line, rows: rest }] : [])];
}

/** Bare text becomes a paragraph, or it would run into that of the next cell. */
const cellParts = ({ nodes, line }: PageCell): PagePart[] =>
  partsOf(nodes.some(hasBlock) ? nodes : [paragraphNode(nodes, line)], line);

function rowParts(row: PageRow): PagePart[] {
  const { line } = row;
  const fields = pairsOf(row);
  const [first, second] = fields;
  if (!first) return filledCells(row).flatMap(cellParts);
  if (second && TOPIC.test(asLabel(first[0])) && /^(?:presenter|speaker|lead):/i.test(asLabel(second[0])))
    return [
      textPart(
        fields.map(([label, value]) => `${asLabel(label)} ${value.text}`).join(' '),
        line,
        first[1].nodes,
      ),
    ];
  return fields.flatMap(([label, value]): PagePart[] => {
    const zone = TOPIC.test(asLabel(label)) ? null : zoneOf(label.text);
    // Details have labels of their own, each in its line.
    if (zone === 'logistics') return [textPart(asLabel(label), line, label.nodes), ...cellParts(value)];
    if (zone !== null && zone !== 'minutes')
      return [{ kind: 'table', line, rows: [{ line, cells: [label, value] }] }];
    const { first, rest } = firstLine(value.nodes);
    if (zone !== null || rest.length > 0) return [label, value].flatMap(cellParts);
    return partsOf([paragraphNode([textFor(label.nodes, `${asLabel(label)} `), ...first.nodes], line)], line);
  });
}
