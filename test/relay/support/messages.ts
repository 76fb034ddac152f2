// One valid message of every type, and mutations of their bytes.
import fc from 'fast-check';
import type { ClientMessage, ServerMessage } from '../../../shared/relay/messages.ts';
import { createSigner, digestOf, roomIdOf, signPolicy, signRecord } from '../../../shared/relay/signing.ts';

type OneOfEach<M extends { readonly type: string }> = { readonly [T in M['type']]: Extract<M, { type: T }> };

const signer = createSigner(new Uint8Array(32).fill(7));
const body = Uint8Array.of(1, 2, 3);
const policy = signPolicy(signer, {
  salt: new Uint8Array(16),
  version: 300,
  readers: [signer.publicKey],
  data: body,
});
const room = roomIdOf(policy);
const cursor = { seq: 2 ** 40, hash: 'h'.repeat(22) };
const record = signRecord(signer, room, { kind: 'update', body });
const snapshot = signRecord(signer, room, { kind: 'snapshot', body, covers: cursor });
const signature = signer.sign(digestOf({ type: 'putBlob', room, name: 'a.0', body }));
const [channel, request, peer] = [1, 2, 'p'.repeat(12)];
const challenge = new Uint8Array(16);

export function subscribeTo(given: Uint8Array): OneOfEach<ClientMessage>['subscribe'] {
  const proof = signer.sign(digestOf({ type: 'subscribe', room, challenge: given }));
  return {
    type: 'subscribe',
    channel,
    room,
    key: signer.publicKey,
    signature: proof,
    policy,
    cursor,
    history: true,
  };
}

export const FROM_CLIENT: OneOfEach<ClientMessage> = {
  subscribe: subscribeTo(challenge),
  unsubscribe: { type: 'unsubscribe', channel },
  ephemeral: { type: 'ephemeral', channel, to: peer, body },
  append: { type: 'append', channel, request, record },
  setPolicy: { type: 'setPolicy', channel, request, policy },
  putBlob: { type: 'putBlob', channel, request, name: 'a.0', body, signature },
  getBlob: { type: 'getBlob', channel, request, name: 'a.0' },
  listBlobs: { type: 'listBlobs', channel, request, prefix: 'a' },
  deleteBlobs: { type: 'deleteBlobs', channel, request, prefix: 'a', signature },
  setAlert: { type: 'setAlert', alert: true },
  keepOnly: { type: 'keepOnly', rooms: ['r'.repeat(22)] },
};

export const FROM_SERVER: OneOfEach<ServerMessage> = {
  hello: {
    type: 'hello',
    version: 1,
    challenge,
    peer,
    heartbeatMs: 10_000,
    info: { storeId: room, durable: true, roomQuotaBytes: 9, retentionDays: 0 },
  },
  goodbye: { type: 'goodbye', reason: 'token' },
  heartbeat: { type: 'heartbeat' },
  policy: { type: 'policy', channel, policy },
  reset: { type: 'reset', channel },
  records: { type: 'records', channel, records: [record, snapshot], cursor },
  live: { type: 'live', channel, role: 'writer', cursor, sinceSnapshot: 5 },
  closed: { type: 'closed', channel, reason: 'forbidden' },
  ephemeral: { type: 'ephemeral', channel, peer, role: 'reader', body },
  peerLeft: { type: 'peerLeft', channel, peer },
  done: { type: 'done', request },
  refused: { type: 'refused', request, reason: 'not-found' },
  blob: { type: 'blob', request, body },
  blobNames: { type: 'blobNames', request, names: ['a', 'b'] },
};

/** Overwrites, insertions, deletions and truncations. */
export function mutationsOf(samples: readonly Uint8Array[]): fc.Arbitrary<Uint8Array> {
  const edit = fc.oneof(
    fc.tuple(fc.nat(), fc.constant(1), fc.uint8Array({ minLength: 1, maxLength: 1 })),
    fc.tuple(fc.nat(), fc.constantFrom(0, 1, 4, 999), fc.uint8Array({ maxLength: 9 })),
  );
  return fc
    .tuple(fc.constantFrom(...samples), fc.array(edit, { minLength: 1, maxLength: 3 }))
    .map(([sample, edits]) => {
      const bytes = [...sample];
      for (const [at, removed, added] of edits) bytes.splice(at % sample.length, removed, ...added);
      return Uint8Array.from(bytes);
    });
}
