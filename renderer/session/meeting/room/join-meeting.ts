// Joining by an invite, before the meeting is opened: a place for it on this computer, and its room.

import type { Invite } from '../../../../shared/invite/invite.ts';
import { withInvite } from '../../access/with-invite.ts';
import type { Services } from '../../services.tsx';
import { fetchConnection } from './connection-code.ts';

/** Fetches the code that connects while the invite is being read. A failure is met, and told, when the meeting opens. */
export function prefetchConnection(): void {
  fetchConnection().catch(() => undefined);
}

/** Moves a meeting that is here already to the room of the invite; in the same room, the invite adds its relays. */
export function joinByInvite(
  { library, now }: Pick<Services, 'library' | 'now'>,
  invite: Invite,
): Promise<void> {
  const id = invite.meeting;
  const room: Parameters<typeof library.join>[2] = (kept, had) => {
    const memory = withInvite(kept, invite, { had, now: now() });
    return { ...memory, room: memory.room && { ...memory.room, offline: false } };
  };
  return library.join(id, invite.title, room);
}
