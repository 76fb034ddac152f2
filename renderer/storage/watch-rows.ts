// A live query that reads only the rows that have changed. Dexie's own would read all of them again after every change, which
// makes the download or key rotation of a long series quadratic.

import { Dexie, type IntervalTree, liveQuery, type ObservabilitySet, RangeSet } from 'dexie';
import type { Dispose } from '../../shared/base/disposer.ts';
import { whileUnfrozen } from './freezing.ts';

export interface RowQuery<T> {
  readonly tables: readonly { readonly name: string }[];
  /** Only of rows whose key begins so. */
  readonly prefix?: string;
  /** Only of the row with this key. */
  readonly key?: string;
  /** Gets the keys that have changed since its last call; `null` stands for all. */
  readonly read: (changed: string[] | null) => Promise<T>;
}

/** Calls with the result now and after each change, in every window. */
export function watchRows<T>(
  db: Dexie,
  query: RowQuery<T>,
  onChange: (result: T) => void,
  onError: (error: unknown) => void,
): Dispose {
  /** Not yet read. */
  let changed: (string | null)[] = [null];
  let [isBusy, isOpen] = [false, true];

  async function read(): Promise<void> {
    const keys = changed.includes(null) ? null : [...new Set(changed as string[])];
    changed = [];
    let result: T;
    try {
      result = await query.read(keys);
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

  const isWatched = (key: string): boolean =>
    query.key === undefined ? key.startsWith(query.prefix ?? '') : key === query.key;

  function onMutated(parts: ObservabilitySet): void {
    const trees = query.tables.map(({ name }) => parts[`idb://${db.name}/${name}/`]);
    const all = 'all' in parts ? [null] : trees.flatMap(keysOf);
    const keys = all.filter((key) => key === null || isWatched(key));
    changed = changed.concat(keys);
    if (keys.length > 0) schedule();
  }

  const stop = whileUnfrozen(() => {
    changed = [null];
    Dexie.on('storagemutated', onMutated);
    schedule();
    return () => Dexie.on.storagemutated.unsubscribe(onMutated);
  });
  return () => {
    isOpen = false;
    stop();
  };
}

/**
 * Dexie's own live query, for small results. It rests while the page is frozen. A result may wait for a timer, and so arrive
 * after a later write has finished: use `watchRows` for a value that the page also changes in memory.
 */
export function watchQuery<T>(read: () => Promise<T>, onChange: (result: T) => void): Dispose {
  return whileUnfrozen(() => {
    const subscription = liveQuery(read).subscribe({ next: onChange, error: console.error });
    return () => subscription.unsubscribe();
  });
}

/** Makes every live query read again, Dexie's own included. */
export function rereadAll(): void {
  Dexie.on.storagemutated.fire({ all: new RangeSet(Number.NEGATIVE_INFINITY, [[]]) });
}

/** `null` for a range of keys. */
function keysOf(tree: IntervalTree | null | undefined): readonly (string | null)[] {
  if (!tree || !('from' in tree)) return [];
  return [tree.from === tree.to ? String(tree.from) : null, ...keysOf(tree.l), ...keysOf(tree.r)];
}
