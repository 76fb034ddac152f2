// One-off operations on a room: rotate its keys, post to it, deliver a policy. All reject with a RelayError.

import { randomBytes } from '@noble/hashes/utils.js';
import { type RoomAccess, SECRET_LENGTH } from '../../../shared/invite/invite.ts';
import type { RelayClient, Reply } from '../../../shared/relay/client-types.ts';
import {
  MAX_POLICY_KEYS,
  type Policy,
  type Refusal,
  type SignedRecord,
} from '../../../shared/relay/protocol.ts';
import { roomIdOf, type Signer } from '../../../shared/relay/signing.ts';
import { type DeviceKey, ownerSigner, relayKeysOf } from './keys.ts';
import { type LogEntry, type Member, mergeMembers, writeMemberRecord } from './records.ts';
import { openRoomLog, type RoomEnd, type RoomLog, type RoomTarget } from './room-log.ts';
import { writeRotation } from './rotation-policy.ts';

export class RelayError extends Error {
  readonly code: Refusal | 'offline';

  constructor(code: Refusal | 'offline') {
    super(`Relay request failed: ${code}`);
    this.code = code;
  }
}

export async function orThrow<T>(reply: Reply<T>): Promise<T> {
  const result = await reply;
  if (!result.ok) throw new RelayError(result.error);
  return result.value;
}

/** Reads the whole log and keeps it open during `use`. `entries` grows meanwhile. */
async function withLog<T>(
  target: RoomTarget,
  use: (log: RoomLog, entries: readonly LogEntry[], end: RoomEnd | null) => Promise<T>,
): Promise<T> {
  if (target.client.status.state !== 'online') throw new RelayError('offline');
  const log = openRoomLog(target, null);
  const entries: LogEntry[] = [];
  try {
    const end = await new Promise<RoomEnd | null>((resolve, reject) =>
      log.listen({
        onEntries: (more) => entries.push(...more),
        onLive: () => resolve(null),
        onEnd: resolve,
        onInterrupted: (reason) => reject(new RelayError(reason)),
      }),
    );
    return await use(log, entries, end);
  } finally {
    log.close();
  }
}

export function readEntries(target: RoomTarget): Promise<readonly LogEntry[]> {
  return withLog(target, async (_, entries) => entries);
}

export function post(target: RoomTarget, records: readonly SignedRecord[]): Promise<void> {
  return withLog(target, async (log) => {
    for (const record of records) await orThrow(log.append(record));
  });
}

export interface Rotation {
  readonly client: RelayClient;
  readonly device: DeviceKey;
  /** Members known locally, the owner among them: a restored or new relay may not list them all. */
  readonly known: readonly Member[];
  /** Device key of the member to leave out. */
  readonly remove: string | null;
  /** Further records for the new room. */
  readonly carry?: (
    entries: readonly LogEntry[],
    from: RoomAccess,
    to: RoomAccess,
  ) => readonly SignedRecord[];
}

/**
 * Moves a room's members to new keys. The rotation is the only commit point: the owner learns the new keys from it like
 * everyone else, so a crash leaves either the old room or the new one in force. `null`: the room is gone.
 */
export function rotateRoom(
  access: RoomAccess,
  rotation: Rotation,
): Promise<{ readonly access: RoomAccess; readonly rotation: Policy } | null> {
  const { client, device, known, remove } = rotation;
  const keys = relayKeysOf(access);
  return withLog({ client, device, keys }, async (log, entries, end) => {
    // An earlier rotation may have removed someone whom the local list still has.
    const self = known.filter(({ key }) => key === device.id);
    if (end) return end.kind === 'rotated' ? rotateRoom(end.next, { ...rotation, known: self }) : null;
    const owner = ownerSigner(access, device);
    if (!owner) throw new RelayError('forbidden');
    const listed = entries.flatMap((entry) => (entry.type === 'member' ? [entry.member] : []));
    const members = mergeMembers([...known, ...listed])
      .filter(({ key }) => key !== remove)
      .slice(0, MAX_POLICY_KEYS);
    const next = { secret: randomBytes(SECRET_LENGTH), owner: device.publicKey };
    const nextKeys = relayKeysOf(next);
    await post({ client, device, keys: nextKeys }, [
      ...members.map((member) => writeMemberRecord(nextKeys, device, member)),
      ...(rotation.carry?.(entries, access, next) ?? []),
    ]);
    const rotation = writeRotation(owner, keys.policy, next, members);
    await orThrow(log.requests.setPolicy(rotation));
    return { access: next, rotation };
  });
}

/** Makes sure that the relay has this policy or a newer one. */
export function deliverPolicy(client: RelayClient, signer: Signer, policy: Policy): Promise<void> {
  return new Promise((resolve, reject) => {
    const finish = (reason?: Refusal | 'offline'): void => {
      subscription.close();
      if (reason === undefined || reason === 'deleted') resolve();
      else reject(new RelayError(reason));
    };
    const subscription = client.subscribe({
      room: roomIdOf(policy),
      signer,
      policy,
      cursor: null,
      onRecords: () => finish(),
      onLive: () => finish(),
      onOffline: () => finish('offline'),
      onRefused: finish,
    });
  });
}
