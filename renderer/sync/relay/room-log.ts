// A subscription to a room that delivers only verified, decrypted entries, in order, up to the room's end.

import { fail } from '../../../shared/base/result.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import type { RelayClient, Reply, Subscription } from '../../../shared/relay/client-types.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import type { Cursor, Policy, Refusal, Role, SignedRecord } from '../../../shared/relay/protocol.ts';
import { atBeat, isBetweenBeats } from '../../stores/beat.ts';
import { atNextTick, TICK_MS } from '../tick.ts';
import { decrypt, encrypt } from './cipher.ts';
import { type DeviceKey, keysOf, type RelayKeys } from './keys.ts';
import { EPHEMERAL, type Ephemeral } from './payloads.ts';
import { type LogEntry, readRecord } from './records.ts';
import { openRotation } from './rotation-policy.ts';

export interface RoomTarget {
  readonly client: RelayClient;
  readonly keys: RelayKeys;
  readonly device: DeviceKey;
  /** The room's verified rotation, if a peer has already passed it on. */
  readonly rotation?: Policy | undefined;
  /** The keys are known to be outdated, whatever this relay says. The log is then only read. */
  readonly isRetired?: () => boolean;
  /** The least time between two deliveries of live entries. With it, they also wait for a strained page's beat. */
  readonly batchMs?: (() => number) | undefined;
}

export type RoomEnd =
  | {
      readonly kind: 'rotated';
      readonly next: RoomAccess;
      readonly rotation: Policy;
      readonly reader: DeviceKey;
    }
  /** Closed, with no keys for this device. */
  | { readonly kind: 'excluded'; readonly rotation: Policy }
  | { readonly kind: 'deleted' };

export interface RoomListener {
  /** The log is not the one that the cursor was of, and is read from its start. */
  onReset?(): void;
  onEntries?(entries: readonly LogEntry[], cursor: Cursor): void;
  onLive?(cursor: Cursor, sinceSnapshot: number): void;
  onInterrupted?(reason: Refusal | 'offline'): void;
  /** The room's keys are no longer current. Comes at once, ahead of queued entries. */
  onRotated?(rotation: Policy): void;
  /** For `rotated`, after the room's last entry. */
  onEnd?(end: RoomEnd): void;
  onEphemeral?(message: Ephemeral, peer: string, role: Role): void;
  onPeerLeft?(peer: string): void;
}

export interface RoomLog {
  readonly keys: RelayKeys;
  /** Caught up, and listeners know it. */
  readonly live: boolean;
  readonly requests: Pick<Subscription, 'putBlob' | 'getBlob' | 'listBlobs' | 'deleteBlobs' | 'setPolicy'>;
  /** Call in the task that opened the log, to miss nothing. */
  listen(listener: RoomListener): void;
  /** Succeeds after the record is committed and has passed `onEntries`. */
  append(record: SignedRecord): Reply<void>;
  send(message: Ephemeral, to?: string): void;
  /** Reads again from the start, with the records that snapshots replaced. Works once. */
  readHistory(): void;
  close(): void;
}

/** Verifying a backlog in JavaScript yields to the page after this long. */
const SLICE_MS = 30;
/** Up to this many live records in one message are verified as they arrive, so that their batch does not wait for that. */
const MAX_READ_AHEAD = 8;

/** The longest batches end with the tick, which shows their writers' carets in the same frame. */
function untilBatchEnds(waitMs: number, everyMs: number): Promise<void> {
  return new Promise((resolve) => {
    if (everyMs < TICK_MS / 2) return void setTimeout(resolve, waitMs);
    const finish = (): void => {
      clearTimeout(timer);
      cancelTick();
      resolve();
    };
    // A hidden tab may tick only once a minute.
    const [cancelTick, timer] = [atNextTick(finish, true), setTimeout(finish, everyMs)];
  });
}

export function endOf(rotation: Policy, device: DeviceKey): RoomEnd {
  if (rotation.deleted) return { kind: 'deleted' };
  for (const reader of keysOf(device)) {
    const next = openRotation(rotation, reader);
    if (next) return { kind: 'rotated', next, rotation, reader };
  }
  return { kind: 'excluded', rotation };
}

export function openRoomLog(
  { client, keys, device, rotation, isRetired, batchMs }: RoomTarget,
  from: Cursor | null,
): RoomLog {
  const listeners = new Set<RoomListener>();
  let queue: Promise<void> = Promise.resolve();
  let cursor = from;
  let live = false;
  let history = false;
  /** The last task of the queue, while further records can join it. */
  let batch: { readonly records: SignedRecord[]; through: Cursor } | null = null;
  let batchAt = Number.NEGATIVE_INFINITY;
  /** The relay sends each of these back before its reply. */
  const unanswered = new Set<SignedRecord>();
  const readAhead = new WeakMap<SignedRecord, Promise<LogEntry>>();
  const known = rotation && endOf(rotation, device);
  let rotated = known?.kind === 'rotated' ? known : null;
  let subscription = subscribe();

  function enqueue(task: () => void | Promise<void>): void {
    batch = null;
    queue = queue.then(task).catch((error: unknown) => {
      // Going on would move the cursor past entries that were not applied.
      console.error(error);
      close();
    });
  }

  function emit(isLive: boolean, call: (listener: RoomListener) => void): void {
    const source = subscription;
    enqueue(() => {
      if (source !== subscription) return;
      live = isLive;
      listeners.forEach(call);
    });
  }

  function read(record: SignedRecord): Promise<LogEntry> {
    return readRecord(keys, record, [...unanswered]);
  }

  async function deliver(records: readonly SignedRecord[], through: Cursor): Promise<void> {
    const entries: LogEntry[] = [];
    let sliceStart = performance.now();
    for (let at = 0; at < records.length; at += MAX_READ_AHEAD) {
      if (listeners.size === 0) return;
      if (performance.now() - sliceStart > SLICE_MS) {
        await new Promise((resolve) => setTimeout(resolve));
        sliceStart = performance.now();
      }
      // Each check is a round trip to another thread.
      const group = records.slice(at, at + MAX_READ_AHEAD);
      entries.push(...(await Promise.all(group.map((record) => readAhead.get(record) ?? read(record)))));
    }
    for (const listener of listeners) listener.onEntries?.(entries, through);
  }

  function onRecords(records: readonly SignedRecord[], through: Cursor): void {
    cursor = through;
    for (const record of live && records.length <= MAX_READ_AHEAD ? records : []) {
      const entry = read(record);
      // `deliver` reports a failure.
      entry.catch(() => {});
      readAhead.set(record, entry);
    }
    if (batch) {
      batch.records.push(...records);
      batch.through = through;
      return;
    }
    const next = { records: [...records], through };
    enqueue(async () => {
      const everyMs = batchMs?.() ?? 0;
      const waitMs = live ? batchAt + everyMs - performance.now() : 0;
      if (waitMs > 0) await untilBatchEnds(waitMs, everyMs);
      if (live && batchMs && isBetweenBeats()) await new Promise<void>((resolve) => atBeat(resolve));
      if (batch === next) batch = null;
      batchAt = performance.now();
      await deliver(next.records, next.through);
    });
    if (live) batch = next;
  }

  function end(how: RoomEnd): void {
    subscription.close();
    emit(false, (listener) => listener.onEnd?.(how));
  }

  function resubscribe(): void {
    live = false;
    batch = null;
    subscription.close();
    subscription = subscribe();
  }

  function onPolicy(rotation: Policy): void {
    for (const listener of listeners) listener.onRotated?.(rotation);
    const how = endOf(rotation, device);
    rotated = how.kind === 'rotated' ? how : null;
    // A closed room admits remaining members by their device keys, to read what they have missed.
    if (rotated) resubscribe();
    else end(how);
  }

  function subscribe(): Subscription {
    return client.subscribe({
      room: keys.room,
      signer: rotated?.reader ?? keys.signer,
      policy: rotated?.rotation ?? keys.policy,
      cursor,
      history,
      onPolicy,
      onReset: () => emit(false, (listener) => listener.onReset?.()),
      onRecords,
      onLive: (state) =>
        rotated
          ? end(rotated)
          : emit(true, (listener) => listener.onLive?.(state.cursor, state.sinceSnapshot)),
      onOffline: () => emit(false, (listener) => listener.onInterrupted?.('offline')),
      onRefused: (reason) => emit(false, (listener) => listener.onInterrupted?.(reason)),
      onEphemeral: (body, { peer, role }) => {
        const plain = decrypt(keys.contentKey, 'ephemeral', body);
        const message = plain && decode(EPHEMERAL, plain);
        if (message) for (const listener of listeners) listener.onEphemeral?.(message, peer, role);
      },
      onPeerLeft: (peer) => {
        for (const listener of listeners) listener.onPeerLeft?.(peer);
      },
    });
  }

  function close(): void {
    listeners.clear();
    subscription.close();
  }

  return {
    keys,
    get live() {
      return live && subscription.live && !isRetired?.();
    },
    get requests() {
      return subscription;
    },
    listen: (listener) => void listeners.add(listener),
    append: async (record) => {
      if (isRetired?.()) return fail('offline');
      unanswered.add(record);
      const reply = await subscription.append(record);
      await queue;
      unanswered.delete(record);
      return reply;
    },
    send: (message, to) => {
      if (!isRetired?.())
        subscription.sendEphemeral(encrypt(keys.contentKey, 'ephemeral', encode(EPHEMERAL, message)), to);
    },
    readHistory: () => {
      if (history) return;
      history = true;
      cursor = null;
      resubscribe();
    },
    close,
  };
}
