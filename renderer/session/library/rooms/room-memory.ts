// Queries and changes of what this device stores about a meeting's room: its invite, unsent changes, and who was there.

import { bytesToHex } from '@noble/hashes/utils.js';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import { usesStandIns } from '../../../../shared/invite/stand-in.ts';
import { readSetting } from '../../../../shared/settings/settings.ts';
import { MAX_PEOPLE, type RoomMemory } from '../../../../shared/settings/sharing.ts';
import type { Room } from '../../sync-types.ts';

export type { RoomMemory };
export type SeenPerson = RoomMemory['people'][number];

export const NO_ROOM: RoomMemory = readSetting('room:');

/**
 * With what a device says to have now. It stands last: those that spoke long ago are forgotten first. What the meeting does
 * not list any more is forgotten at once.
 */
export function withCopies(
  known: RoomMemory['fileCopies'],
  device: string,
  files: readonly string[],
  listed: Pick<ReadonlySet<string>, 'has'>,
): RoomMemory['fileCopies'] {
  const others = Object.entries(known).filter(([other]) => other !== device);
  const copies = [...others, [device, files] as const].map(
    ([of, has]) => [of, has.filter((sha256) => listed.has(sha256))] as const,
  );
  return Object.fromEntries(copies.filter(([, has]) => has.length > 0));
}

/** The last seen first, each once. */
export function rememberPeople(
  known: readonly SeenPerson[],
  seen: readonly SeenPerson[],
): readonly SeenPerson[] {
  const byUser = new Map(known.map((person) => [person.user, person]));
  for (const person of seen) {
    const before = byUser.get(person.user);
    if (!before || before.lastSeen <= person.lastSeen) byUser.set(person.user, person);
  }
  return [...byUser.values()].sort((a, b) => b.lastSeen - a.lastSeen).slice(0, MAX_PEOPLE);
}

/** Changes made here would reach nobody: the invite is view-only, or access has ended. */
export function isReadOnly(room: Room | null): boolean {
  return room?.invite.writeKey !== undefined || room?.ended !== undefined;
}

/** The meeting came by an invite, and this device has neither read its server's log to the end nor matched another copy. */
export function isArriving({ room, confirmedAt, unsent }: RoomMemory): boolean {
  if (!room?.guest || room.invite.relays.length === 0 || 'moved' in unsent) return false;
  return room.logRelay === undefined && confirmedAt === null;
}

/** A meeting shared by the first release has no owner: there every editor counts as one. */
export function isOwner({ invite, self }: Room): boolean {
  return !invite.writeKey && (!invite.owner || bytesToHex(invite.owner) === self);
}

/** Whether direct links need a relay's confirmation (key-check.ts). Version 1 invites must also work without one. */
export function requiresKeyCheck({ invite, logRelay }: Room): boolean {
  return invite.owner !== undefined && invite.relays.some((relay) => relay === logRelay);
}

/** The invite's relays, and the stand-ins that the meeting may use. */
export function knownRelays({ invite, standIns = [] }: Room): readonly string[] {
  return [
    ...new Set([...invite.relays, ...(usesStandIns(invite) ? standIns : []).map(({ address }) => address)]),
  ];
}

export function unsentIn(memory: RoomMemory): number {
  if (isReadOnly(memory.room)) return 0;
  return Object.values(memory.unsent).reduce((sum, count) => sum + count, 0);
}

export function sameInvite(a: RoomAccess, b: RoomAccess): boolean {
  return a.secret.length === b.secret.length && a.secret.every((byte, i) => byte === b.secret[i]);
}

export function sameRelays(a: Invite, b: Invite): boolean {
  return a.relays.length === b.relays.length && a.relays.every((relay, i) => relay === b.relays[i]);
}
