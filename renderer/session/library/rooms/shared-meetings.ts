// Reads and changes the sharing state of meetings, open or not. Open sessions follow these changes in every window.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import type { Library } from '../../../storage/library.ts';
import type { MeetingSummary } from '../../../storage/lists/meeting-summary.ts';
import { ROOMS } from '../../../storage/meeting-rows.ts';
import type { Room } from '../../sync-types.ts';
import { type RoomMemory, readRoomMemory, roomKey, sameInvite, watchedRoomMemory } from './room-memory.ts';

export interface SharedMeeting extends RoomMemory {
  readonly id: MeetingId;
  readonly summary: MeetingSummary;
}

/** Meetings that have any sharing state, now and after each change. */
export function watchSharedMeetings(
  library: Library,
  onChange: (all: readonly SharedMeeting[], deleted: readonly SharedMeeting[]) => void,
): Dispose {
  let memories: ReadonlyMap<string, unknown> = new Map();
  let summaries: readonly MeetingSummary[] = [];
  let offList: Dispose | null = null;
  const publish = (): void => {
    const all = summaries
      .filter(({ id }) => memories.has(id))
      .map((summary) => ({
        ...watchedRoomMemory(memories.get(summary.id), summary.id),
        id: summary.id,
        summary,
      }));
    const isDeleted = ({ summary }: SharedMeeting): boolean => summary.deletedAt !== null;
    onChange(
      all.filter((each) => !isDeleted(each)),
      all.filter(isDeleted),
    );
  };
  const offRooms = library.settings.watchAll(ROOMS, (all) => {
    memories = all;
    publish();
    if (all.size === 0) return;
    offList ??= library.watch((list) => {
      summaries = list;
      publish();
    });
  });
  return () => {
    offRooms();
    offList?.();
  };
}

/** Deleted meetings included. */
export async function readMemories({ settings }: Library): Promise<ReadonlyMap<MeetingId, RoomMemory>> {
  const all = [...(await settings.getAll(ROOMS))] as [MeetingId, unknown][];
  return new Map(all.map(([id, kept]) => [id, readRoomMemory(kept, id)]));
}

export async function readMemory(
  { settings }: Pick<Library, 'settings'>,
  id: MeetingId,
): Promise<RoomMemory> {
  return readRoomMemory(await settings.get(roomKey(id)), id);
}

export async function updateMemory(
  { settings }: Pick<Library, 'settings'>,
  id: MeetingId,
  change: (memory: RoomMemory) => Partial<RoomMemory>,
): Promise<void> {
  await settings.update(roomKey(id), (kept) => {
    const memory = readRoomMemory(kept, id);
    return { ...memory, ...change(memory) };
  });
}

/** Does nothing if the meeting has meanwhile left the room of `invite`. */
export function updateRoom(
  library: Library,
  invite: Invite,
  change: (room: Room) => Partial<Room>,
): Promise<void> {
  return updateMemory(library, invite.meeting, ({ room }) =>
    room && sameInvite(room.invite, invite) ? { room: { ...room, ...change(room) } } : {},
  );
}
