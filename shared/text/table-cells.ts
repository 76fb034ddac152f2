// Tables from elsewhere as plain rows of cells: separated values, and cells that span several places.

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
}

/** Longer cells than this are no cells: an open quote would take in the whole text. */
const LONGEST_CELL = 20_000;

/**
 * A cell with line ends, quotes or separators in it comes in quotes; a quote that is not closed is one of the text.
 * CSV libraries refuse such a quote, or let it swallow the rows below.
 */
export function readCells(text: string, separator: string, keepsBlank = false): readonly Row[] {
  const cell = new RegExp(
    `(?:"((?:[^"]|""){0,${LONGEST_CELL}})"|([^${separator}\\n]*))([${separator}\\n]|$)`,
    'g',
  );
  const rows: { line: number; cells: string[] }[] = [];
  let [line, isFirst] = [1, true];
  for (const [written, quoted, plain = '', end] of text.matchAll(cell)) {
    if (isFirst) rows.push({ line, cells: [] });
    rows.at(-1)?.cells.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    line += written.split('\n').length - 1;
    isFirst = end !== separator;
  }
  return rows.filter(({ cells }) => cells.some(Boolean) || (keepsBlank && cells.length > 1));
}

export interface Place<Cell> {
  readonly cell: Cell;
  /** The way to the place where the cell begins; '' in that place itself. */
  readonly pointer: '' | '←' | '↑';
}

/** The places of each row; one that no cell covers is `undefined`. `spanOf` gives a cell's columns and rows. */
export function placeCells<Cell>(
  rows: readonly (readonly Cell[])[],
  spanOf: (cell: Cell, row: number) => readonly [number, number],
): (Place<Cell> | undefined)[][] {
  const grid = rows.map((): (Place<Cell> | undefined)[] => []);
  for (const [top, cells] of rows.entries()) {
    let left = 0;
    for (const cell of cells) {
      while (grid[top]?.[left]) left += 1;
      const [width, height] = spanOf(cell, top);
      for (const [down, places] of grid.slice(top, top + height).entries())
        for (let across = 0; across < width; across += 1)
          places[left + across] ??= { cell, pointer: down > 0 ? '↑' : across > 0 ? '←' : '' };
    }
  }
  return grid.map((places) => [...places]);
}
