// Encrypted chunks of attachments, by name.

import { fail, ok } from '../../../shared/base/result.ts';
import { MAX_BLOBS_PER_ROOM, type RoomId } from '../../../shared/relay/protocol.ts';
import type { Transaction } from './database.ts';
import { checkQuota, queryNumber, ROW_BYTES, type Room, type WriteContext, type Written } from './rooms.ts';

const BY_NAME = 'FROM quorum_blobs WHERE room = $1 AND name = $2';
/** Not LIKE: names contain `_`, and SQLite's LIKE ignores case. */
const BY_PREFIX = 'FROM quorum_blobs WHERE room = $1 AND substr(name, 1, length($2)) = $2';
/** Blobs stop short of both quotas, so that attachments never keep the minutes from syncing. */
const BLOB_SHARE = 0.9;

export async function putBlob(
  context: WriteContext,
  room: Room,
  name: string,
  body: Uint8Array,
): Promise<Written> {
  const { tx } = context;
  const size = body.length + ROW_BYTES;
  const previous = await queryNumber(tx, `SELECT size AS value ${BY_NAME}`, room.room, name);
  const count = await queryNumber(
    tx,
    'SELECT COUNT(*) AS value FROM quorum_blobs WHERE room = $1',
    room.room,
  );
  if (previous === 0 && count >= MAX_BLOBS_PER_ROOM) return fail('room-quota');
  const share = { roomBytes: context.roomBytes * BLOB_SHARE, totalBytes: context.totalBytes * BLOB_SHARE };
  const refusal = checkQuota({ ...context, ...share }, room, size - previous);
  if (refusal) return fail(refusal);
  await tx.query(
    `INSERT INTO quorum_blobs (room, name, size, body) VALUES ($1, $2, $3, $4)
     ON CONFLICT (room, name) DO UPDATE SET size = $3, body = $4`,
    room.room,
    name,
    size,
    body,
  );
  return charge(tx, room.room, size - previous);
}

export async function deleteBlobs(tx: Transaction, room: RoomId, prefix: string): Promise<Written> {
  const size = await queryNumber(tx, `SELECT SUM(size) AS value ${BY_PREFIX}`, room, prefix);
  await tx.query(`DELETE ${BY_PREFIX}`, room, prefix);
  return charge(tx, room, -size);
}

export async function getBlob(tx: Transaction, room: RoomId, name: string): Promise<Uint8Array | null> {
  const [row] = await tx.query<{ readonly body: Uint8Array }>(`SELECT body ${BY_NAME}`, room, name);
  return row?.body ?? null;
}

export async function listBlobs(tx: Transaction, room: RoomId, prefix: string): Promise<string[]> {
  const rows = await tx.query<{ readonly name: string }>(`SELECT name ${BY_PREFIX}`, room, prefix);
  return rows.map(({ name }) => name).sort();
}

async function charge(tx: Transaction, room: RoomId, growth: number): Promise<Written> {
  await tx.query('UPDATE quorum_rooms SET bytes = bytes + $2 WHERE room = $1', room, growth);
  return ok({ growth, event: null });
}
