// Joining by an invite, before the meeting is opened: a place for it on this computer, and its room.

import { type Invite, withSeries } from '../../../../shared/invite/invite.ts';
import { noteToken } from '../../access/relay-tokens.ts';
import { withInvite } from '../../access/with-invite.ts';
import { readMemory } from '../../library/rooms/shared-meetings.ts';
import type { Services } from '../../services.tsx';
import { fetchConnection } from './connection-code.ts';

/** Fetches the code that connects while the invite is being read. A failure is met, and told, when the meeting opens. */
export function prefetchConnection(): void {
  fetchConnection().catch(() => undefined);
}

/** Telling rooms apart takes the code that derives keys, which a guest's first page does not wait for. */
export function fetchEarlierRooms(): Promise<typeof import('../../access/earlier-rooms.ts')> {
  return import('../../access/earlier-rooms.ts');
}

/**
 * Moves a meeting that is here already to the room of the invite. In the same room, the invite adds its relays. A link to an
 * earlier room changes nothing but the token to try.
 */
export async function joinByInvite(
  { library, now }: Pick<Services, 'library' | 'now'>,
  invite: Invite,
): Promise<void> {
  const id = invite.meeting;
  const earlier = (await readMemory(library, id)).room && (await fetchEarlierRooms());
  if (earlier) for (const relay of invite.relays) await noteToken(library.settings, relay, 'offered');
  const room: Parameters<typeof library.join>[2] = (kept, had) => {
    if (kept.room && earlier?.isEarlierRoom(kept.room, invite)) return kept;
    const isStale = kept.room && invite.series && earlier?.isEarlierSeries(kept.room, invite.series);
    const memory = withInvite(kept, isStale ? withSeries(invite, undefined) : invite, { had, now: now() });
    return { ...memory, room: memory.room && { ...memory.room, offline: false } };
  };
  return library.join(id, invite.title, room);
}
