// What all shared meetings of a window have in common: the sockets to relays and this device's key.

import { bytesToHex, hexToBytes, randomBytes } from '@noble/hashes/utils.js';
import type { RelayEnvironment } from '../../../shared/relay/connection.ts';
import type { Host } from '../../platform/host.ts';
import { isLoopback } from '../../platform/relay-places.ts';
import type { Library } from '../../storage/library.ts';
import { createDeviceKey, type DeviceKey } from '../../sync/relay/keys.ts';
import { createRelayPool, type OnlineRelay, type RelayPool } from '../../sync/relay/relay-pool.ts';
import { tryWebSocket } from '../../sync/signal/ready-sockets.ts';

export interface SyncHub {
  readonly library: Library;
  readonly pool: RelayPool;
  readonly device: DeviceKey;
  /** Whether this relay's acknowledgement means that another computer's disk has the change. */
  isOtherDisk(relay: OnlineRelay): Promise<boolean>;
}

export async function createSyncHub(
  library: Library,
  host: Pick<Host, 'allowRelays' | 'lan'>,
  openSocket: RelayEnvironment['openSocket'] = openWebSocket,
): Promise<SyncHub> {
  const seed = await library.settings.update('identity.key', (kept) =>
    typeof kept === 'string' && /^[0-9a-f]{64}$/.test(kept) ? kept : bytesToHex(randomBytes(32)),
  );
  return {
    library,
    pool: createRelayPool(openSocket, (address) => host.allowRelays([address])),
    device: createDeviceKey(hexToBytes(seed)),
    isOtherDisk: async ({ address, info }) => {
      if (!info.durable || isLoopback(address)) return false;
      const hosted = await host.lan?.state();
      return hosted?.peer?.address !== address && !hosted?.addresses.some(({ relay }) => relay === address);
    },
  };
}

function openWebSocket(url: string): ReturnType<RelayEnvironment['openSocket']> {
  const socket = tryWebSocket(url);
  if (!socket) throw new Error('The browser refuses this address');
  return socket;
}
