// Answers a subscriber's requests. Signatures are checked first; permissions inside the transaction, so that no write
// slips past a change of policy.

import { fail } from '../../../shared/base/result.ts';
import type { ReplyMessage, RequestMessage, Statement } from '../../../shared/relay/messages.ts';
import type { Refusal, RoomId } from '../../../shared/relay/protocol.ts';
import { digestOf, roleOf, verifyPolicy, verifyRecord } from '../../../shared/relay/signing.ts';
import { deleteBlobs, getBlob, listBlobs, putBlob } from '../store/blobs.ts';
import { appendRecord } from '../store/log.ts';
import { findRoom, putPolicy, type Room, type WriteContext, type Written } from '../store/rooms.ts';
import type { Store } from '../store/store.ts';
import { NODE_CRYPTO } from './node-crypto.ts';

interface Requester {
  readonly room: RoomId;
  readonly key: Uint8Array;
  readonly challenge: Uint8Array;
}

type RoomWrite = (context: WriteContext, row: Room) => Promise<Written>;

export function isSignedBy(key: Uint8Array, statement: Statement, signature: Uint8Array): boolean {
  return NODE_CRYPTO.verify(signature, digestOf(statement, NODE_CRYPTO), key);
}

export async function answerRequest(
  store: Store,
  { room, key, challenge }: Requester,
  message: RequestMessage,
): Promise<ReplyMessage> {
  const { request } = message;
  const reply = (reason: Refusal | null): ReplyMessage =>
    reason ? { type: 'refused', request, reason } : { type: 'done', request };

  const write = async (isSigned: boolean, work: RoomWrite): Promise<ReplyMessage> => {
    if (!isSigned) return reply('bad-signature');
    const refusal = await store.write(room, async (context) => {
      const row = await findRoom(context.tx, room);
      if (row === null) return fail('unknown-room');
      return row.policy.deleted ? fail('deleted') : work(context, row);
    });
    return reply(refusal);
  };

  const writeBlobs = (statement: Statement, signature: Uint8Array, work: RoomWrite): Promise<ReplyMessage> =>
    write(isSignedBy(key, statement, signature), async (context, row) =>
      roleOf(row.policy, key) === 'writer' ? work(context, row) : fail('forbidden'),
    );

  switch (message.type) {
    case 'append':
      return write(verifyRecord(room, message.record, NODE_CRYPTO), (context, row) =>
        appendRecord(context, row, key, message.record),
      );
    case 'setPolicy':
      return write(verifyPolicy(room, message.policy, NODE_CRYPTO), (context) =>
        putPolicy(context, room, message.policy),
      );
    case 'putBlob':
      return writeBlobs({ ...message, room }, message.signature, (context, row) =>
        putBlob(context, row, message.name, message.body),
      );
    case 'deleteBlobs':
      return writeBlobs({ ...message, room, challenge }, message.signature, ({ tx }) =>
        deleteBlobs(tx, room, message.prefix),
      );
    case 'getBlob': {
      const body = await store.read((tx) => getBlob(tx, room, message.name));
      if (!body.ok) return reply(body.error);
      return body.value === null ? reply('not-found') : { type: 'blob', request, body: body.value };
    }
    case 'listBlobs': {
      const names = await store.read((tx) => listBlobs(tx, room, message.prefix));
      return names.ok ? { type: 'blobNames', request, names: names.value } : reply(names.error);
    }
  }
}
