// What a device knows about one meeting's closed sessions, and how it adds an entry to them. reconcile.ts has the model.

import { hexToBytes } from '@noble/hashes/utils.js';
import type * as Y from 'yjs';
import {
  type Closing,
  closedEntriesOf,
  closingsOf,
  readSigned,
} from '../../../shared/doc/closed/closed-items.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import {
  acceptEntries,
  type Founding,
  type Seat,
  type Session,
  type Signed,
  sessionsIn,
} from '../../../shared/domain/closed/entries.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { roleOf } from '../../../shared/invite/invite.ts';
import { isSeed } from '../../storage/keys/choose-key.ts';
import { verifyEntry, writeEntry } from '../../sync/relay/closed-entries.ts';
import { createDeviceKey, type DeviceKey } from '../../sync/relay/keys.ts';
import { mergeMembers } from '../../sync/relay/records.ts';
import { roomOf } from '../access/series-keys.ts';
import { canExtendSeries } from '../access/series-link.ts';
import { readSeriesMembers } from '../access/series-members.ts';
import { cleanName } from '../identity.ts';
import { listMeetings } from '../library/read-library.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import type { Circle } from './candidates.ts';
import type { ClosedServices, Holder } from './holder.ts';

export interface ObservedState {
  readonly services: ClosedServices;
  readonly holder: Holder;
  readonly mayEdit: boolean;
  readonly memory: RoomMemory;
  /** The id of the open meeting's room; '' if it has none. */
  readonly under: string;
  /** The user's keys: first the one that this meeting's members know, and last those that a lost device has. */
  readonly keys: readonly [DeviceKey, ...DeviceKey[]];
  readonly lost: readonly string[];
  readonly circle: Circle;
  readonly accepted: readonly Signed[];
  /** The entries that the document had, refused ones too. */
  readonly offered: readonly Signed[];
  /** The closed sessions of this meeting, reopened ones included. */
  readonly sessions: readonly Session[];
  readonly meeting: Meeting;
  readonly closings: readonly Closing[];
}

/** Deriving a key takes a curve multiplication. */
const derived = new Map<string, DeviceKey>();

function keyFrom(seed: string): DeviceKey {
  derived.set(seed, derived.get(seed) ?? createDeviceKey(hexToBytes(seed)));
  return derived.get(seed) as DeviceKey;
}

async function accept(
  { library }: ClosedServices,
  id: MeetingId,
  offered: readonly Signed[],
): Promise<readonly Signed[]> {
  const key = `closed.entries.${id}` as const;
  const known = await library.settings.get(key);
  const added = acceptEntries(known, offered, verifyEntry).slice(known.length);
  if (added.length === 0) return known;
  return library.settings.update(key, (kept) => [...new Map([...kept, ...added])]);
}

export async function observe(services: ClosedServices, holder: Holder): Promise<ObservedState> {
  const { library, me, relays } = services;
  const { id } = holder;
  if (!relays) throw new Error('Closed sessions need the keys of this device');
  const memory = await readMemory(library, id);
  const { offered, seriesId } = await holder.read((doc) => ({ ...readMeta(doc), offered: readSigned(doc) }));
  // A meeting that waits for its room will have the members of its series, and so will a private one once it is shared.
  const seriesOf = memory.room
    ? undefined
    : (memory.follows ?? seriesId ?? (await listMeetings(library)).find((each) => each.id === id)?.seriesId);
  const link = seriesOf && (await readMemory(library, seriesOf)).room;
  const room = link && (memory.follows || canExtendSeries(link)) ? link : memory.room;
  const { device } = await (await relays.hub()).inRoom(room);
  const lost = (device.lost ?? []).map((key) => key.id);
  const others = (await library.signingKeys())
    .filter(isSeed)
    .map(keyFrom)
    .filter((key) => key.id !== device.id);
  const keys = [
    device,
    ...others.sort((a, b) => Number(lost.includes(a.id)) - Number(lost.includes(b.id))),
  ] as const;
  const own = keys.map((key) => key.id);
  const series = room?.invite.series && (await readSeriesMembers(library.settings, room.invite.series));
  const listed = mergeMembers([...(series ?? []), ...(memory.room?.members ?? [])]);
  const self = {
    key: device.id,
    user: me.user,
    name: cleanName(me.name),
    role: room ? roleOf(room.invite) : 'edit',
  } as const;
  const guests = listed.flatMap(({ key }) => (series && !series.some((each) => each.key === key) ? key : []));
  const accepted = await accept(services, id, offered);
  const known = {
    own: sessionsIn(accepted),
    series: seriesId ? sessionsIn(await library.settings.get(`closed.entries.${seriesId}`)) : [],
  };
  return {
    ...{ services, holder, memory, keys, lost, accepted, offered, mayEdit: await holder.mayEdit() },
    under: memory.room ? roomOf(memory.room.invite) : '',
    circle: { members: [self, ...listed.filter(({ key }) => !own.includes(key))], own, guests },
    sessions: known.own.filter(({ open }) => open === id),
    ...(await holder.read((doc) => {
      const meeting = readMeeting(doc);
      return { meeting, closings: closingsOf(doc, id, meeting, known) };
    })),
  };
}

export function isReader({ circle }: Pick<ObservedState, 'circle'>, { readers }: Session): boolean {
  return readers.some(({ id }) => circle.own.includes(id));
}

/** The key with which the user may add to a session. */
export function signerFor({ keys, mayEdit }: ObservedState, { readers }: Session): DeviceKey | undefined {
  return keys.find((key) => mayEdit && readers.some(({ id, role }) => id === key.id && role === 'edit'));
}

/** Whether the document has received an entry of the session since the state was observed. It may be the one that reopens it. */
export function isOutdated({ accepted, offered }: ObservedState, doc: Y.Doc, { session }: Session): boolean {
  const seen = new Set([...accepted, ...offered].map(([signature]) => signature));
  return readSigned(doc).some(([signature, json]) => !seen.has(signature) && json.includes(session));
}

/** Puts into the document the entries that it lacks, as after somebody has deleted or overwritten one. */
export function putEntries(doc: Y.Doc, entries: readonly Signed[]): void {
  const map = closedEntriesOf(doc);
  doc.transact(() => {
    for (const [signature, json] of entries) if (map.get(signature) !== json) map.set(signature, json);
  }, PURGE);
}

interface Change {
  readonly seats: readonly Seat[];
  readonly isReopened?: boolean;
  /** The entries that prove who may begin a session with a parent. */
  readonly ancestors?: readonly Signed[];
}

/** Stores the next entry of a session on this device. `reconcile` puts it into the document, also after a crash. */
export async function addEntry(
  { services, holder, under }: ObservedState,
  signer: DeviceKey,
  session: Founding & Partial<Session>,
  { seats, isReopened = false, ancestors = [] }: Change,
): Promise<void> {
  const signed = writeEntry(signer, session, session.entries ?? [], {
    seats: [...seats],
    under,
    isReopened,
    signedAt: Math.floor(services.now()),
  });
  const accepted = await accept(services, holder.id, [...ancestors, signed]);
  if (!accepted.some(([signature]) => signature === signed[0])) throw new Error('The entry was refused');
}
