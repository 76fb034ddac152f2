// One-off operations on a room: read it, post to it, deliver a policy. All reject with a RelayError.

import type { RelayClient, Reply } from '../../../shared/relay/client-types.ts';
import type { Policy, Refusal, RoomId, SignedRecord } from '../../../shared/relay/protocol.ts';
import { roomIdOf, type Signer } from '../../../shared/relay/signing.ts';
import type { LogEntry } from './records.ts';
import { openRoomLog, type RoomEnd, type RoomLog, type RoomTarget } from './room-log.ts';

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
export async function withLog<T>(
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

/** Makes sure that the relay has this policy or a newer one. */
export async function deliverPolicy(client: RelayClient, signer: Signer, policy: Policy): Promise<void> {
  const { refusal } = await visit(client, signer, roomIdOf(policy), policy);
  if (refusal && refusal !== 'deleted') throw new RelayError(refusal);
}

/** Like `deliverPolicy`, for a signer whom the policy need not list. Resolves with whether the relay has the room closed. */
export async function offerPolicy(client: RelayClient, signer: Signer, policy: Policy): Promise<boolean> {
  const { refusal } = await visit(client, signer, roomIdOf(policy), policy);
  return !refusal || refusal === 'deleted' || refusal === 'forbidden';
}

/** `null` for a room that the relay does not know. Any key is told the policy. */
export async function readPolicy(client: RelayClient, signer: Signer, room: RoomId): Promise<Policy | null> {
  const { newer, refusal } = await visit(client, signer, room, null);
  if (!newer && refusal && refusal !== 'unknown-room') throw new RelayError(refusal);
  return newer;
}

function visit(
  client: RelayClient,
  signer: Signer,
  room: RoomId,
  policy: Policy | null,
): Promise<{ newer: Policy | null; refusal: Refusal | 'offline' | undefined }> {
  return new Promise((resolve) => {
    let newer: Policy | null = null;
    const finish = (refusal?: Refusal | 'offline'): void => {
      subscription.close();
      resolve({ newer, refusal });
    };
    const subscription = client.subscribe({
      room,
      signer,
      policy,
      cursor: null,
      onPolicy: (held) => {
        newer = held;
      },
      onRecords: () => finish(),
      onLive: () => finish(),
      onOffline: () => finish('offline'),
      onRefused: finish,
    });
  });
}
