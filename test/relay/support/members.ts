// Rooms and their members, on the real client.
import { generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import { type ClientOptions, WebSocket } from 'ws';
import { createRelayClient } from '../../../shared/relay/client.ts';
import type {
  RelayClient,
  Reply,
  SubscribeOptions,
  Subscription,
} from '../../../shared/relay/client-types.ts';
import type { Cursor, Policy, RoomId, SignedRecord } from '../../../shared/relay/protocol.ts';
import {
  type PolicyDraft,
  roomIdOf,
  type Signer,
  signPolicy,
  signRecord,
} from '../../../shared/relay/signing.ts';

const clients: RelayClient[] = [];

export function newSigner(): Signer {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  return {
    publicKey: new Uint8Array(publicKey.export({ format: 'der', type: 'spki' }).subarray(-32)),
    sign: (message) => new Uint8Array(sign(null, message, privateKey)),
  };
}

export interface TestRoom {
  readonly id: RoomId;
  readonly writer: Signer;
  readonly reader: Signer;
  readonly policy: Policy;
  /** Version 2 of the policy, unless the change says otherwise. */
  revise(change: Partial<PolicyDraft>): Policy;
  update(body: string | Uint8Array, author?: Signer): SignedRecord;
  snapshot(body: string, covers: Cursor): SignedRecord;
}

export function newRoom(): TestRoom {
  const [owner, writer, reader] = [newSigner(), newSigner(), newSigner()];
  const draft = {
    salt: randomBytes(16),
    version: 1,
    writers: [writer.publicKey],
    readers: [reader.publicKey],
  };
  const policy = signPolicy(owner, draft);
  const id = roomIdOf(policy);
  return {
    id,
    writer,
    reader,
    policy,
    revise: (change) => signPolicy(owner, { ...draft, version: 2, ...change }),
    update: (body, author = writer) => signRecord(author, id, { kind: 'update', body: Buffer.from(body) }),
    snapshot: (body, covers) => signRecord(writer, id, { kind: 'snapshot', body: Buffer.from(body), covers }),
  };
}

/** To a port on loopback, or to an address. */
export function connectTo(target: number | string, options?: ClientOptions): RelayClient {
  const client = createRelayClient({
    address: typeof target === 'number' ? `ws://127.0.0.1:${target}/signal` : target,
    openSocket: (url) => new WebSocket(url, options),
    setTimer(callback, ms) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    random: () => 0,
  });
  clients.push(client);
  return client;
}

export function closeClients(): void {
  for (const client of clients.splice(0)) client.close();
}

export interface Member {
  readonly client: RelayClient;
  readonly subscription: Subscription;
  /** Bodies of the records received since the last reset. */
  readonly texts: string[];
  /** Everything else that happened, in words. */
  readonly events: string[];
  cursor: Cursor;
  write(text: string): Reply<void>;
}

/** As a writer, unless the options say otherwise. Resolves when it is live or refused. */
export function join(
  target: number | RelayClient,
  room: TestRoom,
  options: Partial<SubscribeOptions> = {},
): Promise<Member> {
  const client = typeof target === 'number' ? connectTo(target) : target;
  const signer = options.signer ?? room.writer;
  const texts: string[] = [];
  const events: string[] = [];
  return new Promise((resolve) => {
    const subscription = client.subscribe({
      room: room.id,
      signer,
      policy: room.policy,
      cursor: null,
      onRecords(records, cursor) {
        for (const { body } of records) texts.push(Buffer.from(body).toString());
        member.cursor = cursor;
      },
      onLive({ role, cursor }) {
        events.push(role);
        member.cursor = cursor;
        resolve(member);
      },
      onRefused(reason) {
        events.push(reason);
        resolve(member);
      },
      onReset() {
        events.push('reset');
        texts.length = 0;
      },
      onPolicy: ({ version }) => events.push(`policy ${version}`),
      onEphemeral: (body, { role }) => events.push(`${role}: ${Buffer.from(body)}`),
      onPeerLeft: () => events.push('left'),
      ...options,
    });
    const member: Member = {
      client,
      subscription,
      texts,
      events,
      cursor: { seq: 0, hash: '' },
      write: (text) => subscription.append(room.update(text, signer)),
    };
  });
}
