// Knows whether others have a meeting open on this computer's own relay, so that quitting can ask first. It goes by their
// heartbeats, which also reach a meeting that is closed here. A device that only syncs in the background sends none.

import { debounce } from '../../../shared/base/debounce.ts';
import type { LanHost } from '../../platform/host.ts';
import type { Ephemeral } from '../../sync/relay/payloads.ts';
import { GONE_MS } from '../../sync/transport.ts';

export interface GuestWatch {
  /** `peer` is the sender's connection to the relay with this `storeId`, and `self` is this device. */
  hear(message: Ephemeral, from: { readonly storeId: string; readonly peer: string }, self: string): void;
}

/** Connection ids come from other people's devices, so their number is bounded. */
const MAX_GUESTS = 500;

export function watchGuests(lan: Pick<LanHost, 'state' | 'onChange' | 'setGuests'> | null): GuestWatch {
  if (!lan) return { hear: () => {} };
  /** Each with the timer that forgets it. */
  const guests = new Map<string, ReturnType<typeof debounce>>();
  let ownStore: string | undefined;
  lan.state().then(({ storeId }) => {
    ownStore ??= storeId;
  }, console.warn);
  lan.onChange(({ storeId }) => {
    ownStore = storeId;
    for (const peer of guests.keys()) if (!storeId) remove(peer);
  });

  function remove(peer: string): void {
    guests.get(peer)?.cancel();
    if (guests.delete(peer) && guests.size === 0) lan?.setGuests(false);
  }

  function renew(peer: string): void {
    if (guests.size === 0) lan?.setGuests(true);
    if (!guests.has(peer) && guests.size < MAX_GUESTS)
      guests.set(
        peer,
        debounce(() => remove(peer), GONE_MS),
      );
    guests.get(peer)?.();
  }

  return {
    hear: (message, { storeId, peer }, self) => {
      if (storeId !== ownStore) return;
      if (message.type === 'goodbye') remove(peer);
      else if (message.type === 'heartbeat' && message.hello.device !== self) renew(peer);
    },
  };
}
