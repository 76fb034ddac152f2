// Works out who may read a closed session, and which of its rooms is still safe to use (docs/sync-protocol.md, Closed sessions).
// A *closed session* is a second document that holds an agenda item's words for chosen *readers*. The *open meeting* is the
// ordinary one around it. A *room* is an encrypted log on a relay. renderer/session/closed/reconcile.ts has the whole model.
//
// An open meeting holds signed *entries*, which are only ever added. Each says who belongs to one session as its signer knew
// it, and seals the keys of one room to some of them. A session is the merge of its entries, in any order.
//
// The rule: a room is used only while everybody to whom its keys were ever sealed is a reader.

import * as v from 'valibot';
import { orNull } from '../../base/result.ts';
import type { ItemId, MeetingId } from '../ids.ts';
import { derivedIds } from '../series/next-id.ts';

const MAX_PEOPLE = 500;
const MAX_BODY = 400_000;

const idOf = <T extends string>(): v.GenericSchema<T> =>
  v.custom<T>((value) => typeof value === 'string' && /^[\w-]{1,128}$/.test(value));
const [ID, MEETING] = [idOf<string>(), idOf<MeetingId>()];
const KEY = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const TEXT = v.pipe(v.string(), v.maxLength(300));
const COUNT = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(2 ** 48));

const SEAT = v.object({
  /** A member's key, or the id of a person who had not joined. */
  id: ID,
  user: TEXT,
  name: TEXT,
  role: v.nullable(v.picklist(['edit', 'view'])),
  /** How often they were added or removed, so it is odd while they belong. The highest counts. */
  changes: COUNT,
  /** Somebody who does not belong leaves the room for the session. Without it, the meeting's attendance counts them. */
  hasLeft: v.optional(v.literal(true)),
});

const ENTRY = v.object({
  session: MEETING,
  open: MEETING,
  item: idOf<ItemId>(),
  /** For a standing item, the series' session from which this one inherits its readers; else `null`. */
  parent: v.nullable(MEETING),
  /** The founder's key and a random id; '' with a parent. */
  origin: TEXT,
  /** When the session was founded, and on which date by its founder's calendar. */
  at: v.pipe(COUNT, v.maxValue(Date.UTC(9000, 0))),
  since: TEXT,
  /** It is higher than that of any entry that the signer had. */
  generation: COUNT,
  by: KEY,
  /** By the signer's clock. It decides only whom the minutes list, never who reads. */
  signedAt: COUNT,
  /** The open meeting's room at the time; '' if it had none. */
  under: TEXT,
  seats: v.pipe(v.array(SEAT), v.maxLength(MAX_PEOPLE)),
  isReopened: v.boolean(),
  room: ID,
  ephemeralKey: KEY,
  envelopes: v.pipe(v.array(v.tuple([KEY, TEXT])), v.maxLength(MAX_PEOPLE)),
});

export type Seat = v.InferOutput<typeof SEAT>;
export type Entry = v.InferOutput<typeof ENTRY>;
export type Founding = Pick<Entry, 'session' | 'open' | 'item' | 'parent' | 'origin' | 'at' | 'since'>;
/** An entry as it is stored. The signature covers the JSON. */
export type Signed = readonly [signature: string, json: string];

export interface Session extends Founding {
  readonly entries: readonly Entry[];
  readonly seats: readonly Seat[];
  /** The seats that have the keys, or are due to get them. */
  readonly readers: readonly Seat[];
  /** `null` when all its rooms are known to somebody who was removed. */
  readonly room: string | null;
  readonly isReopened: boolean;
}

export function parseEntry(json: unknown): Entry | null {
  if (typeof json !== 'string' || json.length > MAX_BODY) return null;
  return orNull(() => v.parse(ENTRY, JSON.parse(json)));
}

/** The id commits to the founder, or to the parent and so to its founder: nobody else can begin this session. */
export function sessionId({
  open,
  item,
  parent,
  origin,
}: Omit<Founding, 'session' | 'at' | 'since'>): MeetingId {
  return `closed-${derivedIds(`closed/${open}/${item}/${parent}/${origin}`)()}` as MeetingId;
}

export function belongs({ changes }: Seat): boolean {
  return changes % 2 === 1;
}

export function mergeSeats(all: readonly Seat[]): readonly Seat[] {
  const seats = new Map<string, Seat>();
  const rank = (seat?: Seat): number => (seat ? seat.changes + (seat.hasLeft ? 0.5 : 0) : 0);
  for (const seat of all) if (rank(seat) > rank(seats.get(seat.id))) seats.set(seat.id, seat);
  return [...seats.values()];
}

/** The seats with these people added or removed. */
export function withSeats(
  seats: readonly Seat[],
  people: readonly Omit<Seat, 'changes'>[],
  isIn: boolean,
): readonly Seat[] {
  const changed = people.flatMap(({ id, user, name, role }) => {
    const known = seats.find((seat) => seat.id === id);
    const changes = (known?.changes ?? 0) + 1;
    return (known ? belongs(known) : false) === isIn ? [] : { id, user, name, role, changes };
  });
  return mergeSeats([...seats, ...changed]);
}

/** The seats with a record of whether these people leave the room. It does not change who belongs. */
export function withLeft(
  seats: readonly Seat[],
  people: readonly Omit<Seat, 'changes'>[],
  hasLeft: boolean,
): readonly Seat[] {
  const changed = people.flatMap(({ id, user, name, role }): Seat | [] => {
    const known = seats.find((seat) => seat.id === id);
    if ((known && belongs(known)) || Boolean(known?.hasLeft) === hasLeft) return [];
    return { id, user, name, role, changes: (known?.changes ?? 0) + 2, ...(hasLeft && { hasLeft }) };
  });
  return mergeSeats([...seats, ...changed]);
}

/** The first entry counts even if it was signed later. */
export function seatsAt({ entries }: Pick<Session, 'entries'>, time: number): readonly Seat[] {
  return mergeSeats(
    entries.flatMap(({ generation, signedAt, seats }) => (generation === 0 || signedAt <= time ? seats : [])),
  );
}

/** Whoever belonged at `from`, or was added until `to`. */
export function seatsDuring(session: Pick<Session, 'entries'>, from: number, to: number): readonly Seat[] {
  return mergeSeats([...seatsAt(session, from), ...seatsAt(session, to)].filter(belongs));
}

export function readersAmong(seats: readonly Seat[]): readonly Seat[] {
  return seats.filter((seat) => belongs(seat) && seat.role !== null);
}

/** The keys to which a room was sealed. */
export function holdersOf(entries: readonly Entry[], room: string): readonly string[] {
  return entries.flatMap((entry) => (entry.room === room ? entry.envelopes.map(([key]) => key) : []));
}

/** The newest room that only `readers` know. */
export function roomFor(entries: readonly Entry[], readers: readonly Seat[]): string | null {
  const oldestFirst = entries.toSorted((a, b) => a.generation - b.generation || (a.room < b.room ? -1 : 1));
  const isReader = (key: string): boolean => readers.some(({ id }) => id === key);
  const rooms = [...new Set(oldestFirst.map(({ room }) => room))];
  const signersOf = (room: string): readonly string[] =>
    entries.flatMap((each) => (each.room === room ? each.by : []));
  return rooms.findLast((room) => [...holdersOf(entries, room), ...signersOf(room)].every(isReader)) ?? null;
}

function sessionOf(entries: readonly Entry[]): Session {
  const { session, open, item, parent, origin, at, since } = entries[0] as Entry;
  const seats = mergeSeats(entries.flatMap((entry) => entry.seats));
  const readers = readersAmong(seats);
  return {
    ...{ session, open, item, parent, origin, at, since, entries, seats, readers },
    room: roomFor(entries, readers),
    isReopened: entries.some(({ isReopened }) => isReopened),
  };
}

/** In the order in which this device learned of them, so that a user's editor does not switch to one that arrives later. */
export function sessionsIn(accepted: readonly Signed[]): readonly Session[] {
  const entries = accepted.flatMap(([, json]) => parseEntry(json) ?? []);
  return [...Map.groupBy(entries, ({ session }) => session).values()].map(sessionOf);
}

/** The sessions that are closed in a meeting. Its entries also have their ancestors, which belong to other meetings. */
export function closedIn(sessions: readonly Session[], meeting: MeetingId | undefined): readonly Session[] {
  return sessions.filter(({ open, isReopened }) => open === meeting && !isReopened);
}

/** The sessions of the same item that have the same readers, this one included. The others are merged into the first. */
export function twinsOf(session: Session, all: readonly Session[]): readonly Session[] {
  const nameOf = ({ open, item, isReopened, readers }: Session): string =>
    [open, item, isReopened, ...readers.map(({ id, role }) => `${id} ${role}`).sort()].join();
  return all
    .filter((each) => nameOf(each) === nameOf(session))
    .sort((a, b) => (a.session < b.session ? -1 : 1));
}

function maySign(entry: Entry, known: readonly Entry[]): boolean {
  const seatsOf = (id: MeetingId): readonly Seat[] =>
    mergeSeats(known.flatMap(({ session, seats }) => (session === id ? seats : [])));
  const isSigner = ({ id, role }: Seat): boolean => id === entry.by && role === 'edit';
  if (entry.session !== sessionId(entry) || !entry.seats.some(isSigner)) return false;
  if (known.some(({ session }) => session === entry.session))
    return readersAmong(seatsOf(entry.session)).some(isSigner);
  // A founder who is no reader would know the keys without being shown.
  if (!readersAmong(entry.seats).some(isSigner)) return false;
  return entry.parent ? seatsOf(entry.parent).some(isSigner) : entry.origin.startsWith(entry.by);
}

/** Adds the entries of `offered` that a reader has signed. What a device has accepted stays, whatever the document says. */
export function acceptEntries(
  accepted: readonly Signed[],
  offered: readonly Signed[],
  verify: (signed: Signed, key: string) => boolean,
): readonly Signed[] {
  const result = [...accepted];
  const known = accepted.flatMap(([, json]) => parseEntry(json) ?? []);
  const have = new Set(accepted.map(([signature]) => signature));
  const waiting = offered
    .flatMap((signed) => {
      const entry = !have.has(signed[0]) && parseEntry(signed[1]);
      return entry && verify(signed, entry.by) ? { signed, entry } : [];
    })
    .sort((a, b) => a.entry.generation - b.entry.generation || a.entry.at - b.entry.at);
  for (;;) {
    const at = waiting.findIndex(({ entry }) => maySign(entry, known));
    const [next] = at < 0 ? [] : waiting.splice(at, 1);
    if (!next) return result;
    result.push(next.signed);
    known.push(next.entry);
  }
}
