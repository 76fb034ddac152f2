// What all shared meetings of a window have in common: the sockets to relays and this device's key.

import { bytesToHex, hexToBytes, randomBytes } from '@noble/hashes/utils.js';
import type { RelayEnvironment } from '../../../shared/relay/connection.ts';
import type { Host } from '../../platform/host.ts';
import { isLoopback } from '../../platform/relay-places.ts';
import { chooseSigningKey, isSeed } from '../../storage/keys/choose-key.ts';
import type { Library } from '../../storage/library.ts';
import { tryWebSocket } from '../../sync/open-socket.ts';
import { createDeviceKey, type DeviceKey } from '../../sync/relay/keys.ts';
import { createRelayPool, type OnlineRelay, type RelayPool } from '../../sync/relay/relay-pool.ts';
import type { Room } from '../sync-types.ts';

export interface SyncHub {
  readonly library: Library;
  readonly pool: RelayPool;
  readonly device: DeviceKey;
  /** The same with the key that this device has in that room: a restored meeting keeps its own. */
  inRoom(room: Pick<Room, 'invite' | 'self'>): Promise<SyncHub>;
  /** Whether this relay's acknowledgement means that another computer's disk has the change. */
  isOtherDisk(relay: OnlineRelay): Promise<boolean>;
}

export async function createSyncHub(
  library: Library,
  host: Pick<Host, 'allowRelays' | 'lan'>,
  openSocket: RelayEnvironment['openSocket'] = openWebSocket,
): Promise<SyncHub> {
  const seed = await library.settings.update('identity.key', (kept) =>
    isSeed(kept) ? kept : bytesToHex(randomBytes(32)),
  );
  const hub: SyncHub = {
    library,
    pool: createRelayPool(openSocket, (address) => host.allowRelays([address])),
    device: createDeviceKey(hexToBytes(seed)),
    inRoom: async (room) => {
      const chosen = chooseSigningKey(await library.signingKeys(), room) ?? seed;
      return chosen === seed ? hub : { ...hub, device: createDeviceKey(hexToBytes(chosen)) };
    },
    // By its id: this computer's own relay may answer at an address before the shell has noticed that address.
    isOtherDisk: async ({ address, info }) =>
      info.durable && !isLoopback(address) && (await host.lan?.state())?.storeId !== info.storeId,
  };
  return hub;
}

function openWebSocket(url: string): ReturnType<RelayEnvironment['openSocket']> {
  const socket = tryWebSocket(url);
  if (!socket) throw new Error('The browser refuses this address');
  return socket;
}
