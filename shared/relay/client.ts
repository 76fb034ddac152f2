// The relay's client: any number of room subscriptions multiplexed over one connection.

import { type Channel, openChannel } from './channel.ts';
import type { RelayClient, RelayStatus } from './client-types.ts';
import { connect, type RelayEnvironment } from './connection.ts';
import type { ReplyMessage } from './messages.ts';
import { MAX_KEPT_ROOMS } from './protocol.ts';

export interface RelayClientOptions extends RelayEnvironment {
  /** As an invite names it: `wss://host/signal?token=...`. */
  readonly address: string;
  onStatus?(status: RelayStatus): void;
}

/** Each subscription costs a signature. Batches keep hundreds of them from blocking the page. */
const SUBSCRIBE_BATCH = 16;

export function createRelayClient(options: RelayClientOptions): RelayClient {
  const channels = new Map<number, Channel>();
  const pending = new Map<number, (reply: ReplyMessage | null) => void>();
  /** Channels that have yet to subscribe on this connection, and those that wait for the relay's first answer. */
  const queued = new Set<number>();
  const unanswered = new Set<number>();
  const alertHolds = new Set<symbol>();
  let status: RelayStatus = { state: 'connecting' };
  let challenge: Uint8Array | null = null;
  let lastId = 0;

  const subscribeQueued = (): void => {
    for (const id of queued) {
      if (challenge === null || unanswered.size >= SUBSCRIBE_BATCH) return;
      queued.delete(id);
      unanswered.add(id);
      channels.get(id)?.connect(challenge);
    }
  };

  const failPending = (): void => {
    for (const resolve of pending.values()) resolve(null);
    pending.clear();
  };

  const connection = connect(options.address, options, {
    onOpen(hello) {
      challenge = hello.challenge;
      status = { state: 'online', info: hello.info, peer: hello.peer };
      for (const id of channels.keys()) queued.add(id);
      subscribeQueued();
      options.onStatus?.(status);
    },
    onMessage(message) {
      if ('channel' in message) {
        if (unanswered.delete(message.channel)) subscribeQueued();
        channels.get(message.channel)?.receive(message);
      } else if ('request' in message) {
        pending.get(message.request)?.(message);
        pending.delete(message.request);
      }
    },
    onClose(reason) {
      challenge = null;
      status = { state: 'offline', reason };
      unanswered.clear();
      failPending();
      for (const channel of [...channels.values()]) channel.disconnect();
      options.onStatus?.(status);
    },
  });

  return {
    get status() {
      return status;
    },
    subscribe(subscribeOptions) {
      const id = ++lastId;
      const channel = openChannel(id, subscribeOptions, {
        send: connection.send,
        setTimer: options.setTimer,
        request: (build) =>
          new Promise((resolve) => {
            const request = ++lastId;
            connection.send(build(request));
            pending.set(request, resolve);
          }),
        release() {
          for (const collection of [channels, queued, unanswered]) collection.delete(id);
          subscribeQueued();
        },
      });
      channels.set(id, channel);
      queued.add(id);
      subscribeQueued();
      return channel.subscription;
    },
    keepAlert() {
      const hold = Symbol('alert');
      alertHolds.add(hold);
      connection.setAlert(true);
      return () => {
        alertHolds.delete(hold);
        connection.setAlert(alertHolds.size > 0);
      };
    },
    keepOnly: (rooms) => connection.send({ type: 'keepOnly', rooms: rooms.slice(0, MAX_KEPT_ROOMS) }),
    retryNow: connection.retryNow,
    close() {
      challenge = null;
      status = { state: 'offline', reason: 'unreachable' };
      connection.close();
      failPending();
      for (const channel of channels.values()) channel.subscription.close();
    },
  };
}
