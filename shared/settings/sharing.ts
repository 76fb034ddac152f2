// The schemas of what a device stores about shared meetings, their members, and its user's other devices.

import * as v from 'valibot';
import type { MeetingId } from '../domain/ids.ts';
import type { Instant } from '../domain/time.ts';
import { type Invite, type RoomAccess, SECRET_LENGTH } from '../invite/invite.ts';
import { isRelayAddress } from '../invite/relay-address.ts';
import { FLAG, fields, ID, listOf, maybe, NAME, or, recordOf, type Schema, STRINGS } from './schemas.ts';

export const MAX_PEOPLE = 30;

export const HEX_32: Schema<string> = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
export const RELAY: Schema<string> = v.pipe(v.string(), v.check(isRelayAddress));
const INSTANT = v.custom<Instant>((value) => Number.isFinite(value) && Number(value) >= 0);
const COUNT = v.custom<number>((value) => Number.isSafeInteger(value) && Number(value) > 0);
const MARK = maybe(v.literal(true));
const ROLE = v.picklist(['edit', 'view']);
const FILES = listOf(HEX_32, 2_000);

/** A safety copy is JSON, in which bytes have become an object with numbered fields. */
const KEY: Schema<Uint8Array> = v.pipe(
  v.unknown(),
  v.transform((stored) => (stored instanceof Uint8Array ? stored : Object.values<number>(Object(stored)))),
  v.check((bytes) => bytes.length === SECRET_LENGTH && bytes.every(Number.isInteger)),
  v.transform((bytes) => new Uint8Array(bytes)),
);

function withKeys<T extends RoomAccess>(
  entries: Record<Exclude<keyof T, keyof RoomAccess>, v.GenericSchema>,
): Schema<T> {
  const access = fields({
    secret: KEY,
    owner: maybe(KEY),
    writeKey: maybe(KEY),
    ...entries,
  }) as Schema<unknown> as Schema<T>;
  return v.pipe(
    access,
    v.check(({ owner, writeKey }) => !writeKey || owner !== undefined),
  );
}

const ACCESS = withKeys<RoomAccess>({});
const INVITE = withKeys<Invite>({
  meeting: NAME,
  title: NAME,
  relays: listOf(v.string(), 8),
  series: maybe(ACCESS),
});
export const MEMBER = v.object({
  key: HEX_32,
  user: v.string(),
  name: NAME,
  role: or(ROLE, 'view'),
  hasKeys: maybe(v.boolean()),
});

/** Which room this copy of a meeting is in. Fields that the first release did not have are optional. */
const ROOM = fields({
  invite: INVITE,
  joinedAt: or(INSTANT, 0 as Instant),
  /** The user chose to work offline. */
  offline: FLAG,
  /** The meeting came here by an invite. */
  guest: MARK,
  /** The key under which this device is listed. */
  self: maybe(v.string()),
  /** Devices that have joined, as the relays list them. */
  members: maybe(listOf(MEMBER)),
  /** Access is over: this device was removed, its link was reset before it joined, or the owner stopped sharing. */
  ended: maybe(v.picklist(['removed', 'expired', 'deleted'])),
  /** The key rotations that closed the earlier rooms of the meeting and of its series, in base64url. */
  seals: maybe(STRINGS),
  seriesSeals: maybe(STRINGS),
  /** The ids of the meeting's earlier rooms. `seals` keeps only the latest, and a meeting can move without one. */
  leftRooms: maybe(STRINGS),
  /** The link of the meeting's series stopped working for this device. A new link brings the series back. */
  lostSeries: MARK,
  /** The role that somebody else gave this device. It is cleared when the user has read the notice. */
  newRole: maybe(v.picklist(['owner', 'edit', 'view', 'none'])),
  /** Rival key rotations left some members in another room. Reading the notice or resetting the links clears this. */
  isSplit: MARK,
  /** Names the rival rotation that was last reported, until a link leads to another room. */
  rival: maybe(v.string()),
  /** The meeting has changed owners, so its earlier rooms can no longer be erased. */
  wasHandedOver: MARK,
  /** This device became a viewer or lost access while it had changes that nobody else has. */
  hasUnsendable: MARK,
  /** The keys of a series link that was shown. The series is shared once the link is copied or used. */
  offered: maybe(ACCESS),
  /** Keys of the members who are still to be sent the series. */
  toGrant: maybe(STRINGS),
  relaysRevision: maybe<number>(INSTANT),
  /** The address at which this device last read the log. The first release's relay keeps none. */
  logRelay: maybe(v.string()),
  /** The addresses at which editors' desktop apps serve the meeting, each with its member's key. */
  standIns: maybe(listOf(v.object({ key: v.string(), address: v.string() }))),
  /** Key rotations that other members have passed on, to be delivered to those who missed them. */
  carriedRotations: maybe(STRINGS),
  /** The keys that follow from the new keys of the meeting's series. Nothing is sent until the meeting has moved to them. */
  nextAccess: maybe(ACCESS),
});

export const ROOM_MEMORY = fields({
  room: or(ROOM, null),
  /** Counts each session's changes that no other computer has. A count is written before its changes show as saved. */
  unsent: recordOf(COUNT, ID, 50),
  /** When another copy was last known to be equal to this one. */
  confirmedAt: or(INSTANT, null),
  people: listOf(v.object({ user: ID, name: NAME, lastSeen: INSTANT }), MAX_PEOPLE),
  /** The SHA-256 of each file that the user asked for and that has not arrived. */
  wantedFiles: FILES,
  /** The files of the meeting that each other device last reported having. */
  fileCopies: recordOf(FILES, ID, MAX_PEOPLE),
  /** The files of which this device had the only known copy. One that is no longer here is lost. */
  onlyCopies: maybe(FILES),
  /** Changes arrived in the background since the meeting was last open. */
  unseen: maybe<boolean>(v.literal(true)),
  /** The deletions whose text this device never had. They are not offered here. */
  unseenDeletions: maybe(STRINGS),
  /** The meeting is not shared yet, and waits to join the shared series of this other meeting. */
  follows: maybe(ID as Schema<MeetingId>),
  /** The meeting was left together with its series, which has this owner. It comes back with the series. */
  leftSeriesOf: maybe(v.string()),
  /** The meeting's place in the order of downloads, as its series gave it. */
  rank: maybe(COUNT),
});

export type Room = v.InferOutput<typeof ROOM>;
export type RoomMemory = v.InferOutput<typeof ROOM_MEMORY>;

/** A meeting that has a room waits for no series, and its invite names the meeting that it is stored under. */
export function normalizeMemory(memory: RoomMemory, meeting: MeetingId): RoomMemory {
  const { room, follows: _, leftSeriesOf: __, ...rest } = memory;
  return room ? { ...rest, room: { ...room, invite: { ...room.invite, meeting } } } : memory;
}

/** The values of this user that lost in background sync (shared/doc/replaced-values.ts), the latest first. */
export const LOST_VALUES = listOf(
  v.object({
    ...{ write: v.string(), entity: v.string(), was: v.string(), now: v.string(), by: NAME },
    field: maybe(v.string()),
    place: maybe(v.string()),
  }),
  200,
);

export type LostValue = v.InferOutput<typeof LOST_VALUES>[number];

/** A change of access whose key rotation is not finished. */
export const ACCESS_CHANGE = fields({
  /** The meeting that the change was made from, with the keys from before it. */
  invite: INVITE,
  self: MEMBER,
  /** The secret of every new room derives from the seed, so that a second attempt recognises what the first one did. */
  seed: KEY,
  roles: maybe(recordOf(or(ROLE, null))),
  owner: maybe(MEMBER),
  stopsSharing: maybe(v.boolean()),
  /** The meetings' new secrets derive from that of their series, so that editors can move them without the owner. */
  derivesKeys: MARK,
});

/** The personal room is the encrypted log that a person's devices share, and that the recovery code opens. */
export const PERSONAL_ROOM = fields({
  secret: KEY,
  relays: listOf(RELAY),
  /** The seed of a key that only this device has, so that another device can be left out of the next secret. */
  deviceSeed: KEY,
  /** This device, as the list of devices has it. */
  self: MEMBER,
  devices: listOf(MEMBER),
  /** The rotations that closed the earlier personal rooms, in base64url. */
  rotations: STRINGS,
  /** A relay has had everything under this secret. */
  isStored: maybe(v.boolean()),
  /** Only relays without a disk have had it, so a recovery code would stop working when they restart. */
  isInMemory: maybe(v.boolean()),
  /** The recovery code was replaced, and the user has not seen the new one. */
  hasNewCode: maybe(v.boolean()),
  /** Another device has reported this one lost. */
  isShutOut: maybe(v.boolean()),
});

type Runs = readonly Readonly<Record<'client' | 'from' | 'to', number>>[];
const RUNS: Schema<Runs> = v.array(v.object({ client: v.number(), from: v.number(), to: v.number() }));

export const REFUSED_CHANGES = listOf(
  v.object({ runs: RUNS, deletes: RUNS, at: v.number(), isOwn: v.optional(v.boolean()) }),
);

/** How far a meeting is synced with one relay. */
export const CHECKPOINT = v.object({
  cursor: v.object({ seq: v.number(), hash: v.string() }),
  coverage: v.object({ runs: RUNS, deletes: RUNS }),
  /** The relay has all of the local log up to this row. */
  through: v.number(),
  erasures: v.optional(v.number()),
  /** The attachments that the meeting listed then. */
  files: v.optional(v.array(v.string())),
  /** The name under which this device is in the log's member list. */
  registeredAs: v.nullable(v.string()),
  /** The user who last made sure of being in that list. */
  registeredBy: v.optional(v.string()),
});

export type Checkpoint = v.InferOutput<typeof CHECKPOINT>;
