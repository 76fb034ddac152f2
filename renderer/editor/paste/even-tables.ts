// Tables of other apps as simple ones: the places that a merged cell covers point to it, a table within a table is lines,
// and a frame around text (one column, as mails and pages have it) is no table.

import { LimitError } from '../../../shared/base/limit-error.ts';
import { type Place, placeCells } from '../../../shared/text/table-cells.ts';
import { LINE_SELECTOR } from '../nodes/attributes.ts';

/** In all tables of one paste. A merged cell counts for each place that it covers. */
export const MOST_CELLS = 50_000;

const isFilled = (part: Element): boolean => part.textContent.trim() !== '' || !!part.querySelector('figure');

/**
 * `fillsCells`: it is pasted into a table, where a blank row and a single column keep each value in its row.
 * Returns whether any cell points to a merged one.
 */
export function evenTables(page: Document, fillsCells: boolean): boolean {
  const tables = [...page.querySelectorAll('table')];
  const budget = { cells: MOST_CELLS };
  let hasPointers = false;
  // The innermost first.
  for (const table of tables.reverse()) {
    for (const caption of table.querySelectorAll('caption')) {
      table.before(...asParagraphs(page, caption));
      caption.remove();
    }
    const all = [...table.rows];
    const isSheet = fillsCells && tables.length === 1 && all.length > 1;
    const rows = new Set(isSheet ? all : all.filter(isFilled));
    const grid = placesOf(all, budget);
    if (!isSheet && all.every((row, index) => !rows.has(row) || isOneCell(grid[index])))
      table.replaceWith(
        ...[...rows].flatMap((row) => [...row.cells].flatMap((cell) => asParagraphs(page, cell))),
      );
    else if (table.parentElement?.closest('td, th'))
      table.replaceWith(...[...rows].flatMap((row) => linesOf(page, row)));
    else {
      const filled = new Set([...table.querySelectorAll('td, th')].filter(isFilled));
      for (const [index, row] of all.entries()) {
        if (!rows.has(row)) row.remove();
        else hasPointers = spread(row, grid[index] ?? [], filled) || hasPointers;
      }
    }
  }
  return hasPointers;
}

type Places = readonly (Place<HTMLTableCellElement> | undefined)[];

const isOneCell = (places: Places = []): boolean => places.every((place) => place?.cell === places[0]?.cell);

/** Throws `LimitError` when the budget is spent, before the places are made. */
export function placesOf(rows: readonly HTMLTableRowElement[], budget = { cells: MOST_CELLS }): Places[] {
  const spend = (cells: number): void => {
    budget.cells -= cells;
    if (budget.cells < 0) throw new LimitError('text');
  };
  // A cell ends with its row group at the latest.
  const ends = new Map(rows.map((row, index) => [row.parentNode, index + 1]));
  const grid = placeCells(
    rows.map((row) => [...row.cells]),
    (cell, top) => {
      const most = (ends.get(rows[top]?.parentNode ?? null) ?? 0) - top;
      const span = [Math.max(cell.colSpan, 1), Math.min(cell.rowSpan || most, most)] as const;
      spend(span[0] * span[1]);
      return span;
    },
  );
  // Short rows are filled up later.
  const width = grid.reduce((most, { length }) => Math.max(most, length), 0);
  for (const places of grid) spend(width - places.filter(Boolean).length);
  return grid;
}

/** Gives the row a cell for every place. Returns whether one of them is a pointer. */
function spread(row: Element, places: Places, filled: ReadonlySet<Element>): boolean {
  const pointers = places.map((place) => (place && filled.has(place.cell) ? place.pointer : ''));
  const cells = places.map((place, index) => {
    if (place?.pointer === '') return place.cell;
    const made = row.ownerDocument.createElement(place?.pointer === '←' ? place.cell.localName : 'td');
    made.append(pointers[index] ?? '');
    return made;
  });
  if (cells.length > row.childElementCount) row.replaceChildren(...cells);
  return pointers.some(Boolean);
}

/** Loose words among them get a paragraph, so that they do not run into what stands beside. */
function asParagraphs(page: Document, cell: Element): ChildNode[] {
  const isBlock = [...cell.children].some((child) =>
    /^(?:P|DIV|UL|OL|H[1-6]|TABLE|PRE|BLOCKQUOTE)$/.test(child.tagName),
  );
  if (isBlock) return [...cell.childNodes];
  const line = page.createElement('p');
  line.append(...cell.childNodes);
  return [line];
}

/** "cell | cell", with their marks and pictures. Cells that hold more than a line stay blocks. */
function linesOf(page: Document, row: HTMLTableRowElement): ChildNode[] {
  const cells = [...row.cells].filter(isFilled);
  if (row.querySelector(`ul, ol, pre, blockquote, figure, ${LINE_SELECTOR}`))
    return cells.flatMap((cell) => asParagraphs(page, cell));
  for (const part of row.querySelectorAll('p, div, br, hr, h1, h2, h3, h4, h5, h6'))
    part.replaceWith(' ', ...part.childNodes, ' ');
  const line = page.createElement('p');
  for (const [index, cell] of cells.entries()) line.append(index === 0 ? '' : ' | ', ...cell.childNodes);
  return [line];
}
