// Opens the transports of an open meeting: direct links where this device can have them, and every relay that is online.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import { isPeerAddress } from '../../../../shared/invite/peer-address.ts';
import { deriveRoomKeys } from '../../../../shared/invite/room-keys.ts';
import { encode } from '../../../../shared/relay/codec.ts';
import { POLICY } from '../../../../shared/relay/messages.ts';
import { createCrowd, readerBatchMs } from '../../../sync/crowd.ts';
import { joinMesh, type Mesh, type MeshOptions } from '../../../sync/direct/mesh.ts';
import { relayKeysOf } from '../../../sync/relay/keys.ts';
import type { OnlineRelay } from '../../../sync/relay/relay-pool.ts';
import { createRelayTransport } from '../../../sync/relay/relay-transport.ts';
import { readRotation } from '../../../sync/relay/rotation-policy.ts';
import type { Transport } from '../../../sync/transport.ts';
import { createTransportGroup } from '../../../sync/transport-group.ts';
import { adoptRotation } from '../../access/membership.ts';
import { lacksRefusedChanges } from '../../access/refused-changes.ts';
import { openReplica, type ReplicaOptions } from '../../access/replica.ts';
import { pendingRotation } from '../../access/stored-rotations.ts';
import type { SyncHub } from '../../access/sync-hub.ts';
import { requiresKeyCheck } from '../../library/rooms/room-memory.ts';
import { checkKeys } from './key-check.ts';

export interface Transports {
  readonly transport: Transport;
  /** `null` for a viewer, in a closed room, and in a browser without WebRTC. */
  readonly mesh: Pick<Mesh, 'counters' | 'allow'> | null;
  isLarge(): boolean;
  retryNow(): void;
  leave(): Promise<void>;
}

export function openTransports(
  hub: SyncHub | null,
  source: ReplicaOptions,
  self: Pick<MeshOptions, 'awareness' | 'hello' | 'unsent'>,
): Transports {
  const { stored, room } = source;
  const { secret, relays, writeKey } = room.invite;
  const group = createTransportGroup();
  const crowd = createCrowd(self.awareness, () => lacksRefusedChanges(stored.doc));
  const canLink =
    !writeKey &&
    !pendingRotation(room) &&
    !room.nextAccess &&
    (!hub || typeof RTCPeerConnection === 'function');
  const mesh = canLink
    ? joinMesh({
        ...self,
        crowd: hub ? crowd : undefined,
        doc: stored.doc,
        whenDurable: stored.whenDurable,
        keys: deriveRoomKeys(secret),
        relays: relays.filter((address) => address !== hub?.routes.own),
        dialler: hub?.dialler,
        beforeSignal: () => (hub && hasLog ? checkKeys(group.state, () => requiresKeyCheck(checked)) : null),
        onRotation,
      })
    : null;
  let hasLog = room.members !== undefined;
  let checked = room;
  let closing: Promise<unknown> = Promise.resolve();

  function onRotation(bytes: Uint8Array): boolean {
    const rotation = readRotation(relayKeysOf(room.invite).room, bytes);
    if (!hub || !rotation) return false;
    mesh?.leave(bytes);
    adoptRotation(hub, room, rotation).catch(console.warn);
    return true;
  }

  function attach(via: SyncHub, relay: OnlineRelay): Dispose {
    let detach: Dispose = () => {};
    let stopped = false;
    hasLog = true;
    if (relays.includes(relay.address)) checked = { ...room, logRelay: relay.address };
    const isUnvisited = (): boolean => relay.address === via.routes.own && !via.routes.visited.has(stored.id);
    // A desktop app sends each record to everybody over a home's uplink.
    const isNarrow = (): boolean => crowd.isLarge() && relays.some(isPeerAddress);
    const batchMs = (): number => (crowd.isWriting() ? 0 : readerBatchMs(crowd.served().size + 1));
    const isUrgent = (): boolean =>
      !isUnvisited() && !isNarrow() && group.state.getState().peers.some(({ path }) => path === 'server');
    openReplica(via, relay, {
      ...source,
      session: { id: self.hello.session, isUrgent, batchMs },
    }).then((replica) => {
      if (stopped) return void replica.close();
      const transport = createRelayTransport(replica, { ...self, crowd, mesh, isUrgent, isUnvisited });
      const leaveCrowd = crowd.add(transport);
      const remove = group.add(transport);
      replica.log.listen({ onRotated: (rotation) => mesh?.leave(encode(POLICY, rotation)) });
      detach = () => {
        leaveCrowd();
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
  const stopRelays = hub?.routes.use(stored.id, relays, (relay) => attach(hub, relay), true);
  // Signaling that is back means that the relay is.
  mesh?.state.subscribe((next, before) => {
    if (next.relays.some(({ state }, at) => state === 'up' && before.relays[at]?.state !== 'up') && hasLog)
      hub?.pool.retryNow();
  });

  return {
    transport: group,
    isLarge: crowd.isLarge,
    mesh,
    retryNow: () => {
      mesh?.retryNow();
      hub?.pool.retryNow();
    },
    leave: async () => {
      stopRelays?.();
      mesh?.leave();
      await closing;
    },
  };
}
