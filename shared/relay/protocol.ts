// The vocabulary and size limits of the relay's store-and-forward protocol (the `/sync` route).

export const PROTOCOL_VERSION = 1;
/** Between heartbeats to a client that has sent `setAlert`. */
export const ALERT_HEARTBEAT_MS = 1_000;

const KIB = 1024;
const MIB = 1024 * KIB;

export const MAX_RECORD_BYTES = 33 * MIB;
export const MAX_MEMBER_RECORD_BYTES = 4 * KIB;
/** One chunk of an attachment: a mebibyte plus room for a nonce and tag. */
export const MAX_BLOB_BYTES = MIB + KIB;
export const MAX_EPHEMERAL_BYTES = 32 * KIB;
export const MAX_POLICY_DATA_BYTES = 512 * KIB;
export const MAX_POLICY_KEYS = 1_000;
export const MAX_BLOBS_PER_ROOM = 20_000;
export const MAX_KEPT_ROOMS = 20_000;
export const MAX_RECORDS_PER_MESSAGE = 500;
export const MAX_MESSAGE_BYTES = MAX_RECORD_BYTES + 2 * MIB;

/** 22 base64url characters, derived from the owner's public key: see `roomIdOf`. */
export type RoomId = string;

export const ROLES = ['reader', 'writer'] as const;
export type Role = (typeof ROLES)[number];

/** A room's access control list, signed by its owner. Anyone may deliver it; the highest version wins. */
export interface Policy {
  /** Ed25519 public key. The owner is always a writer. */
  readonly owner: Uint8Array;
  /** 16 bytes that tell one owner's rooms apart. */
  readonly salt: Uint8Array;
  readonly version: number;
  readonly writers: readonly Uint8Array[];
  readonly readers: readonly Uint8Array[];
  /** Opaque, and shown to anyone who knows the room's id: the place for keys wrapped for each member. */
  readonly data: Uint8Array;
  /** Erases the room's records and blobs. The policy stays as a tombstone. */
  readonly deleted: boolean;
  readonly signature: Uint8Array;
}

/**
 * A position in one relay's log of a room. `hash` chains the ids of all records up to `seq`, starting from a random
 * epoch, so a cursor does not match a log that was recreated, restored to an earlier point, or belongs to another relay.
 */
export interface Cursor {
  readonly seq: number;
  readonly hash: string;
}

/** Readers may append only `member` records, which are small and which no snapshot replaces. */
export const RECORD_KINDS = ['update', 'snapshot', 'member'] as const;
export type RecordKind = (typeof RECORD_KINDS)[number];

export interface SignedRecord {
  readonly kind: RecordKind;
  /** Set on a snapshot only: it contains every update and snapshot up to this position. */
  readonly covers: Cursor | null;
  /** Ciphertext. */
  readonly body: Uint8Array;
  readonly author: Uint8Array;
  readonly signature: Uint8Array;
}

/**
 * Starts the body of a snapshot that only repeats the records which it covers. It is part of the nonce, because a
 * record of protocol 1 has no field for it.
 */
export const REPEAT_MARK: Uint8Array = Uint8Array.of(0x51, 0x72, 0x65, 0x70, 0x65, 0x61, 0x74, 0x31);

export function isRepeat({ kind, body }: SignedRecord): boolean {
  return kind === 'snapshot' && REPEAT_MARK.every((byte, at) => body[at] === byte);
}

/** The wire format numbers these by position: add new codes at the end. */
export const REFUSALS = [
  // The whole connection:
  'token',
  'busy',
  'malformed',
  // A subscription:
  'unknown-room',
  'deleted',
  'too-many-rooms',
  // A subscription or a request:
  'forbidden',
  'bad-signature',
  'storage-full',
  'unavailable',
  // A request:
  'not-subscribed',
  'too-large',
  'room-quota',
  'stale-cursor',
  'stale-policy',
  'not-found',
] as const;
export type Refusal = (typeof REFUSALS)[number];

/** What a relay says about itself. */
export interface RelayInfo {
  /** Identifies the database, whichever address or node leads to it. */
  readonly storeId: string;
  /** False when records are kept in memory only: an acknowledgement then does not mean that a disk has them. */
  readonly durable: boolean;
  readonly roomQuotaBytes: number;
  /** Days after its last use until a room is erased; 0 for never. */
  readonly retentionDays: number;
}

/** Invites name a relay by its `/signal` address. This is the `/sync` address beside it, with the same token. */
export function syncAddressOf(relayAddress: string): string {
  const [path = '', ...query] = relayAddress.split('?');
  return [`${path.replace(/(?<!\/)\/(?:signal|sync)?$/, '')}/sync`, ...query].join('?');
}
