// Makes a removal hold where a meeting has several relays. The removed person may run one of them, so a device stops writing
// under the old keys on all as soon as it hears of a rotation on any.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { type RoomAccess, withAccess } from '../../../../shared/invite/invite.ts';
import { usesStandIns } from '../../../../shared/invite/stand-in.ts';
import type { Policy } from '../../../../shared/relay/protocol.ts';
import { roomIdOf } from '../../../../shared/relay/signing.ts';
import { relayKeysOf } from '../../../sync/relay/keys.ts';
import { offerPolicy } from '../../../sync/relay/room-admin.ts';
import { membersAfter } from '../../../sync/relay/rotation-policy.ts';
import { accessForMeeting, hasRekeyMark } from '../../../sync/relay/series-entry.ts';
import { updateMemory } from '../../library/rooms/shared-meetings.ts';
import type { Room } from '../../sync-types.ts';
import { withRoomLeft } from '../earlier-rooms.ts';
import { coversInvite } from '../stored-changes.ts';
import { rotationsOf } from '../stored-rotations.ts';
import type { SyncHub } from '../sync-hub.ts';
import { afterRotation } from './stand-in-list.ts';

/** How long a meeting waits for its own rotation policy after that of its series. */
const POLICY_WAIT_MS = 5_000;

export function isRetired({ routes }: SyncHub, { invite, nextAccess }: Room): boolean {
  return (
    nextAccess !== undefined || (routes.retired.size > 0 && routes.retired.has(relayKeysOf(invite).room))
  );
}

/** Stops writing to the room, and closes it on its other relays. */
export function retireRoom({ routes }: SyncHub, { invite }: Room, rotation: Policy): void {
  if (!usesStandIns(invite)) return;
  const { room, signer } = relayKeysOf(invite);
  routes.retired.add(room);
  for (const { client } of routes.online(invite)) void offerPolicy(client, signer, rotation);
}

/** Stops writing to a meeting whose series has moved to `next`, unless it has moved already. Returns what changes in its room. */
export function retireWithSeries(
  { routes }: SyncHub,
  room: Room,
  next: RoomAccess,
  rotation: Policy,
): Partial<Room> {
  if (!hasRekeyMark(next) || room.ended) return {};
  const nextAccess = accessForMeeting(next, room.invite.meeting);
  const present = relayKeysOf(room.invite).room;
  const past = rotationsOf([...(room.seals ?? []), ...(room.carriedRotations ?? [])]).map(roomIdOf);
  if ([...past, present].includes(relayKeysOf(nextAccess).room)) return {};
  routes.retired.add(present);
  return { ...afterRotation(room, rotation), members: room.members ?? [], nextAccess };
}

/**
 * Moves a meeting to its next keys if no policy does. The owner signs none for a meeting that was planned in her absence, and
 * she or her relay may drop before all have arrived.
 */
export function rekeyLater({ library }: SyncHub, id: MeetingId): Dispose {
  async function rekey(): Promise<void> {
    const changes = await library.settings.get('secret:access-changes');
    await updateMemory(library, id, ({ room }) => {
      const [rotation] = rotationsOf(room?.seriesSeals?.slice(-1));
      if (!room?.nextAccess || room.ended || !rotation) return {};
      // The owner's own device needs the old keys until it has closed their room.
      if (changes.some((change) => coversInvite(change, room.invite))) return {};
      const invite = withAccess(room.invite, room.nextAccess);
      const members = membersAfter(rotation, room.members ?? []);
      return { room: { ...room, invite, members, leftRooms: withRoomLeft(room), nextAccess: undefined } };
    });
  }
  const timer = setInterval(() => rekey().catch(console.warn), POLICY_WAIT_MS);
  return () => clearInterval(timer);
}
