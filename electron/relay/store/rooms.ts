// A room's row: its policy, the head of its log, and its usage against the quotas.

import { fail, ok, type Result } from '../../../shared/base/result.ts';
import { type Codec, decode, encode } from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import type { Policy, Refusal, RoomId } from '../../../shared/relay/protocol.ts';
import { randomId, type Transaction } from './database.ts';
import type { RoomEvent } from './events.ts';

/** Charged for every row, so that tiny rows cannot fill the disk within a quota. */
export const ROW_BYTES = 256;

export interface Room {
  readonly room: RoomId;
  readonly policy: Policy;
  /** The hash at position 0. */
  readonly epoch: string;
  readonly seq: number;
  readonly hash: string;
  /** The furthest position that a snapshot covers. */
  readonly covered: number;
  /** Number of member records. */
  readonly members: number;
  /** Blobs and current records. */
  readonly bytes: number;
  /** Records that a snapshot has replaced. */
  readonly history_bytes: number;
  readonly used_at: number;
}

/** What a write runs with. It holds the room's lock. */
export interface WriteContext {
  readonly tx: Transaction;
  readonly now: number;
  readonly roomBytes: number;
  readonly totalBytes: number;
  readonly usedBytes: number;
}

export type Written = Result<{ readonly growth: number; readonly event: RoomEvent | null }, Refusal>;

export function decodeStored<T>(codec: Codec<T>, bytes: Uint8Array): T {
  const value = decode(codec, bytes);
  if (value === null) throw new Error('A stored row is corrupt');
  return value;
}

export async function findRoom(tx: Transaction, room: RoomId): Promise<Room | null> {
  type Row = Omit<Room, 'policy'> & { readonly policy: Uint8Array };
  const [row] = await tx.query<Row>('SELECT * FROM quorum_rooms WHERE room = $1', room);
  return row ? { ...row, policy: decodeStored(POLICY, row.policy) } : null;
}

export function checkQuota(
  context: WriteContext,
  room: Room,
  growth: number,
  replaced: number = 0,
): Refusal | null {
  if (growth > replaced && room.bytes + growth - replaced > context.roomBytes) return 'room-quota';
  return growth > 0 && context.usedBytes + growth > context.totalBytes ? 'storage-full' : null;
}

/** A full relay must still let an owner remove a member, so changes of policy may exceed its limit by this factor. */
const POLICY_HEADROOM = 1.1;

/** Creates the room or replaces its policy. The caller has verified the signature. */
export async function putPolicy(context: WriteContext, id: RoomId, policy: Policy): Promise<Written> {
  const { tx, now, usedBytes, totalBytes } = context;
  const room = await findRoom(tx, id);
  if (room && Buffer.compare(room.policy.signature, policy.signature) === 0)
    return ok({ growth: 0, event: null });
  if (room?.policy.deleted) return fail('deleted');
  if (room && room.policy.version >= policy.version) return fail('stale-policy');

  const encoded = encode(POLICY, policy);
  const erased = room && policy.deleted ? room.bytes + room.history_bytes : 0;
  const growth = encoded.length - erased + (room ? -encode(POLICY, room.policy).length : ROW_BYTES);
  if (growth > 0 && usedBytes + growth > totalBytes * (room ? POLICY_HEADROOM : 1))
    return fail('storage-full');
  if (policy.deleted) await eraseRoom(tx, id);
  await tx.query(
    `INSERT INTO quorum_rooms (room, epoch, hash, used_at, policy, seq, covered, members, bytes, history_bytes)
     VALUES ($1, $2, $2, $3, $4, 0, 0, 0, 0, 0) ON CONFLICT (room) DO UPDATE SET used_at = $3, policy = $4`,
    id,
    randomId(),
    now,
    encoded,
  );
  return ok({ growth, event: { type: 'changed', room: id } });
}

export async function eraseRoom(tx: Transaction, room: RoomId): Promise<void> {
  for (const table of ['quorum_records', 'quorum_blobs', 'quorum_rooms']) {
    await tx.query(`DELETE FROM ${table} WHERE room = $1`, room);
  }
}

/** The result of a query for one number named `value`; 0 for NULL. */
export async function queryNumber(
  tx: Transaction,
  ...query: Parameters<Transaction['query']>
): Promise<number> {
  const [row] = await tx.query<{ readonly value: number | null }>(...query);
  return row?.value ?? 0;
}
