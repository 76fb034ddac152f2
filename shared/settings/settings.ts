// Every setting that a device stores, with its owner and its schema. A key that ends in `*` stands for all keys with that
// prefix. Releases have stored these keys, so none may be renamed.

import * as v from 'valibot';
import { CLOCK_LOG } from '../base/clock-jumps.ts';
import type { MeetingId } from '../domain/ids.ts';
import { EVENT_LINK, MEETING_CHOICES, PREFERENCES, SENT_EVENT, SERIES_CHOICES } from './choices.ts';
import { FLAG, fields, ID, listOf, maybe, NAME, or, recordOf, type Schema, STRINGS } from './schemas.ts';
import {
  ACCESS_CHANGE,
  CHECKPOINT,
  type Checkpoint,
  HEX_32,
  LOST_VALUES,
  MEMBER,
  normalizeMemory,
  PERSONAL_ROOM,
  REFUSED_CHANGES,
  ROOM_MEMORY,
  type RoomMemory,
} from './sharing.ts';

const TEXT = or(v.string(), null);
const TEXTS = recordOf(v.string());
const LAYOUT = or(SERIES_CHOICES, null);

/** These settings are purged with their meeting. Its id replaces the `*`; a key without one holds a record by meeting. */
const MEETING = {
  'room:*': ROOM_MEMORY,
  /** Checkpoints by relay. They are a cache: without one, the relay's log is read again. */
  'checkpoints:*': or<ReadonlyMap<string, Checkpoint | null>, null>(
    v.map(v.string(), or(CHECKPOINT, null)),
    null,
  ),
  /** A time, and the state vector then: the deletions that it covers are the next to be purged. */
  'purge.*': or(v.tuple([v.number(), v.custom<Uint8Array>((bytes) => bytes instanceof Uint8Array)]), null),
  /** The number of the erasure that some holder has yet to confirm. */
  'safety.erasing.*': or(v.number(), 0),
  /** Changes that a relay refused, and when. This device lacks them, unless they are its own. */
  'refused:*': REFUSED_CHANGES,
  /** The lost values of which the user has yet to be told. */
  'lostValues.*': LOST_VALUES,
  /** The entries of closed sessions that this device has accepted, each with its signature. */
  'closed.entries.*': listOf<readonly [string, string]>(v.tuple([v.string(), v.string()])),
  /** The state of the meeting when its closed sessions were last looked after. */
  'closed.visited.*': TEXT,
  /** By item, what the user has typed at closed items that had no editor. */
  'closed.notes.*': TEXTS,
  /** The user's late lines that have moved into closed sessions which they do not read. */
  'closed.taken.*': TEXTS,
  /** The owner of this series or meeting has been asked, on opening it, who may read its marked items. */
  'closed.asked.*': or(v.boolean(), false),
  /** The large deletions whose notice the user has dismissed. */
  'deletions.dismissed.*': STRINGS,
  /** Unsubmitted lines by field, and how many erasures they have followed. */
  'entries:*': fields({
    revision: or(v.number(), 0),
    erasures: or(v.number(), 0),
    fields: recordOf(STRINGS),
  }),
  /** The questions about the minutes that the user has left as they are, as hashes. */
  'questions.left.*': STRINGS,
  'publish.meeting.*': or(MEETING_CHOICES, null),
  'publish.single.*': LAYOUT,
  'calendar.links': recordOf(EVENT_LINK),
  /** The details of a meeting's event when they last reached it, by their hashes. */
  'calendar.details': recordOf(v.record(v.string(), v.string())),
  /** The earlier addresses of restored meetings that this computer is yet to host. */
  'hosting.restored': recordOf(STRINGS),
};

/** These settings are purged with a series' last document. Its id replaces the `*`, or that of a meeting without a series. */
const SERIES = {
  'publish.seriesId.*': LAYOUT,
  'calendar.sent.*': listOf(SENT_EVENT),
  /** The tracker line for which the user has turned fetching on; '' after turning it off. */
  'fetch-tickets/*': TEXT,
};

/** These settings outlive every meeting. */
const DEVICE = {
  preferences: PREFERENCES,
  identity: fields({ user: maybe(ID), device: maybe(ID) }),
  /** The seed of the signing key. */
  'identity.key': or(HEX_32, null),
  /** The name that the user picked as theirs in the task report. */
  'actions.me': or(v.string(), ''),
  'cleared-comments': STRINGS,
  /** The people with like names whom the user has kept apart, as hashes of their ids. */
  'questions.apart': STRINGS,
  'tasks.reminded': STRINGS,
  'calendar.sent.tasks': listOf(SENT_EVENT),
  'run.counting': or(v.literal('elapsed'), 'remaining'),
  'offline.pdfDeclined': FLAG,
  /** The relay's address at the time of Not now, so that a token that stops working later is asked for again. */
  'server.setupDeclined': TEXT,
  /** The addresses at which this computer last hosted. */
  'hosting.addresses': STRINGS,
  /** Publish choices by the name of a series, which several series may share. */
  'publish.series.*': LAYOUT,
  /** The members of a series link, by its hash. They are stored so that a restored relay cannot shorten the list. */
  'series.members.*': listOf(MEMBER),
  /** The meetings and rooms already taken from a series, so that what the user left or deleted stays away. */
  'series.taken': STRINGS,
  /** The meetings that a release before 0.3 has planned here, by their predecessors. */
  'series.planned': recordOf(v.unknown()),
  /** A hash of each meeting's invite as this device last listed it in the personal room; '' once it has left. */
  'personal.listed': TEXTS,
  /** Hashes of each meeting's invites that this device last took from the personal room, so that none is taken twice. */
  'personal.taken': TEXTS,
  /** The user's name when this device and the personal room last agreed. */
  'personal.name': TEXT,
  'personal.offerClosed': FLAG,
  'secret:personal': or(PERSONAL_ROOM, null),
  /** By server, the token that it last accepted, and that of the latest link, which it may not have seen yet. */
  'secret:relay-tokens': recordOf(fields({ accepted: maybe(v.string()), offered: maybe(v.string()) })),
  'secret:access-changes': listOf(ACCESS_CHANGE),
  /** The user's public keys that a lost device has. */
  'secret:lost-keys': STRINGS,
  /** The key that replaces each lost key of a member; `null` where two were named, because one is a thief's. */
  'secret:successors': recordOf(TEXT),
  /** Links that this device has begun to reset. `names` says who lost a device, until the owner has read that. */
  'secret:replacements': listOf(v.object({ id: NAME, title: NAME, names: STRINGS })),
  /** The hashes of damaged attachments. Marking a row of `blobs` instead would write its bytes again. */
  'blobs.damaged': STRINGS,
  /** Since when each attachment has been listed by no meeting, by hash. */
  'blobs.unused-since': recordOf(v.number()),
  /** The jumps of this device's clock that clean-ups do not count yet. */
  'clock.log': or(CLOCK_LOG, null),
  /** A random id of this database, by which a window notices that it was replaced. */
  'safety.database': TEXT,
  /** The state of each meeting in its safety copy. */
  'safety.copied': TEXTS,
  /** How many meetings came back from safety copies, until the user has read that. */
  'safety.brought-back': or(v.number(), null),
  /** Wrapped keys and encrypted rows, which only `renderer/storage/keys` reads. */
  'keys.*': v.unknown(),
};

const SCHEMAS = { ...MEETING, ...SERIES, ...DEVICE };
type Declared = keyof typeof SCHEMAS;
type KeysOf<D> = D extends `${infer Prefix}*` ? `${Prefix}${string}` : D;

export type SettingKey = KeysOf<Declared>;
export type SettingValue<K> = {
  [D in Declared]: K extends KeysOf<D> ? v.InferOutput<(typeof SCHEMAS)[D]> : never;
}[Declared];

/** The keys of the settings that hold something of a meeting or a series. */
export const OWNED_KEYS: Readonly<Record<'meeting' | 'series', readonly string[]>> = {
  meeting: Object.keys(MEETING),
  series: Object.keys(SERIES),
};

const DECLARED: readonly (readonly [string, Schema<unknown>])[] = Object.entries(SCHEMAS);

/** Validates a stored value, and gives the default for an absent one. A key of a newer release is passed through. */
export function readSetting<K extends SettingKey>(key: K, stored?: unknown): SettingValue<K> {
  const [name, schema = v.unknown()] =
    DECLARED.find(([each]) => (each.endsWith('*') ? key.startsWith(each.slice(0, -1)) : key === each)) ?? [];
  const value = v.parse(schema, stored);
  const id = key.slice(name?.indexOf('*')) as MeetingId;
  return (name === 'room:*' ? normalizeMemory(value as RoomMemory, id) : value) as SettingValue<K>;
}
