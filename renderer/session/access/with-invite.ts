// What accepting an invite changes about a meeting that may be shared already.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { Instant } from '../../../shared/domain/time.ts';
import { type Invite, type RoomAccess, withSeries } from '../../../shared/invite/invite.ts';
import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import { readSecretOf } from '../../../shared/invite/room-keys.ts';
import { asKnown } from '../../platform/relay-token.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';

/** Also true of the edit link and the view link of one room. */
export function isSameRoom(a: RoomAccess, b: RoomAccess): boolean {
  return equalBytes(readSecretOf(a), readSecretOf(b));
}

/** In the same room an invite only adds: relays, the right to edit, the series. `had`: the meeting is not empty here. */
export function withInvite(
  memory: RoomMemory,
  invite: Invite,
  { had, now }: { readonly had: boolean; readonly now: Instant },
): RoomMemory {
  const { room, follows } = memory;
  // Stopping took the meeting out of its series. Kept, those keys would make an owner's device list it there again.
  const held = room?.ended === 'deleted' ? undefined : room?.invite.series;
  const series = held && invite.series ? stronger(held, invite.series) : (invite.series ?? held);
  if (room && isSameRoom(room.invite, invite)) {
    const offered = invite.relays.map((relay) => asKnown(relay, room.invite.relays));
    const all = [...new Set([...offered, ...room.invite.relays])];
    // Where there are too many, the relay that is in use stays.
    const isInUse = room.logRelay !== undefined && all.indexOf(room.logRelay) >= MAX_RELAYS;
    const relays = all.filter((relay, at) => at < MAX_RELAYS - Number(isInUse) || relay === room.logRelay);
    const merged = { ...stronger(room.invite, invite), title: invite.title, relays };
    const isPromoted = room.invite.writeKey && !merged.writeKey;
    const promotion = { newRole: 'edit', hasUnsendable: undefined } as const;
    return {
      ...memory,
      room: { ...room, invite: withSeries(merged, series), ...(isPromoted && promotion) },
    };
  }
  const sameOwner = room?.invite.owner && invite.owner && equalBytes(room.invite.owner, invite.owner);
  const isGuest = room ? room.guest : follows === undefined;
  return {
    ...memory,
    room: {
      invite: sameOwner ? withSeries(invite, series) : invite,
      joinedAt: now,
      offline: false,
      ...(isGuest && { guest: true }),
    },
    // Nobody in the new room is known to have anything of what is here.
    unsent: had ? { ...memory.unsent, moved: 1 } : {},
    confirmedAt: null,
  };
}

function stronger<T extends RoomAccess>(held: T, offered: T): T {
  return !isSameRoom(held, offered) || (held.writeKey && !offered.writeKey) ? offered : held;
}
