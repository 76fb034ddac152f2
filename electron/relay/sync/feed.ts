// The relay's side of one subscription: sends a room's log from the client's cursor, without gaps and in order.
// Events are only hints. Whenever one does not continue the cursor exactly, the feed reads the database.

import {
  type Cursor,
  isRepeat,
  type Refusal,
  type Role,
  type RoomId,
  type SignedRecord,
} from '../../../shared/relay/protocol.ts';
import { roleOf } from '../../../shared/relay/signing.ts';
import type { RoomEvent } from '../store/events.ts';
import { readPage } from '../store/log.ts';
import { findRoom } from '../store/rooms.ts';
import type { Store } from '../store/store.ts';
import type { Transport } from './transport.ts';

export interface FeedOptions {
  readonly channel: number;
  readonly room: RoomId;
  readonly key: Uint8Array;
  readonly cursor: Cursor | null;
  readonly history: boolean;
  /** Of the policy that the client has; -1 for none. */
  readonly policyVersion: number;
  readonly peer: string;
  readonly store: Store;
  readonly transport: Transport;
  /** Runs one connection's reads one after another, which bounds its memory and interleaves its rooms. */
  inTurn<T>(work: () => Promise<T>): Promise<T>;
  onRefused(reason: Refusal): void;
}

export interface Feed {
  readonly room: RoomId;
  readonly key: Uint8Array;
  /** `null` until the client has caught up, and after the end. */
  readonly role: Role | null;
  notify(event: RoomEvent): void;
  /** Calls back once everything that was announced to `notify` so far has been sent. */
  afterFlush(callback: () => void): void;
  stop(): void;
}

export function createFeed(options: FeedOptions): Feed {
  const { channel, room, key, store, transport } = options;
  let { cursor, policyVersion } = options;
  let liveRole: Role | null = null;
  let stale = false;
  let reading = false;
  let stopped = false;
  /** The client has been at the head of the log, and has been sent every record since. */
  let isCurrent = false;
  const flushCallbacks: (() => void)[] = [];

  const sendRecords = (all: readonly SignedRecord[], through: Cursor): void => {
    isCurrent &&= through.seq === (cursor?.seq ?? 0) + all.length;
    cursor = through;
    const records = isCurrent ? all.filter((record) => !isRepeat(record)) : all;
    if (all.length > 0) transport.send({ type: 'records', channel, records, cursor });
  };

  /** True if it has reached the head of the log. */
  const sendPage = async (): Promise<boolean> => {
    await transport.drained();
    if (stopped) return true;
    const result = await store.read(async (tx) => {
      const row = await findRoom(tx, room);
      const role = row && !row.policy.deleted ? roleOf(row.policy, key) : null;
      // Replaced records may hold erased text, and only a writer can repair a log from them.
      const history = role === 'writer' && (options.history || liveRole !== null);
      return { row, role, page: row && role && (await readPage(tx, row, cursor, history)) };
    });
    if (!result.ok) transport.goodbye('unavailable');
    if (!result.ok || stopped) return true;

    const { row, role, page } = result.value;
    const sendPolicy = (): void => {
      if (row === null || row.policy.version <= policyVersion) return;
      policyVersion = row.policy.version;
      transport.send({ type: 'policy', channel, policy: row.policy });
    };
    if (row === null || role === null || page === null) {
      sendPolicy();
      options.onRefused(row === null ? 'unknown-room' : row.policy.deleted ? 'deleted' : 'forbidden');
      return true;
    }

    // A new subscriber needs the policy to check records. A live one first gets what was written under the old policy.
    if (liveRole === null) sendPolicy();
    if (page.reset) {
      liveRole = null;
      isCurrent = false;
      transport.send({ type: 'reset', channel });
    }
    sendRecords(page.records, page.cursor);
    if (page.cursor.seq < row.seq) return false;
    isCurrent = true;
    sendPolicy();
    if (liveRole === null)
      transport.send({
        type: 'live',
        channel,
        role,
        cursor: page.cursor,
        sinceSnapshot: row.seq - row.covered,
      });
    liveRole = role;
    return true;
  };

  const catchUp = async (): Promise<void> => {
    stale = true;
    if (reading) return;
    reading = true;
    while (stale) {
      stale = false;
      const callbacks = flushCallbacks.splice(0);
      while (!(await options.inTurn(sendPage)));
      for (const callback of callbacks) callback();
    }
    reading = false;
    for (const callback of flushCallbacks.splice(0)) callback();
  };

  return {
    room,
    key,
    get role() {
      return liveRole;
    },
    notify(event) {
      const ready = liveRole !== null && !transport.congested;
      switch (event.type) {
        case 'appended':
          if (ready && !reading && event.previous === cursor?.hash && event.policyVersion === policyVersion)
            sendRecords([event.record], event.cursor);
          else void catchUp();
          break;
        case 'changed':
          void catchUp();
          break;
        case 'ephemeral':
          if (ready && event.peer !== options.peer && (event.to ?? options.peer) === options.peer)
            transport.send({ ...event, channel });
          break;
        case 'peerLeft':
          if (liveRole !== null && event.peer !== options.peer) transport.send({ ...event, channel });
      }
    },
    afterFlush(callback) {
      if (reading) flushCallbacks.push(callback);
      else callback();
    },
    stop() {
      stopped = true;
      liveRole = null;
    },
  };
}
