// Rows of a table are equally long: two people who add a row and a column at once leave one that is not.

interface Row {
  readonly type: string;
  readonly content?: readonly unknown[];
}

/** More than anybody makes; beyond it (a broken file, a hostile peer) rows stay as they are. */
const MOST_CELLS = 20_000;

/** The same rows, the short ones with empty cells at their end. */
export function evenRows<T extends Row>(rows: readonly T[]): readonly T[] {
  const width = rows.reduce((most, row) => Math.max(most, row.content?.length ?? 0), 0);
  if (rows.length * width > MOST_CELLS) return rows;
  return rows.map((row) => {
    const missing = width - (row.content?.length ?? 0);
    return missing === 0 ? row : { ...row, content: [...(row.content ?? []), ...emptyCells(missing)] };
  });
}

function emptyCells(count: number): readonly object[] {
  return Array.from({ length: count }, () => ({ type: 'tableCell', content: [{ type: 'paragraph' }] }));
}
