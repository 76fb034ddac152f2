// The embedded database. Transactions that arrive in one turn of the event loop share a commit (group commit), so a
// busy relay pays for one fsync per turn and not one per record.

import { closeSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  checkMeta,
  type Database,
  type SqlValue,
  schemaSql,
  type Transaction,
  type Work,
} from './database.ts';

export const IN_MEMORY = ':memory:';
const SQLITE_FULL = 13;
const BUSY_TIMEOUT_MS = 5_000;

interface Job {
  /** Returns the function that delivers the result after the commit. */
  run(): Promise<() => void>;
  reject(error: unknown): void;
}

/** Creates the file and its folder if needed. Throws if it cannot be written or is no relay database. */
export function openSqliteStore(file: string): Database {
  const { db, id } = open(file);
  const statements = new Map<string, StatementSync>();
  const queue: Job[] = [];
  let draining: Promise<void> | null = null;

  const transaction: Transaction = {
    async query<Row>(sql: string, ...values: SqlValue[]) {
      const statement = statements.get(sql) ?? db.prepare(sql);
      statements.set(sql, statement);
      return statement.all(
        Object.fromEntries(values.map((value, index) => [`$${index + 1}`, value])),
      ) as Row[];
    },
    // Transactions run one at a time, and there are no other relays.
    lock: async () => {},
    notify: async () => {},
  };

  const commit = async (jobs: readonly Job[]): Promise<void> => {
    try {
      db.exec('BEGIN IMMEDIATE');
      const results: (() => void)[] = [];
      for (const job of jobs) results.push(await job.run());
      db.exec('COMMIT');
      for (const deliver of results) deliver();
    } catch (error) {
      if (db.isOpen && db.isTransaction) db.exec('ROLLBACK');
      // One write that does not fit on the disk must not fail the reads beside it.
      if (jobs.length > 1) for (const job of jobs) await commit([job]);
      else jobs[0]?.reject(error);
    }
  };

  const drain = async (): Promise<void> => {
    while (queue.length > 0) {
      await nextTurn();
      await commit(queue.splice(0));
    }
    draining = null;
  };

  const enqueue = <T>(work: Work<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      queue.push({ run: () => work(transaction).then((value) => () => resolve(value)), reject });
      draining ??= drain();
    });

  return {
    id,
    durable: file !== IN_MEMORY,
    bus: null,
    read: enqueue,
    write: enqueue,
    isDiskFull: (error) => error instanceof Error && 'errcode' in error && error.errcode === SQLITE_FULL,
    async close() {
      await draining;
      if (db.isOpen) db.close();
    },
  };
}

function open(file: string): { readonly db: DatabaseSync; readonly id: string } {
  if (file !== IN_MEMORY) {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    closeSync(openSync(file, 'a', 0o600));
  }
  const db = new DatabaseSync(file, { timeout: BUSY_TIMEOUT_MS });
  try {
    db.exec(`
      PRAGMA auto_vacuum = FULL; PRAGMA journal_mode = WAL; PRAGMA journal_size_limit = 16777216;
      PRAGMA synchronous = FULL; PRAGMA fullfsync = ON; PRAGMA secure_delete = ON; PRAGMA temp_store = MEMORY;
      BEGIN IMMEDIATE; ${schemaSql('BLOB')}`);
    const id = checkMeta(db.prepare('SELECT * FROM quorum_meta').get());
    db.exec('COMMIT');
    return { db, id };
  } catch (error) {
    db.close();
    throw error;
  }
}

/** Writes a consistent copy, also while a relay is using `file`. Never overwrites. */
export function backUpSqlite(file: string, target: string): void {
  const db = new DatabaseSync(file, { readOnly: true, timeout: BUSY_TIMEOUT_MS });
  try {
    closeSync(openSync(target, 'wx', 0o600));
    try {
      db.prepare('VACUUM INTO ?').run(target);
    } catch (error) {
      rmSync(target);
      throw error;
    }
  } finally {
    db.close();
  }
}
