// Knows whether others have a meeting open on this computer's own relay, so that quitting can ask first. It goes by what
// the sync status goes by (relay-transport.ts): their heartbeats, until they say goodbye or the relay says that they left.
// Both also reach a meeting that is not open here. A device that only syncs in the background sends no heartbeats.

import { debounce } from '../../../shared/base/debounce.ts';
import type { LanHost } from '../../platform/host.ts';
import { goneAfter, readHeartbeat } from '../../sync/relay/heartbeat.ts';
import type { Ephemeral } from '../../sync/relay/payloads.ts';

/** `peer` is a connection to the relay with this `storeId`. It can be in several meetings. */
export interface Sender {
  readonly storeId: string;
  readonly meeting: string;
  readonly peer: string;
}

export interface GuestWatch {
  /** `self` is this device. */
  hear(message: Ephemeral, from: Sender, self: string): void;
  /** The relay says so: a window that is closed says no goodbye. */
  left(who: Sender): void;
}

/** Connection ids come from other people's devices, so their number is bounded. */
const MAX_GUESTS = 500;

export function watchGuests(lan: Pick<LanHost, 'state' | 'onChange' | 'setGuests'> | null): GuestWatch {
  if (!lan) return { hear: () => {}, left: () => {} };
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

  function renew(peer: string, forMs: number): void {
    if (guests.size === 0) lan?.setGuests(true);
    if (!guests.has(peer) && guests.size < MAX_GUESTS)
      guests.set(
        peer,
        debounce(() => remove(peer)),
      );
    guests.get(peer)?.after(forMs);
  }

  function left({ storeId, meeting, peer }: Sender): void {
    if (storeId === ownStore) remove(`${meeting} ${peer}`);
  }

  return {
    left,
    hear: (message, from, self) => {
      if (message.type === 'goodbye') left(from);
      else if (from.storeId === ownStore && message.type === 'heartbeat' && message.hello.device !== self)
        renew(`${from.meeting} ${from.peer}`, goneAfter(readHeartbeat(message.presence)));
    },
  };
}
