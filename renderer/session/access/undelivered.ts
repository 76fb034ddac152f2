// Finds work that can no longer reach the others because this device lost the right to edit.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import { isReadOnly, type RoomMemory } from '../library/rooms/room-memory.ts';
import { canExtendSeries } from './series-link.ts';

type MemoryOf = (id: MeetingId) => RoomMemory;

/** The document was still waiting to join its series' link, so it has no room that could report the loss. */
export function isStranded(id: MeetingId, memoryOf: MemoryOf): boolean {
  const { follows } = memoryOf(id);
  const room = follows && memoryOf(follows).room;
  return Boolean(room && !canExtendSeries(room) && (room.lostSeries || isReadOnly(room)));
}

/** Looks in the documents `ids` and in the rest of their series, whose task list holds what is ticked on Home. */
export function hasUndelivered(
  all: readonly MeetingSummary[],
  ids: readonly MeetingId[],
  memoryOf: MemoryOf,
): boolean {
  const series = new Set(all.flatMap(({ id, seriesId = id }) => (ids.includes(id) ? seriesId : [])));
  return all.some(
    ({ id, seriesId = id, deletedAt, isUntouched }) =>
      series.has(seriesId) &&
      deletedAt === null &&
      (memoryOf(id).room?.hasUnsendable || (!isUntouched && isStranded(id, memoryOf))),
  );
}
