// A series that was merged into another keeps its link, so each has members who lack the other's meetings.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import type { MeetingSummary } from '../../storage/lists/meeting-summary.ts';
import { type RoomMemory, sameInvite } from '../library/rooms/room-memory.ts';
import type { Member, Room } from '../sync-types.ts';
import type { MemoryOf } from './series-sharing.ts';
import { isSameRoom } from './with-invite.ts';

/** What one link gives of a series. */
export interface SeriesPart {
  /** The series document that the link began with. */
  readonly series: MeetingId;
  /** The room of its latest meeting, whose invite is the link. `null` for a series that is private. */
  readonly room: Room | null;
  readonly documents: readonly MeetingSummary[];
}

/** The series link that a document has or is waiting for. */
export function linkOf({ room, follows }: RoomMemory, memoryOf: MemoryOf): RoomAccess | undefined {
  const holder = room ?? (follows && memoryOf(follows).room);
  return holder && !holder.ended ? holder.invite.series : undefined;
}

export function isSameLink(a: RoomAccess | undefined, b: RoomAccess | undefined): boolean {
  return a !== undefined && b !== undefined && (sameInvite(a, b) || isSameRoom(a, b));
}

/** One part for each link among the series documents of `documents`, and one for each that has none. */
export function partsOf(documents: readonly MeetingSummary[], memoryOf: MemoryOf): readonly SeriesPart[] {
  const parts: SeriesPart[] = [];
  const heads = documents
    .filter(({ plan }) => plan)
    .toSorted((a, b) => Number(Boolean(a.mergedFrom)) - Number(Boolean(b.mergedFrom)));
  for (const { id: series } of heads.length > 1 ? heads : []) {
    const link = linkOf(memoryOf(series), memoryOf);
    if (parts.some(({ room }) => isSameLink(room?.invite.series, link))) continue;
    const own = documents.filter(({ id, mergedFrom, seriesId }) =>
      link ? isSameLink(linkOf(memoryOf(id), memoryOf), link) : (mergedFrom ?? seriesId) === series,
    );
    const latest = own
      .filter(({ id, isUntouched }) => link && memoryOf(id).room && !isUntouched)
      .toSorted((a, b) => (a.kind ? '' : `${a.firstDay}`).localeCompare(b.kind ? '' : `${b.firstDay}`))
      .at(-1);
    parts.push({ series, room: latest ? memoryOf(latest.id).room : null, documents: own });
  }
  return parts;
}

/** What a link gives of a series. After a merge it is `remaining`, with the later meetings but not the other's, or `merged`, without either. */
export function reachOfLink(
  documents: readonly MeetingSummary[],
  memoryOf: MemoryOf,
  link: RoomAccess | undefined,
): 'whole' | 'remaining' | 'merged' {
  const [remaining, ...merged] = partsOf(documents, memoryOf).map(({ series }) =>
    linkOf(memoryOf(series), memoryOf),
  );
  if (!link || merged.length === 0) return 'whole';
  if (!isSameLink(remaining, link)) return 'merged';
  return merged.some(Boolean) ? 'remaining' : 'whole';
}

/** The `members` who are not among `others` with any device, each once. `me` is the user of this device. */
export function notAmong(
  members: readonly Member[],
  others: readonly Member[],
  me: string,
): readonly Member[] {
  const known = new Set([me, ...others.map(({ user }) => user)]);
  return [...new Map(members.flatMap((each) => (known.has(each.user) ? [] : [[each.user, each]]))).values()];
}
