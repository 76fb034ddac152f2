// Keeps the page in step with what the desktop app hosts: the gateway for peer addresses, and this computer's own
// addresses in the meetings that it hosts.

import { MAX_RELAYS } from '../../../shared/invite/invite-code.ts';
import type { LanState } from '../../../shared/ipc/contract.ts';
import { setPeerGateway } from '../../sync/signal/ready-sockets.ts';
import type { Services } from '../services.tsx';
import type { RelayService } from './relay-service.ts';
import { readMemories } from './shared-meetings.ts';

const LAST_ADDRESSES = 'hosting.addresses';

export function followHosting(
  { library, host, now }: Pick<Services, 'library' | 'host' | 'now'>,
  relays: RelayService,
): void {
  let last = Promise.resolve();

  const updateMeetings = async (current: readonly string[]): Promise<void> => {
    const kept = await library.settings.get(LAST_ADDRESSES);
    const previous: readonly string[] = Array.isArray(kept) ? kept : [];
    if (current.length === 0 || previous.join() === current.join()) return;
    for (const [id, { room }] of await readMemories(library)) {
      const moved = room && withNewAddresses(room.invite.relays, previous, current);
      if (!moved) continue;
      const { setRelays } = await import('./manage-access.ts');
      await setRelays(await relays.hub(), id, moved, now());
    }
    await library.settings.put(LAST_ADDRESSES, current);
  };

  const follow = ({ addresses, peer }: LanState): void => {
    setPeerGateway(peer?.gateway ?? null);
    last = last.then(() => updateMeetings(addresses.map(({ relay }) => relay))).catch(console.warn);
  };
  host.lan?.onChange(follow);
  host.lan?.state().then(follow, console.warn);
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
