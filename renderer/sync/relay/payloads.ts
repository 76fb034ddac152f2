// What is inside the encrypted records and messages. Variants are numbered by position: add new ones at the end.

import { MAX_ACCESS_BYTES } from '../../../shared/invite/access-code.ts';
import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import { isRelayAddress, MAX_RELAY_LENGTH } from '../../../shared/invite/relay-address.ts';
import {
  bool,
  bytes,
  type Codec,
  type Decoded,
  identifier,
  list,
  oneOf,
  struct,
  uint,
  union,
} from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import { MAX_POLICY_KEYS, MAX_RECORD_BYTES } from '../../../shared/relay/protocol.ts';
import { CIPHER_OVERHEAD } from './cipher.ts';

/** UTF-8, cut to `max` UTF-16 code units. */
export function text(max: number): Codec<string> {
  const raw = bytes(0, 3 * max);
  return {
    write: (value, output) => raw.write(new TextEncoder().encode(value.slice(0, max)), output),
    read: (input) => new TextDecoder().decode(raw.read(input)).slice(0, max),
  };
}

const id = identifier(1, 64);
const name = text(120);
const update = bytes(0, MAX_RECORD_BYTES);
const encryptedAccess = bytes(0, MAX_ACCESS_BYTES + CIPHER_OVERHEAD);

export const MAX_RANKS = 100_000;
export const MAX_STAND_INS = 20;
/** A meeting and its series keep 20 rotation policies each. */
export const MAX_LISTED_ROTATIONS = 40;

export const MEMBER = struct({ key: bytes(32), user: id, name, role: oneOf(['edit', 'view']) });

/** The body of an `update` or `snapshot` record. Only editors can sign one. */
export const PAYLOAD = union({
  /** A Yjs update made while connected. */
  update: { update },
  /** All that the log lacked of the sender's document: edits made apart, or a whole copy. */
  state: { update, user: id, name },
  /** An attachment has been uploaded. */
  files: {},
  /** The meeting, or the series, now uses these relays. The highest revision wins. */
  relays: { relays: list(text(MAX_RELAY_LENGTH), MAX_RELAYS), revision: uint },
  /** In the log of a series: one of its meetings. */
  meeting: { meeting: id, title: name, view: bytes(MAX_ACCESS_BYTES), edit: encryptedAccess },
  /** In the log of a series: the order in which to fetch its meetings, the highest rank first. */
  ranks: { ranks: list(struct({ meeting: id, rank: uint }), MAX_RANKS) },
  /** In the log of a series: the owner has stopped sharing this meeting, which was in that room. */
  withdrawn: { meeting: id, room: id },
  /** In a personal log: who this is, and the seed of the key that they sign with. */
  person: { user: id, name, seed: bytes(32) },
  /** In a personal log: the seed of another key of theirs. */
  key: { seed: bytes(32), state: oneOf(['earlier', 'lost']) },
  /** In a personal log: the invite of a meeting, or '' once it was left, and the key that they have there. */
  invite: { meeting: id, code: text(4_096), self: text(64) },
  /** An earlier room was closed twice, and some members went on in another room than this. */
  split: {},
  /** In the log of a series: a former owner's key, and its signature on the one that followed it. */
  handover: { key: bytes(32), next: bytes(32), signature: bytes(64) },
  /** In a roster, or in the log of a series: members who joined on another relay. */
  members: { members: list(struct({ member: MEMBER, hasKeys: bool }), MAX_POLICY_KEYS) },
  /** In a roster: where editors' desktop apps serve the meeting. */
  standIns: {
    standIns: list(struct({ key: identifier(64), address: text(MAX_RELAY_LENGTH) }), MAX_STAND_INS),
  },
  /** In a roster: the policies that closed earlier rooms of the meeting and of its series. */
  rotations: { rotations: list(POLICY, MAX_LISTED_ROTATIONS) },
});
export type Payload = Decoded<typeof PAYLOAD>;

/** The body of a `member` record. */
export const SIGNED_MEMBER = struct({ member: MEMBER, signature: bytes(64) });

/** The body of a `member` record by which the owner gives one member of a meeting the keys of its series. */
export const GRANT = struct({ recipient: bytes(32), ephemeralKey: bytes(32), envelope: encryptedAccess });
export type Grant = Decoded<typeof GRANT>;

/** The body of a `member` record by which a key, which signs it, names the one that takes its place. */
export const SUCCESSION = struct({ key: bytes(32), next: bytes(32), signature: bytes(64) });

/** The data of a policy that closes a room: the next room's keys, encrypted for each remaining device. */
export const ROTATION = struct({
  ephemeralKey: bytes(32),
  /** In the order of the policy's readers. */
  envelopes: list(encryptedAccess, MAX_POLICY_KEYS),
});

/** As many as fit into one message. */
export const MAX_ANNOUNCED_FILES = 1_000;

export const MAX_REFUSED_RUNS = 100;
const RUNS = list(struct({ client: uint, from: uint, to: uint }), MAX_REFUSED_RUNS);

/** Forwarded by the relay and never stored. */
export const EPHEMERAL = union({
  heartbeat: {
    hello: struct({ protocol: uint, schema: uint, user: id, device: id, session: id, client: uint, name }),
    /** JSON. */
    presence: text(4_096),
    /** How far the sender has the log on its disk. */
    savedSeq: uint,
  },
  datagram: { bytes: bytes(0, 1_000) },
  /** The meeting was closed. The connection may stay subscribed for background sync. */
  goodbye: {},
  /** Hashes of the attachments on the sender's disk. */
  files: { hashes: list(bytes(32), MAX_ANNOUNCED_FILES) },
  /** What a device that has the meeting closed has on its disk: the log this far, and these attachments. */
  receipt: { device: id, savedSeq: uint, hashes: list(bytes(32), MAX_ANNOUNCED_FILES) },
  receiptRequest: {},
  /** In a roster: this device uses this relay. `replaces` is its stand-in if nobody here needs that too, or else ''. */
  present: { device: id, replaces: text(MAX_RELAY_LENGTH) },
  /** The relay refused to store these changes, `age` milliseconds ago. */
  refused: { runs: RUNS, deletes: RUNS, age: uint },
  /** A WebRTC signal for one peer, encrypted as for the `/signal` route, which would send it to everybody. */
  signal: { data: text(30_000) },
});
export type Ephemeral = Decoded<typeof EPHEMERAL>;

export interface Move {
  readonly relays: readonly string[];
  readonly revision: number;
}

export function isLaterMove({ relays, revision }: Move, known: Move | undefined): boolean {
  return revision > (known?.revision ?? 0) && relays.length > 0 && relays.every(isRelayAddress);
}
