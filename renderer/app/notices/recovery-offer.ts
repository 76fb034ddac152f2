import type { MeetingId } from '../../../shared/domain/ids.ts';
import { isOwned } from '../../session/access/personal/personal-state.ts';
import type { RoomMemory } from '../../session/library/rooms/room-memory.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';

/** Which message offers a recovery code, if the user owns something that would be lost with this device. */
export function recoveryOffer(
  meetings: readonly Pick<MeetingSummary, 'id' | 'kind'>[],
  memoryOf: (id: MeetingId) => Pick<RoomMemory, 'room'>,
  isBrowser: boolean,
): 'offer' | 'offerInBrowser' | null {
  // Whoever begins a closed session owns its room, but not the meeting.
  const owned = meetings
    .map(({ id, kind }) => (kind === 'closed' ? null : memoryOf(id).room))
    .filter(isOwned);
  if (owned.some(({ invite }) => invite.series)) return 'offer';
  // A browser's data is often cleared, and has no backup.
  return isBrowser && owned.length > 0 ? 'offerInBrowser' : null;
}
