import type { MeetingId } from '../../../shared/domain/ids.ts';
import { resolveMembership } from '../../../shared/domain/series/membership.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import type { Services } from '../services.tsx';
import { countDuplicates } from './duplicates.ts';
import { listMeetings } from './read-library.ts';
import { unsentIn } from './rooms/room-memory.ts';
import { readMemory } from './rooms/shared-meetings.ts';

/** Resolves with the number of own changes in it that no other computer has. Rejects with the storage's error. */
export async function deleteMeeting({ library }: Pick<Services, 'library'>, id: MeetingId): Promise<number> {
  const memory = await readMemory(library, id);
  await library.remove(id);
  return memory.room ? unsentIn(memory) : 0;
}

/** For each document that was deleted as part of a series, that series. */
export function deletedWith(all: readonly MeetingSummary[]): ReadonlyMap<MeetingId, MeetingId> {
  const deleted = all.filter(({ deletedAt }) => deletedAt !== null);
  const times = new Map(deleted.map(({ id, deletedAt }) => [id, deletedAt]));
  const membershipOf = resolveMembership(deleted);
  return new Map(
    deleted.flatMap((each) => {
      const { seriesId } = membershipOf(each);
      return seriesId && seriesId !== each.id && times.get(seriesId) === each.deletedAt
        ? [[each.id, seriesId]]
        : [];
    }),
  );
}

/** By deleted meeting or series, what comes back with it. Meetings that were deleted before their series do not. */
export function restorable(
  all: readonly MeetingSummary[],
): ReadonlyMap<MeetingId, readonly MeetingSummary[]> {
  const series = deletedWith(all);
  return Map.groupBy(
    all.filter(({ deletedAt }) => deletedAt !== null),
    ({ id }) => series.get(id) ?? id,
  );
}

/** With the series that it was deleted with. Resolves with the number of meetings that are now there twice, and the way back. */
export async function restoreMeeting(
  { library }: Pick<Services, 'library'>,
  id: MeetingId,
): Promise<{ readonly duplicates: number; readonly undo: () => Promise<void> }> {
  const all = await listMeetings(library);
  const parts = restorable(all).get(deletedWith(all).get(id) ?? id) ?? [];
  const ids = new Set([id, ...parts.map((one) => one.id)]);
  await library.restore(...ids);
  return { duplicates: countDuplicates(all, parts), undo: () => library.remove(...ids) };
}
