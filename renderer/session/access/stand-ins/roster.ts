// What the members of a meeting tell each other beside its content: who has joined, where their stand-ins are, and which
// earlier rooms are closed. Each list only grows within a room, so copies merge in any order.

import { carriedMembers, membersToCarry, withCarried } from '../../../sync/relay/carried-members.ts';
import { MAX_LISTED_ROTATIONS, MAX_STAND_INS, type Payload } from '../../../sync/relay/payloads.ts';
import type { LogEntry, Member } from '../../../sync/relay/records.ts';
import { cleanName } from '../../identity.ts';
import type { Room } from '../../sync-types.ts';
import { rotationsOf, rotationText } from '../stored-rotations.ts';
import { mergeStandIns, nameOf, type StandIn } from './stand-in-list.ts';

export interface Roster {
  readonly members: readonly Member[];
  readonly standIns: readonly StandIn[];
  readonly carriedRotations: readonly string[];
}

export const EMPTY_ROSTER: Roster = { members: [], standIns: [], carriedRotations: [] };

/** The series' rotations come first, because hearing one of them retires the keys of all its meetings. */
export function rosterOf(room: Room, own?: StandIn): Roster {
  const { members = [], standIns = [], seriesSeals = [], carriedRotations = [], seals = [] } = room;
  return {
    members,
    standIns: mergeStandIns([...standIns, ...(own ? [own] : [])]),
    carriedRotations: [...new Set([...seriesSeals, ...carriedRotations, ...seals])],
  };
}

export function addToRoster(roster: Roster, entry: LogEntry): Roster {
  if (entry.type === 'members')
    return { ...roster, members: withCarried(roster.members, carriedMembers(entry)) };
  if (entry.type === 'standIns') return { ...roster, standIns: [...roster.standIns, ...entry.standIns] };
  if (entry.type !== 'rotations') return roster;
  return { ...roster, carriedRotations: [...roster.carriedRotations, ...entry.rotations.map(rotationText)] };
}

/** The records that add to `listed` what `known` has more, as far as one record of each kind holds it. */
export function missingFrom(listed: Roster, known: Roster): readonly Payload[] {
  const names = new Set(listed.standIns.map(nameOf));
  const standIns = known.standIns.filter((standIn) => !names.has(nameOf(standIn))).slice(0, MAX_STAND_INS);
  const rotations = rotationsOf(
    known.carriedRotations.filter((text) => !listed.carriedRotations.includes(text)),
  ).slice(0, MAX_LISTED_ROTATIONS);
  return [
    ...(rotations.length > 0 ? [{ type: 'rotations' as const, rotations }] : []),
    ...membersToCarry(known.members, listed.members),
    ...(standIns.length > 0 ? [{ type: 'standIns' as const, standIns }] : []),
  ];
}

export function withRoster(room: Room, listed: Roster): Roster {
  const known = rosterOf(room);
  const added = new Set(listed.carriedRotations.filter((text) => !known.carriedRotations.includes(text)));
  return {
    members: withCarried(
      known.members,
      listed.members.map((member) => ({ ...member, name: cleanName(member.name) })),
    ),
    standIns: mergeStandIns([...known.standIns, ...listed.standIns]),
    carriedRotations: [...(room.carriedRotations ?? []), ...added].slice(0, MAX_LISTED_ROTATIONS),
  };
}
