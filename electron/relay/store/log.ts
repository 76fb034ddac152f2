// A room's append-only log of records, and its compaction by snapshots.

import { hash } from 'node:crypto';
import { fail, ok } from '../../../shared/base/result.ts';
import { encode } from '../../../shared/relay/codec.ts';
import { RECORD } from '../../../shared/relay/messages.ts';
import {
  type Cursor,
  MAX_MEMBER_RECORD_BYTES,
  MAX_RECORDS_PER_MESSAGE,
  type RoomId,
  type SignedRecord,
} from '../../../shared/relay/protocol.ts';
import { mayAppend } from '../../../shared/relay/signing.ts';
import type { Transaction } from './database.ts';
import type { RoomEvent } from './events.ts';
import {
  checkQuota,
  decodeStored,
  queryNumber,
  ROW_BYTES,
  type Room,
  type WriteContext,
  type Written,
} from './rooms.ts';

const MAX_MEMBER_RECORDS = 2_000;
const PAGE_BYTES = 512 * 1024;
/** Fits one notification of PostgreSQL. */
const MAX_EVENT_RECORD_BYTES = 5_000;
const REPLACEABLE = "room = $1 AND seq > $2 AND seq <= $3 AND kind <> 'member'";

function shortHash(data: Uint8Array | string): string {
  return hash('sha256', data, 'base64url').slice(0, 22);
}

async function isInLog(tx: Transaction, room: Room, cursor: Cursor): Promise<boolean> {
  if (cursor.seq === room.seq) return cursor.hash === room.hash;
  if (cursor.seq === 0) return cursor.hash === room.epoch;
  const sql = 'SELECT 1 FROM quorum_records WHERE room = $1 AND seq = $2 AND hash = $3';
  return (await tx.query(sql, room.room, cursor.seq, cursor.hash)).length > 0;
}

/** The caller has verified the signature. `sender` is the key of the subscription that delivers the record. */
export async function appendRecord(
  context: WriteContext,
  room: Room,
  sender: Uint8Array,
  record: SignedRecord,
): Promise<Written> {
  const { tx, now } = context;
  const { kind, covers } = record;
  // Checking the sender too keeps a reader from replaying writers' old records to use up the quota.
  if (!mayAppend(room.policy, record) || !mayAppend(room.policy, { kind, author: sender }))
    return fail('forbidden');
  if ((kind === 'snapshot') !== (covers !== null)) return fail('malformed');
  if (kind === 'member' && record.body.length > MAX_MEMBER_RECORD_BYTES) return fail('too-large');

  const changed: RoomEvent = { type: 'changed', room: room.room };
  const encoded = encode(RECORD, record);
  const id = shortHash(encoded);
  const duplicates = await tx.query(
    'SELECT 1 FROM quorum_records WHERE room = $1 AND id = $2',
    room.room,
    id,
  );
  if (duplicates.length > 0) return ok({ growth: 0, event: changed });

  if (covers && !(await isInLog(tx, room, covers))) return fail('stale-cursor');
  const covered = Math.max(room.covered, covers?.seq ?? 0);
  const range = [room.room, room.covered, covered];
  const replaced = covers
    ? await queryNumber(tx, `SELECT SUM(size) AS value FROM quorum_records WHERE ${REPLACEABLE}`, ...range)
    : 0;
  const size = encoded.length + ROW_BYTES;
  const members = room.members + (kind === 'member' ? 1 : 0);
  const refusal = members > MAX_MEMBER_RECORDS ? 'room-quota' : checkQuota(context, room, size, replaced);
  if (refusal) return fail(refusal);

  // The relay cannot check a snapshot, so what it replaces is kept as history, up to the size of the quota.
  const overflows = replaced > 0 && room.history_bytes + replaced > context.roomBytes;
  const pruned = overflows ? await pruneHistory(tx, room.room, now) : 0;
  if (replaced > 0)
    await tx.query(`UPDATE quorum_records SET replaced_at = $4 WHERE ${REPLACEABLE}`, ...range, now);

  const cursor = { seq: room.seq + 1, hash: shortHash(room.hash + id) };
  await tx.query(
    'INSERT INTO quorum_records (room, seq, hash, id, kind, size, record) VALUES ($1, $2, $3, $4, $5, $6, $7)',
    room.room,
    cursor.seq,
    cursor.hash,
    id,
    kind,
    size,
    encoded,
  );
  await tx.query(
    `UPDATE quorum_rooms SET seq = $2, hash = $3, covered = $4, members = $5, bytes = bytes + $6,
     history_bytes = history_bytes + $7, used_at = $8 WHERE room = $1`,
    room.room,
    cursor.seq,
    cursor.hash,
    covered,
    members,
    size - replaced,
    replaced,
    now,
  );
  const event: RoomEvent =
    encoded.length > MAX_EVENT_RECORD_BYTES
      ? changed
      : {
          type: 'appended',
          room: room.room,
          previous: room.hash,
          policyVersion: room.policy.version,
          cursor,
          record,
        };
  return ok({ growth: size - pruned, event });
}

/** Deletes the records that were replaced up to the time `until`, and returns their size. */
export async function pruneHistory(tx: Transaction, room: RoomId, until: number): Promise<number> {
  const old = 'FROM quorum_records WHERE room = $1 AND replaced_at <= $2';
  const size = await queryNumber(tx, `SELECT SUM(size) AS value ${old}`, room, until);
  if (size === 0) return 0;
  await tx.query(`DELETE ${old}`, room, until);
  await tx.query('UPDATE quorum_rooms SET history_bytes = history_bytes - $2 WHERE room = $1', room, size);
  return size;
}

export interface Page {
  /** The given cursor is not in this log, so the page starts at its beginning. */
  readonly reset: boolean;
  readonly records: readonly SignedRecord[];
  readonly cursor: Cursor;
}

export async function readPage(
  tx: Transaction,
  room: Room,
  after: Cursor | null,
  history: boolean,
): Promise<Page> {
  const reset = after !== null && !(await isInLog(tx, room, after));
  const start = after === null || reset ? 0 : after.seq;
  let cursor: Cursor = { seq: room.seq, hash: room.hash };
  if (start === room.seq) return { reset, records: [], cursor };

  // Sizes first, so that a page of large records is never loaded whole.
  const source = `FROM quorum_records WHERE room = $1 AND seq > $2 ${history ? '' : 'AND replaced_at IS NULL'}`;
  const candidates = await tx.query<Cursor & { readonly size: number }>(
    `SELECT seq, hash, size ${source} ORDER BY seq LIMIT ${MAX_RECORDS_PER_MESSAGE}`,
    room.room,
    start,
  );
  let bytes = 0;
  for (const { size, ...position } of candidates) {
    cursor = position;
    bytes += size;
    if (bytes >= PAGE_BYTES) break;
  }
  const rows = await tx.query<{ readonly record: Uint8Array }>(
    `SELECT record ${source} AND seq <= $3 ORDER BY seq`,
    room.room,
    start,
    cursor.seq,
  );
  return { reset, records: rows.map(({ record }) => decodeStored(RECORD, record)), cursor };
}
