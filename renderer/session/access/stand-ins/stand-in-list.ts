// A meeting's list of stand-ins: merging it, and shortening it when somebody is removed.

import { isPeerAddress } from '../../../../shared/invite/peer-address.ts';
import { isStandIn, usesStandIns } from '../../../../shared/invite/stand-in.ts';
import type { Policy } from '../../../../shared/relay/protocol.ts';
import { isFinal, membersAfter } from '../../../sync/relay/rotation-policy.ts';
import type { Room } from '../../sync-types.ts';

export type StandIn = NonNullable<Room['standIns']>[number];

/** A hundred people with two computers each. */
const MAX_KNOWN = 200;
const MAX_SMALL = 4;

/** Whether so few have a stand-in that all may dial, and write to the roster, at once. */
export function isSmall({ standIns = [] }: Room): boolean {
  return standIns.length <= MAX_SMALL;
}

export function nameOf({ key, address }: StandIn): string {
  return `${key} ${address}`;
}

/** The valid ones, each once. Editors beyond the limit sync through the others' stand-ins. */
export function mergeStandIns(all: readonly StandIn[]): readonly StandIn[] {
  const valid = all.filter(({ address }) => isPeerAddress(address));
  return [...new Map(valid.map((standIn) => [nameOf(standIn), standIn])).values()].slice(0, MAX_KNOWN);
}

/** The room's members, stand-ins and relays without those whom a rotation leaves out. */
export function afterRotation(room: Room, rotation: Policy): Pick<Room, 'invite' | 'members' | 'standIns'> {
  const { invite, standIns: before } = room;
  const members = membersAfter(rotation, room.members ?? []);
  if (!before) return { invite, members };
  const standIns = membersAfter(rotation, before)
    .filter(({ role, address }) => role === 'edit' || !isStandIn(address))
    .map(({ key, address }) => ({ key, address }));
  const addresses = standIns.map(({ address }) => address);
  // A final rotation also replaces the key of an owner who has lost another device, and who goes on hosting.
  const isDropped = (url: string): boolean =>
    !addresses.includes(url) &&
    (isStandIn(url) || (!isFinal(rotation) && before.some(({ address }) => address === url)));
  const kept = invite.relays.filter((url) => !isDropped(url));
  const needsAddress = usesStandIns(invite) && !kept.some(isPeerAddress);
  const relays = needsAddress ? [...kept, ...addresses.slice(0, 1)] : kept;
  return { invite: relays.length > 0 ? { ...invite, relays } : invite, members, standIns };
}
