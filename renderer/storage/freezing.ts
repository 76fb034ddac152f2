// A frozen page still hears what other windows broadcast, but gets no answer from IndexedDB. A transaction that it begins
// therefore stays open, and blocks the writes of every other window for up to a minute.

import type { Dexie, Table } from 'dexie';
import type { Dispose } from '../../shared/base/disposer.ts';

const listeners = new Set<() => void>();
let frozen = false;

for (const type of ['freeze', 'resume'])
  globalThis.document?.addEventListener(type, () => {
    frozen = type === 'freeze';
    for (const listener of [...listeners]) if (listeners.has(listener)) listener();
  });

export const isFrozen = (): boolean => frozen;

function onChange(listener: () => void): Dispose {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

function nextChange(): Promise<void> {
  return new Promise((resolve) => {
    const off = onChange(() => resolve(off()));
  });
}

/** Runs `start` now and whenever the page resumes, and stops what it started whenever the page freezes. */
export function whileUnfrozen(start: () => Dispose): Dispose {
  let stop = frozen ? null : start();
  const off = onChange(() => {
    stop?.();
    stop = frozen ? null : start();
  });
  return () => {
    off();
    stop?.();
    stop = null;
  };
}

/** A read transaction that is aborted if the page freezes during it, and repeated once the page resumes. */
export async function readUnfrozen<T>(
  db: Dexie,
  tables: readonly Table[],
  read: () => Promise<T>,
): Promise<T> {
  let off: Dispose = () => {};
  for (;;) {
    while (frozen) await nextChange();
    let wasAborted = false;
    try {
      return await db.transaction('r', tables, (transaction) => {
        off = onChange(() => {
          wasAborted = true;
          transaction.abort();
        });
        return read();
      });
    } catch (error) {
      if (!wasAborted) throw error;
    } finally {
      off();
    }
  }
}
