// The keys of a series link, as the meetings that it covers hold them.

import { type RoomAccess, withSeries } from '../../../shared/invite/invite.ts';
import type { Policy } from '../../../shared/relay/protocol.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import { mergeMembers } from '../../sync/relay/records.ts';
import { membersAfter } from '../../sync/relay/rotation-policy.ts';
import type { RoomMemory } from '../library/rooms/room-memory.ts';
import { readMemories, updateMemory } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import { readSeriesMembers, seriesMembersKey } from './series-members.ts';
import { retireWithSeries } from './stand-ins/retire-keys.ts';
import { withRotation } from './stored-rotations.ts';
import type { SyncHub } from './sync-hub.ts';

export const roomOf = (access: RoomAccess): string => relayKeysOf(access).room;

export function isInSeries(room: Room | null | undefined, series: RoomAccess): room is Room {
  const own = room?.invite.series;
  return own !== undefined && roomOf(own) === roomOf(series);
}

/** Gives the meetings of a series its new keys, or none, and forgets which entries of the old log were taken. */
export async function replaceSeries(
  hub: SyncHub,
  old: RoomAccess,
  moved: { readonly next: RoomAccess; readonly rotation: Policy } | null,
): Promise<void> {
  const { library } = hub;
  if (moved) {
    const members = membersAfter(moved.rotation, await readSeriesMembers(library.settings, old));
    await library.settings.update(seriesMembersKey(moved.next), (kept) =>
      mergeMembers([...members, ...kept]),
    );
  }
  const replace = ({ room }: RoomMemory): Partial<RoomMemory> => {
    if (!isInSeries(room, old)) return {};
    const facts = moved
      ? { seriesSeals: withRotation(room.seriesSeals, moved.rotation) }
      : ({ lostSeries: true } as const);
    const kept = { ...room, ...(moved && retireWithSeries(hub, room, moved.next, moved.rotation)) };
    return { room: { ...kept, invite: withSeries(kept.invite, moved?.next), ...facts } };
  };
  const covered = [...(await readMemories(library))].filter(([, { room }]) => isInSeries(room, old));
  await library.together(() => Promise.all(covered.map(([id]) => updateMemory(library, id, replace))));
  const prefix = `${roomOf(old)} `;
  await library.settings.update('series.taken', (kept) => kept.filter((name) => !name.startsWith(prefix)));
}
