// Gives tables, rows and columns the names that they had before an edit, so that a row and a column added apart fit together.

import { type Cell, containersOf, type Fields } from '../../flatten.ts';
import { type CharId, keyOf } from '../char-ids.ts';
import type { Draft } from './draft.ts';

interface Names {
  table?: string;
  readonly rows: Map<string, string>;
  readonly takenRows: Set<string>;
  readonly columns: Map<number, number | undefined>;
}

/** Replaces the provisional names in the drafts' fields. `fresh` is an id that no other edit uses. */
export function nameCells(drafts: readonly Draft[], fresh: CharId): void {
  const inCells = drafts.filter(({ fields }) => fields.in && cellsOf(fields).length > 0);
  const tables = new Map<string, Names>();
  const taken = new Set<string>();
  // Lines that did not change know best where they were.
  const doubt = ({ moved, kept }: Draft): number => Number(moved) + Number(kept !== null);
  for (const { fields, origin } of inCells.toSorted((a, b) => doubt(a) - doubt(b))) {
    const before = cellsOf(origin?.fields ?? {});
    for (const [i, [table, row, column]] of cellsOf(fields).entries()) {
      const names: Names = tables.get(table) ?? { rows: new Map(), takenRows: new Set(), columns: new Map() };
      tables.set(table, names);
      const old = before[i];
      if (old && names.table === undefined && !taken.has(old[0])) {
        names.table = old[0];
        taken.add(old[0]);
      }
      const known = old?.[0] === names.table ? old : undefined;
      names.columns.set(column, names.columns.get(column) ?? known?.[2]);
      if (!known || names.rows.has(row) || names.takenRows.has(known[1])) continue;
      names.rows.set(row, known[1]);
      names.takenRows.add(known[1]);
    }
  }
  for (const { columns } of tables.values()) fillColumns(columns, fresh);
  for (const draft of inCells) {
    const around = containersOf(draft.fields).map((container) => {
      if (typeof container === 'string') return container;
      const [table, row, column, ...header] = container;
      const names = tables.get(table);
      if (names?.table === undefined) return [`${keyOf(fresh)}+${table}`, row, column, ...header];
      return [
        names.table,
        names.rows.get(row) ?? `${keyOf(fresh)}+${row}`,
        names.columns.get(column),
        ...header,
      ];
    });
    draft.fields = { ...draft.fields, in: around };
  }
}

/** Innermost first. */
function cellsOf(fields: Fields): Cell[] {
  return containersOf(fields)
    .filter((container) => typeof container !== 'string')
    .reverse();
}

/** Fractional indexing. The fraction depends on the writer, so columns added apart stay two. */
function fillColumns(columns: Names['columns'], { client, clock }: CharId): void {
  const fraction = 0.25 + (Math.imul(client ^ (clock << 12), 0x9e3779b1) >>> 0) / 2 ** 33;
  const order = [...columns.keys()].sort((a, b) => a - b);
  let last = Number.NEGATIVE_INFINITY;
  for (const [i, column] of order.entries()) {
    const fits = (key: number | undefined): key is number => key !== undefined && key > last;
    let key = columns.get(column);
    if (!fits(key)) {
      const upper = order
        .slice(i)
        .map((later) => columns.get(later))
        .find(fits);
      const lower = i === 0 ? (upper ?? 0) - 1 : last;
      key = lower + ((upper ?? lower + 1) - lower) * fraction;
    }
    last = fits(key) ? key : last + 1;
    columns.set(column, last);
  }
}
