// A browser closes the database after a disk error, and when the site's data is cleared. Reopening it blindly loses data in
// both cases: writes go behind half a record (leave-old-log.ts), or into an empty database.

import { Dexie } from 'dexie';
import { uuidv4 } from 'lib0/random';
import { debounce } from '../../shared/base/debounce.ts';
import { leaveOldLog } from './leave-old-log.ts';
import { type DatabaseOptions, LibraryDb } from './library-db.ts';
import { CLEARED, saveProblem } from './log/save-problem.ts';
import { createSettings } from './settings.ts';
import { rereadAll } from './watch-rows.ts';

export interface Connection {
  /** Goes on with the database that has replaced a cleared one, once `fill` has written to it. */
  adopt(fill: (db: LibraryDb) => Promise<void>): Promise<void>;
  stop(): void;
}

/** The free space on the database's disk, where the host knows it. */
export type FreeBytes = () => Promise<number | null>;

interface Reconnecting {
  readonly place: DatabaseOptions;
  readonly freeBytes: FreeBytes | undefined;
  readonly onCleared: () => void;
}

/** Leaving the old log needs this much free space. With less it could fail halfway, and the next opening would delete the database. */
const NEEDED_BYTES = 16 * 1024 * 1024;
const RETRY_MS = 5_000;

const diskFull = (): Error => new DOMException('The disk is full', 'QuotaExceededError');

export async function requireSpace(freeBytes: FreeBytes | undefined): Promise<void> {
  if (((await freeBytes?.().catch(() => null)) ?? NEEDED_BYTES) < NEEDED_BYTES) throw diskFull();
}

async function identify(db: LibraryDb): Promise<string> {
  const { get, update } = createSettings(db);
  return (await get('safety.database')) ?? update('safety.database', (id): string => id ?? uuidv4());
}

export async function guardConnection(
  db: LibraryDb,
  { place, freeBytes, onCleared }: Reconnecting,
): Promise<Connection> {
  let id = await identify(db);
  let isCleared = false;
  let wasFull = false;
  /** Live queries have failed, or have missed changes, while the database was closed. */
  let isStale = false;
  let checking: Promise<void> | null = null;
  // Whoever needs the database gets the error.
  const reopen = (): void => void (db.beforeOpen && db.open().catch(() => {}));
  const reopenLater = debounce(reopen, RETRY_MS);

  async function unguarded(work: (other: LibraryDb) => Promise<void>): Promise<void> {
    const other = new LibraryDb(place);
    await work(other).finally(() => other.close());
  }

  async function inspect(other: LibraryDb): Promise<void> {
    await requireSpace(freeBytes);
    await other.open();
    isCleared = (await createSettings(other).get('safety.database')) !== id;
    if (isCleared) return onCleared();
    // The old log is deleted in the background, and a second new log waits for that.
    await leaveOldLog();
    await leaveOldLog();
  }

  async function check(): Promise<void> {
    // This leaves the scope of the query that asked, which may forbid writing.
    await new Promise((resolve) => setTimeout(resolve));
    try {
      if (!isCleared) await unguarded(inspect);
    } catch (error) {
      if (error instanceof Dexie.VersionError) throw error;
      reopenLater();
      // Chromium names the cause only in the transaction that met it.
      throw wasFull ? diskFull() : error;
    }
    wasFull = false;
    if (isCleared) throw new DOMException('The database was deleted', CLEARED);
  }

  db.beforeOpen = () => {
    isStale = true;
    checking ??= check().finally(() => {
      checking = null;
    });
    return checking;
  };
  const listen = (): void => {
    if (isStale) setTimeout(rereadAll);
    isStale = false;
    const connection = db.backendDB();
    connection.addEventListener('close', reopen);
    connection.addEventListener(
      'versionchange',
      ({ newVersion }) => newVersion === null && reopenLater.after(0),
    );
    connection.addEventListener('abort', ({ target }) => {
      wasFull ||= saveProblem((target as IDBTransaction).error).code === 'disk-full';
    });
  };
  db.on('ready', listen, true);

  return {
    adopt: async (fill) => {
      if (isCleared)
        await unguarded(async (other) => {
          await fill(other);
          id = await identify(other);
          isCleared = false;
        });
      await db.open();
    },
    stop: () => {
      db.beforeOpen = null;
      reopenLater.cancel();
    },
  };
}
