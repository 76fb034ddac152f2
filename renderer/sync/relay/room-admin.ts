// One-off operations on a room: read it, post to it, deliver a policy. All reject with a RelayError.

import type { RelayClient, Reply } from '../../../shared/relay/client-types.ts';
import type { Policy, Refusal, SignedRecord } from '../../../shared/relay/protocol.ts';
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
