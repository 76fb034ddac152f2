import { useEffect, useState } from 'react';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import type { Room, RoomMemory } from '../../../shared/settings/sharing.ts';
import { serverOf } from '../../platform/relay-token.ts';
import { isSameRoom } from '../../session/access/with-invite.ts';
import { fetchEarlierRooms } from '../../session/meeting/room/join-meeting.ts';
import { useServices } from '../../session/services.tsx';

/** What of an invite's meeting is on this computer already. */
export type CopyHere =
  | 'asking'
  | 'none'
  /** Among the deleted ones; joining brings it back. */
  | 'deleted'
  /** It was joined, and nothing of it has come yet. */
  | 'awaited'
  /** A copy that is in no room. */
  | 'unshared'
  /** This device has the invite's room, servers and series already. */
  | 'member'
  /** The invite is for this copy's room, and names a server or a series that is new here. */
  | 'same-room'
  /** The invite is for this copy's room, to which this device has no access any more. */
  | 'ended'
  /** The invite is for a room that this copy has moved on from. */
  | 'earlier-room'
  | 'other-room';

export function useCopyHere(invite: Invite | null): CopyHere {
  const { library } = useServices();
  const [found, setFound] = useState<{ readonly of: Invite; readonly copy: CopyHere } | null>(null);
  useEffect(() => {
    if (!invite) return;
    let left = false;
    const off = library.watch((list) => {
      const entry = list.find(({ id }) => id === invite.meeting);
      findCopy(entry, invite, (id) => library.settings.get(`room:${id}`)).then(
        (copy) => {
          if (!left) setFound({ of: invite, copy });
        },
        (error: unknown) => {
          // Only words depend on it: joining finds out for itself.
          console.warn('What is here of the invited meeting is not known', error);
          if (!left) setFound({ of: invite, copy: 'none' });
        },
      );
    });
    return () => {
      left = true;
      off();
    };
  }, [library, invite]);
  return found && found.of === invite ? found.copy : 'asking';
}

async function findCopy(
  entry: { readonly deletedAt: number | null; readonly waiting: boolean } | undefined,
  invite: Invite,
  kept: (id: MeetingId) => Promise<RoomMemory>,
): Promise<CopyHere> {
  if (!entry) return 'none';
  if (entry.deletedAt !== null) return entry.waiting ? 'none' : 'deleted';
  const { room } = await kept(invite.meeting);
  if (!room) return entry.waiting ? 'none' : 'unshared';
  if (isSameRoom(room.invite, invite) && room.ended) return 'ended';
  if (isSameRoom(room.invite, invite)) return (await addsNothing(room, invite)) ? 'member' : 'same-room';
  if ((await fetchEarlierRooms()).isEarlierRoom(room, invite)) return 'earlier-room';
  if (room.ended) return entry.waiting ? 'none' : 'unshared';
  return entry.waiting ? 'awaited' : 'other-room';
}

/** Anybody with a meeting's link can make one that names their own server or series, so taking those needs a press. */
async function addsNothing(room: Room, { relays, series }: Invite): Promise<boolean> {
  const known = room.invite.relays.map(serverOf);
  if (!relays.every((relay) => known.includes(serverOf(relay)))) return false;
  if (!series || (room.invite.series && isSameRoom(room.invite.series, series))) return true;
  return (await fetchEarlierRooms()).isEarlierSeries(room, series);
}
