// What the store needs of a database. SQLite and PostgreSQL run the same SQL through it.

import { randomBytes } from 'node:crypto';

export type SqlValue = string | number | Uint8Array;

export interface Transaction {
  /** Parameters are `$1`, `$2`, ... */
  query<Row>(sql: string, ...values: SqlValue[]): Promise<Row[]>;
  /** Makes other writers of the same key wait until this transaction ends. */
  lock(key: string): Promise<void>;
  /** Sends a message to the other relays if this transaction commits. */
  notify(message: Uint8Array): Promise<void>;
}

/** May run more than once, so it must have no effects outside the database. */
export type Work<T> = (transaction: Transaction) => Promise<T>;

/** Messages between relays that share a database. */
export interface Bus {
  readonly connected: boolean;
  /** Best effort. */
  publish(message: Uint8Array): void;
  /** After `onLost`, messages are missed until `connected` is true again. */
  listen(onMessage: (message: Uint8Array) => void, onLost: () => void): void;
}

export interface Database {
  readonly id: string;
  readonly durable: boolean;
  readonly bus: Bus | null;
  /** Sees one consistent state. */
  read<T>(work: Work<T>): Promise<T>;
  /** Resolves once the commit has been flushed to disk. */
  write<T>(work: Work<T>): Promise<T>;
  isDiskFull(error: unknown): boolean;
  close(): Promise<void>;
}

const SCHEMA_VERSION = 1;

export function randomId(): string {
  return randomBytes(16).toString('base64url');
}

/** Creates whatever is missing. `binary` is the dialect's type for bytes. */
export function schemaSql(binary: 'BLOB' | 'BYTEA'): string {
  return `
    CREATE TABLE IF NOT EXISTS quorum_meta (id TEXT NOT NULL, version INTEGER NOT NULL);
    INSERT INTO quorum_meta SELECT '${randomId()}', ${SCHEMA_VERSION} WHERE NOT EXISTS (SELECT 1 FROM quorum_meta);
    CREATE TABLE IF NOT EXISTS quorum_clock (id INTEGER PRIMARY KEY, log TEXT NOT NULL);
    CREATE TABLE IF NOT EXISTS quorum_rooms (
      room TEXT PRIMARY KEY, epoch TEXT NOT NULL, seq BIGINT NOT NULL, hash TEXT NOT NULL,
      covered BIGINT NOT NULL, members BIGINT NOT NULL, bytes BIGINT NOT NULL, history_bytes BIGINT NOT NULL,
      used_at BIGINT NOT NULL, policy ${binary} NOT NULL);
    CREATE TABLE IF NOT EXISTS quorum_records (
      room TEXT NOT NULL, seq BIGINT NOT NULL, id TEXT NOT NULL, hash TEXT NOT NULL, kind TEXT NOT NULL,
      size BIGINT NOT NULL, replaced_at BIGINT, record ${binary} NOT NULL,
      PRIMARY KEY (room, seq), UNIQUE (room, id));
    CREATE TABLE IF NOT EXISTS quorum_blobs (
      room TEXT NOT NULL, name TEXT NOT NULL, size BIGINT NOT NULL, body ${binary} NOT NULL,
      PRIMARY KEY (room, name));`;
}

/** The database's id, from its row in `quorum_meta`. */
export function checkMeta(row: Readonly<Record<string, unknown>> | undefined): string {
  if (row?.version !== SCHEMA_VERSION) throw new Error('it was written by a newer version of Quorum');
  return String(row.id);
}
