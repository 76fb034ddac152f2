// Keeps the page in step with what the desktop app hosts: the gateway for peer addresses, and this computer's own
// addresses in the meetings that it hosts. Starts hosting for a restored meeting that its backup's computer hosted.

import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import type { LanState } from '../../../shared/ipc/contract.ts';
import { setPeerGateway } from '../../sync/open-socket.ts';
import { listMeetings } from '../library/read-library.ts';
import { readMemories } from '../library/rooms/shared-meetings.ts';
import type { Services } from '../services.tsx';
import type { RelayService } from './relay-service.ts';

export function followHosting(
  { library, host, now }: Pick<Services, 'library' | 'host' | 'now'>,
  relays: RelayService,
): void {
  let last = Promise.resolve();

  const updateMeetings = async (current: readonly string[]): Promise<void> => {
    const previous = await library.settings.get('hosting.addresses');
    const restored = await library.settings.get('hosting.restored');
    const hasRestored = Object.keys(restored).length > 0;
    if (current.length === 0 || (previous.join() === current.join() && !hasRestored)) return;
    const kinds = new Map((await listMeetings(library)).map(({ id, kind }) => [id, kind]));
    for (const [id, { room }] of await readMemories(library)) {
      const moved = room && withNewAddresses(room.invite.relays, restored[id] ?? previous, current);
      if (!moved || moved.join() === room.invite.relays.join()) continue;
      const { setRelays } = await import('./manage-access.ts');
      await setRelays(
        await relays.hub(),
        id,
        moved,
        now(),
        kinds.get(id) === 'series' ? 'series' : 'meeting',
      );
    }
    await library.settings.put('hosting.addresses', current);
    if (hasRestored)
      await library.settings.update('hosting.restored', (kept) =>
        Object.fromEntries(Object.entries(kept).filter(([id]) => !(id in restored))),
      );
  };

  const follow = ({ addresses, peer }: LanState): void => {
    setPeerGateway(peer?.gateway ?? null);
    last = last.then(() => updateMeetings(addresses.map(({ relay }) => relay))).catch(console.warn);
  };
  const { lan } = host;
  if (!lan) return;
  lan.onChange(follow);
  lan.state().then(follow, console.warn);
  library.settings.watch('hosting.restored', (restored) => {
    if (Object.keys(restored).length > 0) lan.start().then(follow, console.warn);
  });
}

/**
 * `null` for a meeting that was not hosted at the previous addresses. The first of them decides, because another host may
 * share the others: a virtual adapter's address, or a default computer name.
 */
function withNewAddresses(
  relays: readonly string[],
  previous: readonly string[],
  current: readonly string[],
): readonly string[] | null {
  if (!relays.includes(previous[0] ?? '')) return null;
  return [...new Set([...relays.filter((relay) => !previous.includes(relay)), ...current])].slice(
    0,
    MAX_RELAYS,
  );
}
