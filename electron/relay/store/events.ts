// What happens in a room, as told to its subscribers on this relay and, over the bus, on the others.

import {
  bytes,
  type Decoded,
  identifier,
  nullable,
  oneOf,
  struct,
  uint,
  union,
} from '../../../shared/relay/codec.ts';
import { RECORD } from '../../../shared/relay/messages.ts';
import { MAX_EPHEMERAL_BYTES, ROLES } from '../../../shared/relay/protocol.ts';

const id = identifier(1, 64);

export const ROOM_EVENT = union({
  /** A shortcut for small records: a subscriber whose cursor has the hash `previous` needs no query. */
  appended: {
    room: id,
    previous: id,
    policyVersion: uint,
    cursor: struct({ seq: uint, hash: id }),
    record: RECORD,
  },
  /** The log or the policy has changed: read it. */
  changed: { room: id },
  ephemeral: {
    room: id,
    peer: id,
    role: oneOf(ROLES),
    to: nullable(id),
    body: bytes(0, MAX_EPHEMERAL_BYTES),
  },
  peerLeft: { room: id, peer: id },
});
export type RoomEvent = Decoded<typeof ROOM_EVENT>;
