import type { Dispose } from '../../shared/base/disposer.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import {
  OWNED_KEYS,
  readSetting,
  type SettingKey,
  type SettingValue,
} from '../../shared/settings/settings.ts';
import type { LibraryDb } from './library-db.ts';
import { watchRows } from './watch-rows.ts';

/** The settings of this device, which are not synced. `shared/settings/settings.ts` declares them. */
export interface Settings {
  get<K extends SettingKey>(key: K): Promise<SettingValue<K>>;
  put<K extends SettingKey>(key: K, value: SettingValue<K>): Promise<void>;
  /** Reads, changes and writes in one transaction, so that no other window's change is lost. Returns the new value. */
  update<K extends SettingKey, T extends SettingValue<K>>(
    key: K,
    change: (value: SettingValue<K>) => T,
  ): Promise<T>;
  /** Calls with the value now and after each change, in every window. */
  watch<K extends SettingKey>(key: K, onChange: (value: SettingValue<K>) => void): Dispose;
  /** Watches all stored settings with a prefix. Unchanged values keep their identity. */
  watchAll<P extends SettingKey | 'secret:'>(prefix: P, onChange: (values: BySuffix<P>) => void): Dispose;
  getAll<P extends SettingKey>(prefix: P): Promise<BySuffix<P>>;
}

type BySuffix<P> = ReadonlyMap<string, P extends SettingKey ? SettingValue<P> : unknown>;

export function createSettings(db: LibraryDb): Settings {
  const open = <T>(key: string, stored: unknown): T =>
    readSetting(key as SettingKey, db.vault.open(key, stored)) as T;
  const get: Settings['get'] = async (key) => open(key, (await db.settings.get(key))?.value);
  const getAll = async <P extends string>(prefix: P): Promise<BySuffix<P>> => {
    const rows = await db.settings.where('key').startsWith(prefix).toArray();
    return new Map(rows.map(({ key, value }) => [key.slice(prefix.length), open(key, value)]));
  };
  return {
    get,
    getAll,
    watchAll: (prefix, onChange) => {
      let held: BySuffix<typeof prefix> = new Map();
      const read = async (changed: string[] | null): Promise<typeof held> => {
        const next = new Map(changed ? held : await getAll(prefix));
        const rows = changed ? await db.settings.bulkGet(changed) : [];
        for (const key of changed ?? []) next.delete(key.slice(prefix.length));
        for (const row of rows) if (row) next.set(row.key.slice(prefix.length), open(row.key, row.value));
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
    watch: (key, onChange) =>
      watchRows(db, { tables: [db.settings], key, read: () => get(key) }, onChange, console.error),
  };
}

/** Deletes a document's settings, and those of its series if no other document is in it. Call it before its summary is deleted. */
export async function purgeSettings(db: LibraryDb, id: MeetingId): Promise<void> {
  await deleteOwned(db, OWNED_KEYS.meeting, id);
  const series = (await db.summaries.get(id))?.summary.seriesId;
  if (series !== id) await deleteOwned(db, OWNED_KEYS.series, id);
  if (!series) return;
  const others = db.summaries.filter((row) => row.id !== id && row.summary.seriesId === series);
  if (!(await others.first())) await deleteOwned(db, OWNED_KEYS.series, series);
}

async function deleteOwned({ settings }: LibraryDb, keys: readonly string[], id: MeetingId): Promise<void> {
  for (const key of keys) {
    if (key.endsWith('*')) await settings.delete(key.slice(0, -1) + id);
    else await settings.update(key, ({ value }) => id in Object(value) && delete Object(value)[id]);
  }
}

const asked = new WeakSet<LibraryDb>();

/** Asks the browser not to clear this library when space gets short. After a refusal it asks again at the next start. */
export async function askToPersist(db: LibraryDb, storage: StorageManager | undefined): Promise<void> {
  if (!storage?.persist || asked.has(db)) return;
  asked.add(db);
  await storage.persist();
}
