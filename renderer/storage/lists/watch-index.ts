// A live query over the rows that lists are made of. Dexie's own would read all of them again after every change, which
// makes the download of a long series quadratic. This one reads the rows that have changed.

import { Dexie, type IntervalTree, type ObservabilitySet, type Table } from 'dexie';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb, MeetingRow, SummaryRow } from '../library-db.ts';

/** Each by id. */
export interface IndexRows {
  readonly meetings: readonly MeetingRow[];
  readonly summaries: readonly SummaryRow[];
}

/** Calls with the result of `query` now and after each change, in every window. `query` may read `db.registers` too. */
export function watchIndex<T>(
  db: LibraryDb,
  query: (rows: IndexRows) => T | Promise<T>,
  onChange: (result: T) => void,
  onError: (error: unknown) => void,
): Dispose {
  const [meetings, summaries] = [new Map<MeetingId, MeetingRow>(), new Map<MeetingId, SummaryRow>()];
  /** Not yet read; `null` stands for all. */
  let changed: (MeetingId | null)[] = [null];
  let [isBusy, isOpen] = [false, true];

  async function read(): Promise<void> {
    const ids = changed.includes(null) ? null : [...new Set(changed as MeetingId[])];
    changed = [];
    let result: T;
    try {
      result = await db.transaction('r', db.meetings, db.summaries, db.registers, async () => {
        const rows = await Promise.all([
          refresh(meetings, db.meetings, ids),
          refresh(summaries, db.summaries, ids),
        ]);
        return query({ meetings: rows[0], summaries: rows[1] });
      });
    } catch (error) {
      [isBusy, changed] = [false, [null]];
      if (isOpen && db.isOpen()) onError(error);
      return;
    }
    isBusy = false;
    // A result that is already out of date is not told: it may hold half of the later change.
    if (changed.length > 0) schedule();
    else if (isOpen) onChange(result);
  }

  function schedule(): void {
    if (isBusy || !isOpen) return;
    isBusy = true;
    Dexie.ignoreTransaction(() => void read());
  }

  function onMutated(parts: ObservabilitySet): void {
    const trees = [db.meetings, db.summaries].map(({ name }) => parts[`idb://${db.name}/${name}/`]);
    const ids = 'all' in parts ? [null] : trees.flatMap(keysOf);
    changed = changed.concat(ids);
    if (ids.length > 0) schedule();
  }

  Dexie.on('storagemutated', onMutated);
  schedule();
  return () => {
    isOpen = false;
    Dexie.on.storagemutated.unsubscribe(onMutated);
  };
}

/** `null` for a range of keys. */
function keysOf(tree: IntervalTree | null | undefined): readonly (MeetingId | null)[] {
  if (!tree || !('from' in tree)) return [];
  return [tree.from === tree.to ? (tree.from as MeetingId) : null, ...keysOf(tree.l), ...keysOf(tree.r)];
}

async function refresh<Row extends { readonly id: MeetingId }>(
  held: Map<MeetingId, Row>,
  table: Table<Row, MeetingId>,
  ids: MeetingId[] | null,
): Promise<readonly Row[]> {
  const rows = await (ids ? table.bulkGet(ids) : table.toArray());
  for (const id of ids ?? [...held.keys()]) held.delete(id);
  for (const row of rows) if (row) held.set(row.id, row);
  return [...held.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}
