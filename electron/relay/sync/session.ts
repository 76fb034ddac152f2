// One client of the `/sync` route and its subscriptions.

import { randomBytes } from 'node:crypto';
import type { WebSocket } from 'ws';
import type { ClientMessage, RequestMessage } from '../../../shared/relay/messages.ts';
import { PROTOCOL_VERSION, type Refusal } from '../../../shared/relay/protocol.ts';
import { roleOf, verifyPolicy } from '../../../shared/relay/signing.ts';
import type { Limits } from '../limits.ts';
import type { RoomEvent } from '../store/events.ts';
import { findRoom, putPolicy } from '../store/rooms.ts';
import { DAY_MS, type Store } from '../store/store.ts';
import type { Admission } from './admission.ts';
import { createFeed, type Feed } from './feed.ts';
import { NODE_CRYPTO } from './node-crypto.ts';
import { answerRequest, isSignedBy } from './requests.ts';
import { createTransport, type Transport } from './transport.ts';

type Subscribe = Extract<ClientMessage, { readonly type: 'subscribe' }>;

export interface SessionHost {
  readonly store: Store;
  readonly limits: Limits;
  now(): number;
  /** False if the relay or the room has too many subscriptions. */
  join(feed: Feed): boolean;
  leave(feed: Feed): void;
  broadcast(event: RoomEvent): void;
  onHeld(bytes: number): void;
}

/** A room's time of last use is kept to the hour, so that most subscriptions write nothing. */
const TOUCH_MS = DAY_MS / 24;

export function startSession(socket: WebSocket, host: SessionHost, admission: Admission): Transport {
  const { store, limits } = host;
  const challenge = randomBytes(16);
  const peer = randomBytes(9).toString('base64url');
  const feeds = new Map<number, Feed>();
  /** Channels that have sent an ephemeral message. Only their departure is announced. */
  const visible = new Set<number>();
  let lastRead: Promise<unknown> = Promise.resolve();

  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const result = lastRead.then(work);
    lastRead = result;
    return result;
  };

  const unsubscribe = (channel: number): void => {
    const feed = feeds.get(channel);
    if (!feed) return;
    feeds.delete(channel);
    feed.stop();
    host.leave(feed);
    if (visible.delete(channel)) host.broadcast({ type: 'peerLeft', room: feed.room, peer });
  };

  const refuse = (channel: number, reason: Refusal): void => {
    unsubscribe(channel);
    transport.send({ type: 'closed', channel, reason });
  };

  /** Stores the client's policy if it is newer than the relay's. */
  const prepareRoom = async ({ room, key, policy }: Subscribe): Promise<Refusal | null> => {
    const found = await store.read((tx) => findRoom(tx, room));
    if (!found.ok) return found.error;
    const row = found.value;
    if (!row && !admission.mayCreate(room)) return 'unknown-room';
    if (policy && !row?.policy.deleted && policy.version > (row?.policy.version ?? -1)) {
      if (!verifyPolicy(room, policy, NODE_CRYPTO)) return 'bad-signature';
      const refusal = await store.write(room, (context) => putPolicy(context, room, policy));
      return refusal === 'stale-policy' ? null : refusal;
    }
    if (row && roleOf(row.policy, key) && host.now() - row.used_at > TOUCH_MS) await store.touch(room);
    return null;
  };

  const openFeed = ({ channel, room, key, cursor, history, policy }: Subscribe): void => {
    const feed = createFeed({
      channel,
      room,
      cursor,
      history,
      peer,
      store,
      transport,
      inTurn,
      // A copy, because a view would keep the whole message in memory.
      key: key.slice(),
      policyVersion: policy?.version ?? -1,
      onRefused: (reason) => refuse(channel, reason),
    });
    if (host.join(feed)) {
      feeds.set(channel, feed);
      feed.notify({ type: 'changed', room });
    } else refuse(channel, 'busy');
  };

  const subscribe = async (message: Subscribe): Promise<void> => {
    const { channel, room, key, signature } = message;
    unsubscribe(channel);
    if (feeds.size >= limits.subscriptionsPerConnection) return refuse(channel, 'too-many-rooms');
    if (!isSignedBy(key, { type: 'subscribe', room, challenge }, signature))
      return refuse(channel, 'bad-signature');
    const refusal = await prepareRoom(message);
    if (refusal) refuse(channel, refusal);
    else if (transport.open) openFeed(message);
  };

  const answer = async (message: RequestMessage): Promise<void> => {
    if (message.type === 'getBlob' || message.type === 'listBlobs') await transport.drained();
    const feed = feeds.get(message.channel);
    if (!feed?.role)
      return transport.send({ type: 'refused', request: message.request, reason: 'not-subscribed' });
    const reply = await answerRequest(store, { room: feed.room, key: feed.key, challenge }, message);
    // The record goes out before its acknowledgement. The client's cursor then covers all that was acknowledged, and
    // so reveals a restore that has lost any of it.
    if (reply.type === 'done') feed.afterFlush(() => transport.send(reply));
    else transport.send(reply);
  };

  const onMessage = async (message: ClientMessage): Promise<void> => {
    if (message.type === 'setAlert') return transport.setAlert(message.alert);
    if (message.type === 'keepOnly') return admission.keepOnly(message.rooms);
    if (message.type === 'subscribe') return subscribe(message);
    if (message.type === 'unsubscribe') return unsubscribe(message.channel);
    if (message.type !== 'ephemeral') return answer(message);
    const feed = feeds.get(message.channel);
    if (!feed?.role) return;
    visible.add(message.channel);
    host.broadcast({
      type: 'ephemeral',
      room: feed.room,
      peer,
      role: feed.role,
      to: message.to,
      body: message.body,
    });
  };

  const transport = createTransport(socket, limits, { onMessage, onHeld: host.onHeld });
  socket.on('close', () => {
    for (const channel of feeds.keys()) unsubscribe(channel);
  });
  transport.send({
    type: 'hello',
    version: PROTOCOL_VERSION,
    challenge,
    peer,
    heartbeatMs: limits.pingMs,
    info: store.info,
  });
  return transport;
}
