// Runs reads and writes of rooms as transactions: locking, events, the total quota, retention, and database errors as
// refusal codes.

import { fail, ok, type Result } from '../../../shared/base/result.ts';
import { encode } from '../../../shared/relay/codec.ts';
import type { Refusal, RelayInfo, RoomId } from '../../../shared/relay/protocol.ts';
import type { Database, Work } from './database.ts';
import { ROOM_EVENT, type RoomEvent } from './events.ts';
import { pruneHistory } from './log.ts';
import { eraseRoom, findRoom, queryNumber, ROW_BYTES, type WriteContext, type Written } from './rooms.ts';
import { trustedTime } from './trusted-time.ts';

export interface Quotas {
  readonly roomBytes: number;
  readonly totalBytes: number;
  /** A room that nobody has subscribed to for this long is erased, whatever the usage; 0 for never. */
  readonly retentionDays?: number;
  /** Without `retentionDays`: after this long a closed room is erased, and an open one if storage is short. */
  readonly idleDays: number;
  /** How long records are kept after a snapshot has replaced them. */
  readonly historyDays: number;
}

export const MIB = 1024 * 1024;
export const DAY_MS = 24 * 60 * 60 * 1_000;
const QUOTAS: Quotas = {
  roomBytes: 1_024 * MIB,
  totalBytes: 10_240 * MIB,
  idleDays: 365,
  historyDays: 30,
};
const IN_MEMORY_QUOTAS: Quotas = {
  roomBytes: 64 * MIB,
  totalBytes: 256 * MIB,
  idleDays: 7,
  historyDays: 0,
};
/** Storage is short above this share of the quota. That is before attachments are refused, at 90%. */
const SHORT = 0.8;
/** Total usage is counted along, and measured this often to include other relays' writes. */
const MEASURE_MS = 10_000;
const REPORT_MS = 60_000;
const USAGE = `SELECT SUM(bytes + history_bytes + length(policy) + ${ROW_BYTES}) AS value FROM quorum_rooms`;

export interface Store {
  readonly info: RelayInfo;
  read<T>(work: Work<T>): Promise<Result<T, Refusal>>;
  /** `null` when committed. `work` must refuse before it changes anything. */
  write(room: RoomId, work: (context: WriteContext) => Promise<Written>): Promise<Refusal | null>;
  /** Restarts the room's retention period. */
  touch(room: RoomId): Promise<unknown>;
  /** True from a write that is refused for lack of space, until some has been freed. */
  isFull(): boolean;
  /** Applies retention. */
  expire(): Promise<void>;
}

export interface StoreOptions {
  readonly database: Database;
  readonly quotas: Partial<Quotas>;
  /** Unix milliseconds. */
  now(): number;
}

export function createStore(options: StoreOptions, onEvent: (event: RoomEvent) => void): Store {
  const { database, now } = options;
  const quotas = { ...(database.durable ? QUOTAS : IN_MEMORY_QUOTAS), ...options.quotas };
  const { roomBytes, totalBytes, idleDays, retentionDays = idleDays, historyDays } = quotas;
  let usedBytes = 0;
  /** The usage at which the quota last refused a write. Smaller writes may still fit. */
  let refusedAt = Number.POSITIVE_INFINITY;
  let isDiskFull = false;
  let measuredAt = Number.NEGATIVE_INFINITY;
  let reportedAt = Number.NEGATIVE_INFINITY;

  const report = (problem: string): void => {
    if (now() - reportedAt < REPORT_MS) return;
    reportedAt = now();
    console.error(problem);
  };

  const refuse = (error: unknown): { readonly ok: false; readonly error: Refusal } => {
    // The message only: a driver's error object may carry the query's values.
    report(`Database error: ${error instanceof Error ? error.message : String(error)}`);
    isDiskFull ||= database.isDiskFull(error);
    return fail(database.isDiskFull(error) ? 'storage-full' : 'unavailable');
  };

  const read: Store['read'] = (work) => database.read(work).then(ok, refuse);

  const write: Store['write'] = async (room, work) => {
    const written = await database
      .write(async (tx) => {
        if (now() - measuredAt >= MEASURE_MS) {
          usedBytes = await queryNumber(tx, USAGE);
          measuredAt = now();
        }
        await tx.lock(room);
        const result = await work({ tx, now: now(), roomBytes, totalBytes, usedBytes });
        if (!result.ok && result.error === 'storage-full') refusedAt = usedBytes;
        if (result.ok && result.value.event && database.bus)
          await tx.notify(encode(ROOM_EVENT, result.value.event));
        return result;
      })
      .catch(refuse);
    if (!written.ok) {
      if (written.error === 'storage-full')
        report('Storage is full (--max-storage). Writes are being refused.');
      return written.error;
    }
    usedBytes += written.value.growth;
    if (usedBytes < refusedAt) refusedAt = Number.POSITIVE_INFINITY;
    if (written.value.growth > 0) isDiskFull = false;
    if (written.value.event) onEvent(written.value.event);
    return null;
  };

  return {
    info: { storeId: database.id, durable: database.durable, roomQuotaBytes: roomBytes, retentionDays },
    read,
    write,
    isFull: () => isDiskFull || usedBytes >= refusedAt,
    touch: (room) =>
      database
        .write((tx) => tx.query('UPDATE quorum_rooms SET used_at = $2 WHERE room = $1', room, now()))
        .catch(refuse),
    async expire() {
      const time = await trustedTime(database, now()).then(ok, refuse);
      if (!time.ok) return;
      const unusedSince = retentionDays === 0 ? 0 : time.value - retentionDays * DAY_MS;
      const replacedUntil = historyDays === 0 ? now() : time.value - historyDays * DAY_MS;
      const sql = 'SELECT room FROM quorum_rooms WHERE used_at < $1 OR history_bytes > 0 ORDER BY used_at';
      const found = await read((tx) => tx.query<{ readonly room: RoomId }>(sql, unusedSince));
      for (const { room } of found.ok ? found.value : []) {
        await write(room, async ({ tx, usedBytes }) => {
          const row = await findRoom(tx, room);
          const isShort = isDiskFull || usedBytes > SHORT * totalBytes;
          const isClosed = row?.policy.deleted || row?.policy.writers.length === 0;
          const mayErase = quotas.retentionDays !== undefined || isClosed || isShort;
          if (row === null || row.used_at >= unusedSince || !mayErase) {
            return ok({ growth: -(await pruneHistory(tx, room, replacedUntil)), event: null });
          }
          await eraseRoom(tx, room);
          return ok({ growth: -row.bytes - row.history_bytes, event: { type: 'changed', room } });
        });
      }
    },
  };
}
