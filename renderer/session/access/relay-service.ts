// The light handle on everything that uses relays. The code behind it loads when a meeting is first shared.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { SyncHub } from './sync-hub.ts';

export interface RelayService {
  /** Rejects when the code or the device key cannot be loaded; the next call tries again. */
  hub(): Promise<SyncHub>;
  /** Meetings that a session of this window syncs itself. Background sync leaves them alone. */
  readonly claimed: StoreApi<readonly { readonly id: MeetingId }[]>;
  claim(id: MeetingId): Dispose;
}

export function createRelayService(load: () => Promise<SyncHub>): RelayService {
  const claimed: RelayService['claimed'] = createStore<readonly { readonly id: MeetingId }[]>(() => []);
  let hub: Promise<SyncHub> | null = null;
  return {
    claimed,
    hub: () => {
      hub ??= load().catch((error: unknown) => {
        hub = null;
        throw error;
      });
      return hub;
    },
    claim: (id) => {
      const claim = { id };
      claimed.setState((all) => [...all, claim], true);
      return () => claimed.setState((all) => all.filter((other) => other !== claim), true);
    },
  };
}
