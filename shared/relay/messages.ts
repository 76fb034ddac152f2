// The messages of the `/sync` route. The order of variants and fields is the wire format, and policies and records are
// stored in it: add variants at the end and never change one.

import {
  bool,
  bytes,
  type Codec,
  type Decoded,
  identifier,
  list,
  nullable,
  oneOf,
  struct,
  uint,
  union,
} from './codec.ts';
import {
  type Cursor,
  MAX_BLOB_BYTES,
  MAX_BLOBS_PER_ROOM,
  MAX_EPHEMERAL_BYTES,
  MAX_KEPT_ROOMS,
  MAX_POLICY_DATA_BYTES,
  MAX_POLICY_KEYS,
  MAX_RECORD_BYTES,
  MAX_RECORDS_PER_MESSAGE,
  type Policy,
  RECORD_KINDS,
  REFUSALS,
  ROLES,
  type SignedRecord,
} from './protocol.ts';

const room = identifier(22);
const peer = identifier(12);
const publicKey = bytes(32);
const signature = bytes(64);
const blobName = identifier(1, 96);
const blobPrefix = identifier(0, 96);
const blobBody = bytes(0, MAX_BLOB_BYTES);
const ephemeralBody = bytes(0, MAX_EPHEMERAL_BYTES);
const cursor: Codec<Cursor> = struct({ seq: uint, hash: identifier(22) });
const role = oneOf(ROLES);
const reason = oneOf(REFUSALS);

const policyFields = {
  owner: publicKey,
  salt: bytes(16),
  version: uint,
  writers: list(publicKey, MAX_POLICY_KEYS),
  readers: list(publicKey, MAX_POLICY_KEYS),
  data: bytes(0, MAX_POLICY_DATA_BYTES),
  deleted: bool,
};
const recordFields = {
  kind: oneOf(RECORD_KINDS),
  covers: nullable(cursor),
  body: bytes(0, MAX_RECORD_BYTES),
  author: publicKey,
};

export const POLICY: Codec<Policy> = struct({ ...policyFields, signature });
export const RECORD: Codec<SignedRecord> = struct({ ...recordFields, signature });

/** Everything that is ever signed. The tag keeps a signature of one kind from passing for another. */
export const STATEMENT = union({
  policy: policyFields,
  record: { room, ...recordFields },
  subscribe: { room, challenge: bytes(16) },
  putBlob: { room, name: blobName, body: blobBody },
  deleteBlobs: { room, prefix: blobPrefix, challenge: bytes(16) },
});
export type Statement = Decoded<typeof STATEMENT>;

/** The client numbers its subscriptions (`channel`) and its requests (`request`). */
export const CLIENT_MESSAGE = union({
  subscribe: {
    channel: uint,
    room,
    key: publicKey,
    signature,
    policy: nullable(POLICY),
    cursor: nullable(cursor),
    history: bool,
  },
  unsubscribe: { channel: uint },
  ephemeral: { channel: uint, to: nullable(peer), body: ephemeralBody },
  append: { channel: uint, request: uint, record: RECORD },
  setPolicy: { channel: uint, request: uint, policy: POLICY },
  putBlob: { channel: uint, request: uint, name: blobName, body: blobBody, signature },
  getBlob: { channel: uint, request: uint, name: blobName },
  listBlobs: { channel: uint, request: uint, prefix: blobPrefix },
  deleteBlobs: { channel: uint, request: uint, prefix: blobPrefix, signature },
  setAlert: { alert: bool },
  keepOnly: { rooms: list(room, MAX_KEPT_ROOMS) },
});
export type ClientMessage = Decoded<typeof CLIENT_MESSAGE>;
export type RequestMessage = Extract<ClientMessage, { readonly request: number }>;

export const SERVER_MESSAGE = union({
  hello: {
    version: uint,
    challenge: bytes(16),
    peer,
    heartbeatMs: uint,
    info: struct({ storeId: identifier(22), durable: bool, roomQuotaBytes: uint, retentionDays: uint }),
  },
  goodbye: { reason },
  heartbeat: {},
  policy: { channel: uint, policy: POLICY },
  reset: { channel: uint },
  records: { channel: uint, records: list(RECORD, MAX_RECORDS_PER_MESSAGE), cursor },
  live: { channel: uint, role, cursor, sinceSnapshot: uint },
  closed: { channel: uint, reason },
  ephemeral: { channel: uint, peer, role, body: ephemeralBody },
  peerLeft: { channel: uint, peer },
  done: { request: uint },
  refused: { request: uint, reason },
  blob: { request: uint, body: blobBody },
  blobNames: { request: uint, names: list(blobName, MAX_BLOBS_PER_ROOM) },
});
export type ServerMessage = Decoded<typeof SERVER_MESSAGE>;
export type ReplyMessage = Extract<ServerMessage, { readonly request: number }>;
export type ChannelMessage = Extract<ServerMessage, { readonly channel: number }>;
