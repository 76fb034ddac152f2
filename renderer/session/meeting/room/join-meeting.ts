// Accepts an invite before its meeting is opened: adds the meeting to the library, and stores the keys and servers to sync it with.

import type { Invite } from '../../../../shared/invite/invite.ts';
import { isPeerAddress } from '../../../../shared/invite/peer-address.ts';
import { noteToken } from '../../access/relay-tokens.ts';
import type { Declined, Vetted } from '../../access/vet-invite.ts';
import { withInvite } from '../../access/with-invite.ts';
import { untilRestored } from '../../library/restoring.ts';
import { sameInvite } from '../../library/rooms/room-memory.ts';
import { readMemory } from '../../library/rooms/shared-meetings.ts';
import type { Services } from '../../services.tsx';
import { fetchConnection } from './connection-code.ts';

/** Fetches the code that connects while the invite is being read. A failure is met, and told, when the meeting opens. */
export function prefetchConnection(): void {
  fetchConnection().catch(() => undefined);
}

/** Connects while the meeting is being opened. A socket that nobody takes over closes by itself. */
export function dialAhead({ relays }: Pick<Services, 'relays'>, invite: Invite): void {
  // Only sync servers. The open meeting decides which members' computers it connects to.
  const servers = invite.relays.filter((address) => !isPeerAddress(address));
  relays?.hub().then(
    ({ pool }) => pool.use(servers, () => () => {})(),
    () => undefined,
  );
}

/** Telling rooms apart takes the code that derives keys, which a guest's first page does not wait for. */
export function fetchEarlierRooms(): Promise<typeof import('../../access/earlier-rooms.ts')> {
  return import('../../access/earlier-rooms.ts');
}

/**
 * Moves a meeting that is here already to the room of the invite. In the same room, the invite adds its relays. A link that
 * would lower this device's access changes nothing but the token to try, and the reason is returned.
 */
export async function joinByInvite(
  { library, now, relays }: Pick<Services, 'library' | 'now' | 'relays'>,
  offered: Invite,
): Promise<Declined | undefined> {
  await untilRestored();
  const id = offered.meeting;
  const [{ room: held }, logEnd] = await Promise.all([readMemory(library, id), library.logEnd(id)]);
  if (held) for (const relay of offered.relays) await noteToken(library.settings, relay, 'offered');
  const vetting = held || logEnd > 0 ? await import('../../access/vet-invite.ts') : null;
  const { invite, declined }: Vetted = (await vetting?.vetInvite(library, () => relays?.hub(), offered)) ?? {
    invite: offered,
  };
  await library.join(id, offered.title, (kept, had) => {
    // The keys may have been rotated while the relays were asked.
    const hasMoved = held && kept.room && !sameInvite(held.invite, kept.room.invite);
    if (!invite || hasMoved) return kept;
    const memory = withInvite(kept, invite, { had, now: now() });
    return { ...memory, room: memory.room && { ...memory.room, offline: false } };
  });
  return declined;
}
