// Plain text of the clipboard as what it stands for: bullets and numbers (nested by their indent), tasks, and rows between tabs.
// Pure. Words of a line stay as they are; the editor finds the addresses in them.

import { LimitError } from '../../../shared/base/limit-error.ts';
import { tickOf } from '../../../shared/grammar/markers.ts';
import { BULLET, findSigns, LETTERED } from '../../../shared/text/list-lines.ts';
import { findDates } from '../../../shared/text/list-numbers.ts';
import { readCells } from '../../../shared/text/table-cells.ts';
import { MOST_CELLS } from './even-tables.ts';

export interface PastedNode {
  readonly type: string;
  readonly attrs?: Readonly<Record<string, unknown>>;
  readonly content?: PastedNode[];
  readonly text?: string;
}

/** `null`: plain lines, as they are pasted anyway. */
export function textBlocks(text: string): PastedNode[] | null {
  const lines = text.split(/\r\n?|\n/).filter((line) => line.trim() !== '');
  if (lines.length < 2) return null;
  const rows = sheetRows(text);
  if (rows) return [table(rows)];
  if (!lines.some((line) => BULLET.test(line) || tickOf(line))) return null;
  const blocks: PastedNode[] = [];
  /** Lists that are open, the outermost first, by the indent of their items. */
  let open: {
    readonly indent: number;
    readonly list: PastedNode[];
    readonly type: string;
    readonly start: number;
  }[] = [];
  const unlisted = new Set([...dateLines(lines), ...findSigns(lines)]);
  for (const [index, line] of lines.entries()) {
    const depth = (/^[ \t]*/.exec(line)?.[0] ?? '').replaceAll('\t', '    ').length;
    if (open.length > 0 && LETTERED.test(line)) {
      while (open.length > 1 && depth < (open.at(-1)?.indent ?? 0)) open.pop();
      open
        .at(-1)
        ?.list.at(-1)
        ?.content?.push(paragraph(line.trim().replace(/\s+/, ' ')));
      continue;
    }
    const [head = '', , bullet, number] = (!unlisted.has(index) && BULLET.exec(line)) || [];
    const words = line.slice(head.length).trim();
    const task = tickOf(words);
    if (task || (bullet === undefined && number === undefined)) {
      open = [];
      blocks.push(task ? action(words.slice(task.length), task.done) : paragraph(line));
      continue;
    }
    const type = number === undefined ? 'bulletList' : 'orderedList';
    while (open.length > 0 && depth < (open.at(-1)?.indent ?? 0)) open.pop();
    const last = open.at(-1);
    const skips = last && number !== undefined && last.start + last.list.length !== Number(number);
    if (!last || depth > last.indent || last.type !== type || skips) {
      if (last && depth <= last.indent) open.pop();
      const list: PastedNode[] = [];
      const attrs = number === undefined ? {} : { attrs: { start: Number(number) } };
      (open.at(-1)?.list.at(-1)?.content ?? blocks).push({ type, ...attrs, content: list });
      open.push({ indent: depth, list, type, start: Number(number) });
    }
    open.at(-1)?.list.push({ type: 'listItem', content: [paragraph(words)] });
  }
  return blocks;
}

/** The indexes of the lines that begin with a date such as "3. März". */
function dateLines(lines: readonly string[]): ReadonlySet<number> {
  const numbered = lines.flatMap((line, index) => {
    const [, number, words = ''] = /^\s*(\d+)\.\s+(.*)/.exec(line) ?? [];
    return number === undefined ? [] : { index, number: Number(number), words };
  });
  const dates = findDates(numbered);
  return new Set(numbered.filter((_, at) => dates[at]).map(({ index }) => index));
}

function paragraph(text: string): PastedNode {
  return { type: 'paragraph', ...(text !== '' && { content: [{ type: 'text', text }] }) };
}

function action(text: string, done: boolean): PastedNode {
  const status = done ? 'done' : 'open';
  return { type: 'actionItem', attrs: { status }, content: [paragraph(text)] };
}

/** `null` unless the text is a spreadsheet's rows. A tab that only indents, or follows a bullet, makes no columns. */
function sheetRows(text: string): (readonly string[])[] | null {
  if (!text.includes('\t')) return null;
  const all = readCells(text.replace(/\r\n?/g, '\n'), '\t', true).map(({ cells }) => cells);
  const rows = all.filter((cells) => cells.some(Boolean));
  const hasColumns = (cells: readonly string[]): boolean => cells.filter(Boolean).length > 1;
  const isPoint = (cells: readonly string[]): boolean =>
    BULLET.test(cells.join('\t')) && findSigns(cells.slice(0, 1)).size === 0;
  // The tabs at the very end are often trimmed.
  const isEven = rows.every(
    ({ length }, index) =>
      length === rows[0]?.length ||
      (index === rows.length - 1 && index > 1 && length < (rows[0]?.length ?? 0)),
  );
  const isSheet = isEven
    ? rows.some(hasColumns) && !rows.every(isPoint)
    : rows.every((cells) => hasColumns(cells) && !isPoint(cells));
  return isSheet ? all : null;
}

function table(rows: readonly (readonly string[])[]): PastedNode {
  const width = rows.reduce((most, { length }) => Math.max(most, length), 0);
  if (width * rows.length > MOST_CELLS) throw new LimitError('text');
  const content = rows.map((cells) => ({
    type: 'tableRow',
    content: Array.from({ length: width }, (_, i) => ({
      type: 'tableCell',
      content: (cells[i] ?? '').split('\n').map(paragraph),
    })),
  }));
  return { type: 'table', attrs: { header: false }, content };
}
