import { liveQuery } from 'dexie';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { LibraryDb } from './library-db.ts';
import { watchRows } from './watch-rows.ts';

/** Kept on this device, not synced. Values are whatever structured clone can carry; readers check what they get. */
export interface Settings {
  get(key: string): Promise<unknown>;
  put(key: string, value: unknown): Promise<void>;
  /** Reads, changes and writes as one: two windows that do so at once both count. Gives what was written. */
  update<T>(key: string, change: (value: unknown) => T): Promise<T>;
  /** Calls with the value now and after each change, in every window. */
  watch(key: string, onChange: (value: unknown) => void): Dispose;
  /** The same for all keys with a prefix, by the rest of the key. Unchanged values keep their identity. */
  watchAll(prefix: string, onChange: (values: ReadonlyMap<string, unknown>) => void): Dispose;
  getAll(prefix: string): Promise<ReadonlyMap<string, unknown>>;
}

export function createSettings(db: LibraryDb): Settings {
  const get = async (key: string): Promise<unknown> =>
    db.vault.open(key, (await db.settings.get(key))?.value);
  const getAll = async (prefix: string): Promise<ReadonlyMap<string, unknown>> => {
    const rows = await db.settings.where('key').startsWith(prefix).toArray();
    return new Map(rows.map(({ key, value }) => [key.slice(prefix.length), db.vault.open(key, value)]));
  };
  return {
    get,
    getAll,
    watchAll: (prefix, onChange) => {
      let held: ReadonlyMap<string, unknown> = new Map();
      const read = async (changed: string[] | null): Promise<ReadonlyMap<string, unknown>> => {
        const next = new Map(changed ? held : await getAll(prefix));
        const rows = changed ? await db.settings.bulkGet(changed) : [];
        for (const key of changed ?? []) next.delete(key.slice(prefix.length));
        for (const row of rows)
          if (row) next.set(row.key.slice(prefix.length), db.vault.open(row.key, row.value));
        held = next;
        return next;
      };
      return watchRows(db, { tables: [db.settings], prefix, read }, onChange, console.error);
    },
    put: async (key, value) => {
      await db.settings.put({ key, value: db.vault.encrypt(key, value) });
    },
    update: (key, change) =>
      db.transaction('rw', db.settings, async () => {
        const value = change(await get(key));
        await db.settings.put({ key, value: db.vault.encrypt(key, value) });
        return value;
      }),
    watch: (key, onChange) => {
      const subscription = liveQuery(() => get(key)).subscribe({ next: onChange, error: console.error });
      return () => subscription.unsubscribe();
    },
  };
}

const asked = new WeakSet<LibraryDb>();

/** Asks the browser not to clear this library when space gets short. After a refusal it asks again at the next start. */
export async function askToPersist(db: LibraryDb, storage: StorageManager | undefined): Promise<void> {
  if (!storage?.persist || asked.has(db)) return;
  asked.add(db);
  await storage.persist();
}
