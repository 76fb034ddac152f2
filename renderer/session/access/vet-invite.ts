// Keeps a link from lowering what this device has. A link does not say whether its keys are older or newer than those that
// are stored, so the relays are asked before it replaces any.

import { type Invite, type RoomAccess, withSeries } from '../../../shared/invite/invite.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import { readPolicy } from '../../sync/relay/room-admin.ts';
import { endOf } from '../../sync/relay/room-log.ts';
import { knownRelays } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { isEarlierRoom, isEarlierSeries } from './earlier-rooms.ts';
import { withRelay } from './personal/manage-devices.ts';
import type { SyncHub } from './sync-hub.ts';
import { isSameRoom } from './with-invite.ts';

/** Why a link was not taken: it no longer works, it gives fewer rights, or no relay could tell. */
export type Declined = 'closed' | 'weaker' | 'unchecked';

export interface Vetted {
  /** The part of the link to take. `null` for none. */
  readonly invite: Invite | null;
  readonly declined?: Declined;
}

const MAX_ROTATIONS = 20;

/** The keys that `access` leads this device to today. Any relay that knows of a rotation outweighs the others. */
async function follow(
  hub: SyncHub,
  access: RoomAccess,
  relays: readonly string[],
  others: readonly string[],
): Promise<RoomAccess | 'closed' | 'unchecked'> {
  const ask = async (): ReturnType<typeof follow> => {
    let current = access;
    for (let step = 0; step < MAX_ROTATIONS; step++) {
      const { room } = relayKeysOf(current);
      const policies = await Promise.all(
        hub.pool
          .online([...relays, ...others])
          .map(({ client }) => readPolicy(client, hub.device, room).catch(() => null)),
      );
      const rotation = policies.find((policy) => policy && policy.version > 0);
      if (!rotation) return policies.some(Boolean) ? current : 'unchecked';
      const end = endOf(rotation, hub.device);
      if (end.kind !== 'rotated') return 'closed';
      current = end.next;
    }
    return 'unchecked';
  };
  return withRelay(hub, relays, ask).catch(() => 'unchecked');
}

/** `getHub` is called only if the link would replace something. A page without relays has no hub, and takes the link. */
export async function vetInvite(
  library: SyncHub['library'],
  getHub: () => Promise<SyncHub> | undefined,
  invite: Invite,
): Promise<Vetted> {
  const room = (await readMemory(library, invite.meeting)).room;
  const held = room && !room.ended ? room : null;
  const heldRelays = held ? knownRelays(held) : [];
  const hasCopy = (await library.logEnd(invite.meeting)) > 0;

  async function objection(offered: RoomAccess, own: RoomAccess | undefined): Promise<Declined | undefined> {
    if (own && isSameRoom(own, offered)) return;
    const hub = await (await getHub())?.inRoom(room);
    if (!hub) return;
    const next = await follow(hub, offered, invite.relays, heldRelays);
    // Joining needs no connection where no keys are at stake, or none that ever brought the meeting.
    if (typeof next === 'string') return next === 'closed' || (own && hasCopy) ? next : undefined;
    if (!own) return;
    if (isSameRoom(own, next)) return 'closed';
    const rank = (access: RoomAccess): number =>
      access.writeKey ? 0 : access.owner && ownerSigner(access, hub.device) ? 2 : 1;
    if (rank(next) >= rank(own)) return;
    const present = await follow(hub, own, heldRelays, invite.relays);
    return present === 'closed' || (present !== 'unchecked' && rank(present) <= rank(next))
      ? undefined
      : 'weaker';
  }

  if (room && isEarlierRoom(room, invite)) return { invite: null };
  const refused = (held || (hasCopy && !room)) && (await objection(invite, held?.invite));
  if (refused) return { invite: null, declined: refused };
  const [series, ownSeries] = [invite.series, held?.invite.series];
  if (series && room && isEarlierSeries(room, series)) return { invite: withSeries(invite, undefined) };
  const declined = series && ownSeries && (await objection(series, ownSeries));
  return declined ? { invite: withSeries(invite, undefined), declined } : { invite };
}
