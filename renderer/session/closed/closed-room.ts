// Keeps a closed meeting's keys with its readers alone, and this device in the room that its entries name.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  belongs,
  holdersOf,
  type Seat,
  type Session,
  withSeats,
} from '../../../shared/domain/closed/entries.ts';
import { fixedRelays } from '../../../shared/invite/stand-in.ts';
import { openRoom } from '../../sync/relay/closed-entries.ts';
import { mergeStandIns } from '../access/stand-ins/stand-in-list.ts';
import { rotationsOf } from '../access/stored-rotations.ts';
import { type RoomMemory, sameInvite } from '../library/rooms/room-memory.ts';
import { readMemory, updateMemory } from '../library/rooms/shared-meetings.ts';
import { addEntry, isReader, type ObservedState, signerFor } from './observed-state.ts';

/** The readers whom the open meeting has lost since they were ticked: its keys have changed, and it does not list them. */
function goneFrom(
  { memory: { room, confirmedAt }, under, circle }: ObservedState,
  { readers, entries }: Session,
): readonly Seat[] {
  const knowsMembers = room?.members && (room.logRelay || room.leftRooms || confirmedAt !== null);
  const isCurrent = ({ id }: Seat): boolean =>
    circle.own.includes(id) ||
    circle.members.some(({ key }) => key === id) ||
    entries.some(
      (entry) => entry.under === under && entry.seats.some((seat) => seat.id === id && belongs(seat)),
    );
  return knowsMembers ? readers.filter((seat) => !isCurrent(seat)) : [];
}

/** The new keys of the `gone` readers who have only lost a device. An owner names a new key by handing the room over to it. */
async function successorsOf(
  { services, memory: { room }, circle }: ObservedState,
  gone: readonly Seat[],
): Promise<readonly Seat[]> {
  const named = await services.library.settings.get('secret:successors');
  const rotations = rotationsOf(room?.seals);
  const heirs = rotations.map(({ owner, readers }, at) => {
    const next = rotations[at + 1]?.owner ?? room?.invite.owner;
    const isLost = !readers.some((key) => equalBytes(key, owner));
    return [bytesToHex(owner), next && isLost && bytesToHex(next)] as const;
  });
  const successors = new Map<string, unknown>([...heirs, ...Object.entries(named)]);
  // The new room lists its members a moment after the rotation has named them.
  const admitted = [
    ...circle.members.map(({ key }) => key),
    ...(rotations.at(-1)?.readers ?? []).map(bytesToHex),
  ];
  return gone.flatMap((seat) => {
    const id = admitted.find((key) => key === successors.get(seat.id));
    return id ? { ...seat, id } : [];
  });
}

/** Adds an entry if a reader has gone or lacks the keys, or if no room is safe. Resolves with whether it did. */
export async function mendSeats(
  state: ObservedState,
  session: Session,
  seats: readonly Seat[],
): Promise<boolean> {
  const signer = signerFor(state, session);
  const [self] = state.circle.members;
  if (!signer || !self) return false;
  const lost = session.readers.filter(({ id }) => state.lost.includes(id));
  const gone = goneFrom(state, session);
  const heirs = [
    ...(await successorsOf(state, gone)),
    ...(lost.length > 0 ? [{ ...self, id: self.key }] : []),
  ];
  const staying = withSeats(seats, [...gone, ...lost], false);
  const next = withSeats(staying, heirs, true);
  const holders = session.room === null ? [] : holdersOf(session.entries, session.room);
  const isSame = JSON.stringify(next) === JSON.stringify(session.seats);
  if (isSame && session.readers.every(({ id }) => holders.includes(id))) return false;
  await addEntry(state, signer, session, { seats: next });
  return true;
}

/** The closed meeting syncs where, and for as long as, the open one does. */
export async function followRoom(state: ObservedState, session: Session): Promise<void> {
  const { library, now } = state.services;
  const { room: open } = state.memory;
  const opened = openRoom(session.entries, session.room, state.keys);
  const follow = ({ room, unsent }: RoomMemory): Partial<RoomMemory> => {
    if (!isReader(state, session)) return { room: room && { ...room, ended: 'removed' } };
    if (!open) return { room: null };
    if (open.ended) return { room: room && { ...room, ended: open.ended } };
    if (!opened) return {};
    // The stand-in of somebody who is not ticked stores no room of the session.
    const known = [...(room?.standIns ?? []), ...(open.standIns ?? [])];
    const standIns = mergeStandIns(known.filter(({ key }) => session.readers.some(({ id }) => id === key)));
    const ways = [fixedRelays(open.invite), standIns.slice(0, 1).map(({ address }) => address)];
    const relays = ways.find(({ length }) => length > 0) ?? open.invite.relays;
    const invite = { ...opened.access, meeting: session.session, title: room?.invite.title ?? '', relays };
    const { offline } = open;
    const rest = standIns.length > 0 ? { standIns } : {};
    if (room && sameInvite(room.invite, invite)) {
      const { ended: _, ...kept } = room;
      return { room: { ...kept, invite, offline, ...rest } };
    }
    const next = { invite, offline, joinedAt: now(), self: opened.key.id, ...rest };
    return { room: next, unsent: { ...unsent, moved: 1 }, confirmedAt: null };
  };
  const before = await readMemory(library, session.session);
  if (JSON.stringify({ ...before, ...follow(before) }) !== JSON.stringify(before))
    await updateMemory(library, session.session, follow);
}
