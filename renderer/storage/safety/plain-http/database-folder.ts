// A folder in a database of its own. Firefox and Safari keep each database in its own file, so damage to one spares the other.

import { Dexie, type Table } from 'dexie';
import type { CopyFolder } from '../folder-type.ts';

type Files = Table<Uint8Array<ArrayBuffer>, string>;

export function openDatabaseFolder(folderName: string): CopyFolder {
  /** No connection is kept, because the browser may close it or clear the database. */
  function withFiles<T>(work: (files: Files) => Promise<T>): Promise<T> {
    const db = new Dexie(folderName, { chromeTransactionDurability: 'strict', cache: 'disabled' });
    db.version(1).stores({ files: '' });
    return work(db.table('files')).finally(() => db.close());
  }

  return {
    names: () => withFiles((files) => files.toCollection().primaryKeys()),
    read: async (name) => (await withFiles((files) => files.get(name))) ?? null,
    write: async (name, bytes) => void (await withFiles((files) => files.put(bytes, name))),
    remove: (name) => withFiles((files) => files.delete(name)),
  };
}
