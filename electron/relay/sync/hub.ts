// All clients of the `/sync` route: fans events out to each room's feeds, bounds their memory, and runs retention.

import type { WebSocket } from 'ws';
import { decode, encode } from '../../../shared/relay/codec.ts';
import type { RoomId } from '../../../shared/relay/protocol.ts';
import type { Limits } from '../limits.ts';
import { ROOM_EVENT, type RoomEvent } from '../store/events.ts';
import { createStore, type StoreOptions } from '../store/store.ts';
import { type Caller, createAdmission } from './admission.ts';
import type { Feed } from './feed.ts';
import { type SessionHost, startSession } from './session.ts';
import { sayGoodbye, type Transport } from './transport.ts';

const MAINTENANCE_MS = 60 * 60 * 1_000;

export interface SyncHub {
  readonly connections: number;
  isFull(): boolean;
  add(socket: WebSocket, caller: Caller): void;
  refuse(socket: WebSocket, reason: 'token' | 'busy'): void;
  /** Applies retention now. */
  maintain(): Promise<void>;
  close(): void;
}

export function createSyncHub(options: StoreOptions, limits: Limits): SyncHub {
  const { bus } = options.database;
  const clients = new Set<Transport>();
  const rooms = new Map<RoomId, Set<Feed>>();
  let subscriptions = 0;
  let uncheckedBytes = 0;

  const deliver = (event: RoomEvent | null): void => {
    if (event) for (const feed of rooms.get(event.room) ?? []) feed.notify(event);
  };

  const disconnectAll = (): void => {
    for (const client of clients) client.goodbye('unavailable');
  };

  /** Load shedding: over the budget, the clients that hold the most are dropped. They resume from their cursors. */
  const onHeld = (bytes: number): void => {
    uncheckedBytes += bytes;
    if (uncheckedBytes < limits.syncBufferBytes / 16) return;
    uncheckedBytes = 0;
    let total = 0;
    for (const client of [...clients].sort((a, b) => a.heldBytes - b.heldBytes)) {
      total += client.heldBytes;
      if (total > limits.syncBufferBytes) client.terminate();
    }
  };

  const store = createStore(options, deliver);
  const admissionOf = createAdmission(store);
  const host: SessionHost = {
    store,
    limits,
    now: options.now,
    onHeld,
    join(feed) {
      const feeds = rooms.get(feed.room) ?? new Set();
      if (subscriptions >= limits.subscriptions || feeds.size >= limits.subscriptionsPerRoom) return false;
      rooms.set(feed.room, feeds.add(feed));
      subscriptions += 1;
      return true;
    },
    leave(feed) {
      const feeds = rooms.get(feed.room);
      if (feeds?.delete(feed)) subscriptions -= 1;
      if (feeds?.size === 0) rooms.delete(feed.room);
    },
    broadcast(event) {
      deliver(event);
      bus?.publish(encode(ROOM_EVENT, event));
    },
  };

  const maintain = async (): Promise<void> => {
    for (const room of [...rooms.keys()]) await store.touch(room);
    await store.expire();
  };

  // Without the bus, feeds would miss other relays' writes while their clients believe that they are up to date.
  bus?.listen((message) => deliver(decode(ROOM_EVENT, message)), disconnectAll);
  const maintenance = setInterval(() => void maintain(), MAINTENANCE_MS);
  const heartbeats = setInterval(() => {
    for (const client of clients) client.heartbeat();
  }, limits.pingMs);

  return {
    get connections() {
      return clients.size;
    },
    add(socket, caller) {
      if (bus?.connected === false) return sayGoodbye(socket, 'unavailable');
      const client = startSession(socket, host, admissionOf(caller));
      clients.add(client);
      socket.on('close', () => clients.delete(client));
    },
    isFull: store.isFull,
    refuse: sayGoodbye,
    maintain,
    close() {
      clearInterval(maintenance);
      clearInterval(heartbeats);
      disconnectAll();
    },
  };
}
