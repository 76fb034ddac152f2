// Opens the transports of an open meeting: direct links where this device can have them, and every relay that is online.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { deriveRoomKeys } from '../../../shared/invite/room-keys.ts';
import { joinMesh } from '../../sync/mesh/join-mesh.ts';
import type { Mesh, MeshOptions } from '../../sync/mesh/mesh-types.ts';
import type { OnlineRelay } from '../../sync/relay/relay-pool.ts';
import { createRelayTransport } from '../../sync/relay/relay-transport.ts';
import type { Transport } from '../../sync/transport.ts';
import { createTransportGroup } from '../../sync/transport-group.ts';
import { openReplica, type ReplicaOptions } from '../sharing/replica.ts';
import type { SyncHub } from '../sharing/sync-hub.ts';

export interface Transports {
  readonly transport: Transport;
  /** `null` for a viewer, and in a browser without WebRTC. */
  readonly mesh: Pick<Mesh, 'counters' | 'allow'> | null;
  readonly kick: Mesh['kick'];
  leave(): Promise<void>;
}

/** How long a new direct link waits for a relay to confirm that the keys are still current. */
const KEY_CHECK_MS = 3_000;

export function openTransports(
  hub: SyncHub | null,
  source: ReplicaOptions,
  self: Pick<MeshOptions, 'awareness' | 'hello' | 'unsent'>,
): Transports {
  const { stored, room } = source;
  const { secret, relays, writeKey } = room.invite;
  const group = createTransportGroup();
  const canLink = !writeKey && (!hub || typeof RTCPeerConnection === 'function');
  const mesh = canLink
    ? joinMesh({
        ...self,
        doc: stored.doc,
        whenDurable: stored.whenDurable,
        keys: deriveRoomKeys(secret),
        relays,
        beforeSignal,
        now: () => performance.now(),
      })
    : null;
  const isUrgent = (): boolean => group.state.getState().peers.some(({ path }) => path === 'server');
  let hasLog = room.members !== undefined;
  let closing: Promise<unknown> = Promise.resolve();

  /** Someone may have been removed while this device was away, and still be waiting in the old room. */
  function beforeSignal(): Promise<void> | null {
    if (!hub || !hasLog || group.state.getState().forwarded) return null;
    return new Promise((resolve) => {
      const proceed = (): void => {
        clearTimeout(timer);
        off();
        resolve();
      };
      const timer = setTimeout(proceed, KEY_CHECK_MS);
      const off = group.state.subscribe(({ forwarded }) => forwarded && proceed());
    });
  }

  function attach(via: SyncHub, relay: OnlineRelay): Dispose {
    let detach: Dispose = () => {};
    let stopped = false;
    hasLog = true;
    openReplica(via, relay, {
      ...source,

      session: { id: self.hello.session, isUrgent },
    }).then((replica) => {
      if (stopped) return void replica.close();
      const transport = createRelayTransport(replica, { ...self, isUrgent });
      const remove = group.add(transport);
      replica.log.listen({ onSealed: () => void mesh?.leave() });
      detach = () => {
        remove();
        transport.dispose();
        closing = Promise.all([closing, replica.close()]);
      };
    }, console.warn);
    return () => {
      stopped = true;
      detach();
    };
  }

  if (mesh) group.add(mesh);
  const stopRelays = hub?.pool.use(relays, (relay) => attach(hub, relay), true);
  // Signaling that is back means that the relay is.
  mesh?.state.subscribe((next, before) => {
    if (next.relays.some(({ state }, at) => state === 'up' && before.relays[at]?.state !== 'up') && hasLog)
      hub?.pool.retryNow();
  });

  return {
    transport: group,
    mesh,
    kick: (reason) => {
      mesh?.kick(reason);
      hub?.pool.retryNow();
    },
    leave: async () => {
      stopRelays?.();
      await Promise.all([mesh?.leave(), closing]);
    },
  };
}
