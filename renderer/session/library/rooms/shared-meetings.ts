// Reads and changes the sharing state of meetings, open or not. Open sessions follow these changes in every window.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import type { Library } from '../../../storage/library.ts';
import type { MeetingSummary } from '../../../storage/lists/meeting-summary.ts';
import type { Room } from '../../sync-types.ts';
import { type RoomMemory, sameInvite } from './room-memory.ts';

export interface SharedMeeting extends RoomMemory {
  readonly id: MeetingId;
  readonly summary: MeetingSummary;
}

/** Meetings that have any sharing state, now and after each change. */
export function watchSharedMeetings(
  library: Library,
  onChange: (all: readonly SharedMeeting[], deleted: readonly SharedMeeting[]) => void,
): Dispose {
  let memories: ReadonlyMap<string, RoomMemory> = new Map();
  let summaries: readonly MeetingSummary[] = [];
  let offList: Dispose | null = null;
  const publish = (): void => {
    const all = summaries.flatMap((summary) => {
      const memory = memories.get(summary.id);
      return memory ? { ...memory, id: summary.id, summary } : [];
    });
    const isDeleted = ({ summary }: SharedMeeting): boolean => summary.deletedAt !== null;
    onChange(
      all.filter((each) => !isDeleted(each)),
      all.filter(isDeleted),
    );
  };
  const offRooms = library.settings.watchAll('room:', (all) => {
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
  return (await settings.getAll('room:')) as ReadonlyMap<MeetingId, RoomMemory>;
}

export async function readMemory(
  { settings }: Pick<Library, 'settings'>,
  id: MeetingId,
): Promise<RoomMemory> {
  return await settings.get(`room:${id}`);
}

export async function updateMemory(
  { settings }: Pick<Library, 'settings'>,
  id: MeetingId,
  change: (memory: RoomMemory) => Partial<RoomMemory>,
): Promise<void> {
  await settings.update(`room:${id}`, (memory) => ({ ...memory, ...change(memory) }));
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
