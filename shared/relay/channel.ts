// The client's side of one subscription. Tracks the cursor and the newest policy, to resume after a reconnection.

import { fail, ok } from '../base/result.ts';
import type { Reply, SubscribeOptions, Subscription } from './client-types.ts';
import type { RelayEnvironment } from './connection.ts';
import type { ChannelMessage, ClientMessage, ReplyMessage, RequestMessage } from './messages.ts';
import { MAX_BLOB_BYTES, MAX_EPHEMERAL_BYTES, type Refusal } from './protocol.ts';
import { digestOf, verifyPolicy } from './signing.ts';

type BuildRequest = (request: number) => RequestMessage;

interface ChannelHost extends Pick<RelayEnvironment, 'setTimer'> {
  send(message: ClientMessage): void;
  /** `null` when the connection is lost first. */
  request(build: BuildRequest): Promise<ReplyMessage | null>;
  release(): void;
}

export interface Channel {
  readonly subscription: Subscription;
  connect(challenge: Uint8Array): void;
  receive(message: ChannelMessage): void;
  disconnect(): void;
}

const FINAL_REFUSALS: readonly Refusal[] = ['forbidden', 'deleted', 'bad-signature'];
const FIRST_RETRY_MS = 500;
const MAX_RETRY_MS = 15_000;

export function openChannel(channel: number, options: SubscribeOptions, host: ChannelHost): Channel {
  const { room, signer, history = false } = options;
  let { policy, cursor } = options;
  let challenge: Uint8Array = new Uint8Array();
  let live = false;
  let refusals = 0;
  let cancelRetry = (): void => {};

  const subscribe = (): void => {
    const signature = signer.sign(digestOf({ type: 'subscribe', room, challenge }));
    host.send({
      type: 'subscribe',
      channel,
      room,
      key: signer.publicKey,
      signature,
      policy,
      cursor,
      history,
    });
  };

  const stop = (): void => {
    live = false;
    cancelRetry();
  };

  const ask = async <T extends ReplyMessage['type']>(
    type: T,
    build: BuildRequest,
  ): Reply<Extract<ReplyMessage, { type: T }>> => {
    const reply = live ? await host.request(build) : null;
    if (reply === null) return fail('offline');
    if (reply.type === type) return ok(reply as Extract<ReplyMessage, { type: T }>);
    return fail(reply.type === 'refused' ? reply.reason : 'malformed');
  };

  const command = async (build: BuildRequest): Reply<void> => {
    const reply = await ask('done', build);
    return reply.ok ? ok(undefined) : reply;
  };

  const receive = (message: ChannelMessage): void => {
    switch (message.type) {
      case 'policy':
        if (message.policy.version <= (policy?.version ?? -1) || !verifyPolicy(room, message.policy)) break;
        policy = message.policy;
        options.onPolicy?.(policy);
        break;
      case 'reset':
        cursor = null;
        options.onReset?.();
        break;
      case 'records':
        cursor = message.cursor;
        options.onRecords(message.records, cursor);
        break;
      case 'live':
        live = true;
        refusals = 0;
        cursor = message.cursor;
        options.onLive?.({ role: message.role, cursor, sinceSnapshot: message.sinceSnapshot });
        break;
      case 'closed':
        stop();
        if (FINAL_REFUSALS.includes(message.reason)) host.release();
        else cancelRetry = host.setTimer(subscribe, Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** refusals++));
        options.onRefused?.(message.reason);
        break;
      case 'ephemeral':
        options.onEphemeral?.(message.body, { peer: message.peer, role: message.role });
        break;
      case 'peerLeft':
        options.onPeerLeft?.(message.peer);
    }
  };

  const subscription: Subscription = {
    get live() {
      return live;
    },
    append: (record) => command((request) => ({ type: 'append', channel, request, record })),
    setPolicy: (next) => command((request) => ({ type: 'setPolicy', channel, request, policy: next })),
    sendEphemeral(body, to) {
      if (live && body.length <= MAX_EPHEMERAL_BYTES)
        host.send({ type: 'ephemeral', channel, to: to ?? null, body });
    },
    async putBlob(name, body) {
      if (body.length > MAX_BLOB_BYTES) return fail('too-large');
      return command((request) => {
        const signature = signer.sign(digestOf({ type: 'putBlob', room, name, body }));
        return { type: 'putBlob', channel, request, name, body, signature };
      });
    },
    async getBlob(name) {
      const reply = await ask('blob', (request) => ({ type: 'getBlob', channel, request, name }));
      return reply.ok ? ok(reply.value.body) : reply;
    },
    async listBlobs(prefix) {
      const reply = await ask('blobNames', (request) => ({ type: 'listBlobs', channel, request, prefix }));
      return reply.ok ? ok(reply.value.names) : reply;
    },
    deleteBlobs: (prefix) =>
      command((request) => {
        const signature = signer.sign(digestOf({ type: 'deleteBlobs', room, prefix, challenge }));
        return { type: 'deleteBlobs', channel, request, prefix, signature };
      }),
    close() {
      stop();
      host.send({ type: 'unsubscribe', channel });
      host.release();
    },
  };

  return {
    subscription,
    receive,
    connect(next) {
      challenge = next;
      subscribe();
    },
    disconnect() {
      stop();
      options.onOffline?.();
    },
  };
}
