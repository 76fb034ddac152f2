// The rules of a well-set PDF, checked from the positions of its text. They know the words of growing-meetings.ts.

import { MARGIN, PAPER_SIZES } from '../../shared/publish/layout/pages.ts';
import type { Paper } from '../../shared/publish/publish-options.ts';
import type { PlacedLine } from './pdf-reading.ts';

/** The lines that stand side by side, from left to right. */
export interface PrintedRow extends PlacedLine {
  readonly parts: readonly PlacedLine[];
}

export function rowsOf(lines: readonly PlacedLine[]): readonly PrintedRow[] {
  const rows: PlacedLine[][] = [];
  for (const line of lines.toSorted((a, b) => a.page - b.page || a.bottom - b.bottom)) {
    const [first] = rows.at(-1) ?? [];
    if (first?.page === line.page && line.bottom - first.bottom < 3) rows.at(-1)?.push(line);
    else rows.push([line]);
  }
  return rows.flatMap((row) => {
    const parts = row.toSorted((a, b) => a.left - b.left);
    const [text, right] = [parts.map((part) => part.text).join(' '), parts.at(-1)?.right ?? 0];
    return parts[0] ? { ...parts[0], text, right, parts } : [];
  });
}

/** Where the text of a page ends, in points from its top. */
export const bottomOf = (paper: Paper): number => PAPER_SIZES[paper][1] - 60;
export const bodyOf = (lines: readonly PlacedLine[], paper: Paper): readonly PlacedLine[] =>
  lines.filter(({ top, bottom }) => bottom > MARGIN && top < bottomOf(paper));

/** The heading of a day or of another main part. */
const isLarge = ({ top, bottom }: PlacedLine): boolean => bottom - top > 14;
const INTRODUCES = /^(?:Moderator:|Label|Proposal \d|No\. |Time |Topic |Preparation|[\d.]+ Noted)/;
const ENTRY = /^(?:Day \d|\d+\.\d+ )/;

/** Says how the PDF breaks each rule that it breaks. */
export function brokenRules(lines: readonly PlacedLine[], paper: Paper): readonly string[] {
  const body = bodyOf(lines, paper);
  const rows = rowsOf(body);
  const numbers = [...new Set(rows.map(({ page }) => page))];
  const pages = numbers.map((number) => rows.filter(({ page }) => page === number));
  return [
    ...pages.slice(0, -1).flatMap((page) => [...pageEnd(page, paper)]),
    ...pages.filter((page) => /Close$/.test(page[1]?.text ?? '')).map(() => 'The close starts a page'),
    ...runningHeads(pages, lines),
    ...contents(body, rows, paper),
    ...signatures(rows),
    ...rows.filter(({ text }) => /^·|·$/.test(text)).map(({ text }) => `A dot is at an end of "${text}"`),
    ...body
      .filter(({ right }) => right > PAPER_SIZES[paper][0] - MARGIN + 1)
      .map(({ text }) => `"${text}" runs into the margin`),
  ];
}

function* pageEnd(rows: readonly PrintedRow[], paper: Paper): Generator<string> {
  const last = rows.at(-1);
  if (!last) return;
  if (isLarge(last) || INTRODUCES.test(last.text)) yield `"${last.text}" ends page ${last.page}`;
  if (last.bottom < bottomOf(paper) * 0.55) yield `Page ${last.page} is nearly half empty`;
}

function* runningHeads(pages: readonly (readonly PrintedRow[])[], lines: readonly PlacedLine[]) {
  let day: string | undefined;
  for (const [index, rows] of pages.entries()) {
    const days = new Set<string>();
    for (const row of rows) {
      if (isLarge(row)) day = /^Day \d/.exec(row.text)?.[0];
      if (day) days.add(day);
    }
    const head = lines.filter(({ page, bottom }) => page === index + 1 && bottom <= MARGIN);
    const named = head.flatMap(({ text }) => text.match(/Day \d/g) ?? []).join();
    if (index > 0 && named !== [...days].join())
      yield `Page ${index + 1} has "${[...days]}", but its head names "${named}"`;
  }
}

function* contents(lines: readonly PlacedLine[], rows: readonly PrintedRow[], paper: Paper) {
  const start = rows.findIndex(({ text }) => text === 'Contents');
  if (start < 0) return;
  const end = rows.findIndex((row, at) => at > start && isLarge(row));
  const listed = new Set(rows.slice(start + 1, end).flatMap(({ parts }) => parts));
  const columnOf = ({ page, left }: PlacedLine): number =>
    2 * page + Number(left > PAPER_SIZES[paper][0] / 2);
  const entries = lines
    .filter((line) => listed.has(line) && ENTRY.test(line.text))
    .toSorted((a, b) => columnOf(a) - columnOf(b) || a.top - b.top);
  const headings = rows.slice(end).filter(({ text }) => ENTRY.test(text));
  const name = ({ text }: PlacedLine): string => ENTRY.exec(text)?.[0].trim() ?? '';
  if (entries.map(name).join() !== headings.map(name).join())
    yield `The contents read ${entries.map(name).join(', ')}`;
  for (const [at, entry] of entries.entries()) {
    const next = entries[at + 1];
    if (entry.text.startsWith('Day') && next && columnOf(next) !== columnOf(entry))
      yield `${name(entry)} ends a column of the contents`;
    const beside = [...listed].filter(
      (line) => columnOf(line) === columnOf(entry) && Math.abs(line.bottom - entry.bottom) < 3,
    );
    const page = headings.find((heading) => name(heading) === name(entry))?.page;
    if (!` ${beside.at(-1)?.text}`.endsWith(` ${page}`))
      yield `The contents do not give page ${page} for ${name(entry)}`;
  }
}

function* signatures(rows: readonly PrintedRow[]): Generator<string> {
  const at = rows.findIndex((row) => isLarge(row) && row.text === 'Approval');
  if (at < 0) return;
  const page = rows[at]?.page;
  if (rows.some((row) => row.text.endsWith('Signature') && row.page !== page))
    yield 'The signatures are split';
  if (rows[at - 2]?.page !== page) yield 'The signatures have less than two lines of the minutes above them';
}
