// What all shared meetings of a window have in common: the sockets to relays and this device's key.

import { bytesToHex, hexToBytes, randomBytes } from '@noble/hashes/utils.js';
import type { RelayEnvironment } from '../../../shared/relay/connection.ts';
import type { Host } from '../../platform/host.ts';
import { isLoopback } from '../../platform/relay-places.ts';
import { setUnthrottledTimer } from '../../platform/unthrottled-timer.ts';
import { chooseSigningKey, isSeed } from '../../storage/keys/choose-key.ts';
import type { Library } from '../../storage/library.ts';
import { type Dialler, tryWebSocket } from '../../sync/open-socket.ts';
import { createDeviceKey, type DeviceKey } from '../../sync/relay/keys.ts';
import { createRelayPool, type OnlineRelay, type RelayPool } from '../../sync/relay/relay-pool.ts';
import type { Room } from '../sync-types.ts';
import { createDialler } from './dialler.ts';
import { type GuestWatch, watchGuests } from './guest-watch.ts';
import { createRoutes, type Routes } from './stand-ins/routes.ts';

export interface SyncHub {
  readonly library: Library;
  readonly pool: RelayPool;
  readonly dialler: Dialler;
  readonly routes: Routes;
  readonly guests: GuestWatch;
  /** As it was at the start. Linking and a lost device change it, so sign with that of `inRoom`. */
  readonly device: DeviceKey;
  /** The same with the key that this device has in that room: a restored meeting keeps its own. `null`: for a new room. */
  inRoom(room: Pick<Room, 'invite' | 'self'> | null): Promise<SyncHub>;
  /** Whether this relay's acknowledgement means that another computer's disk has the change. */
  isOtherDisk(relay: OnlineRelay): Promise<boolean>;
}

export async function createSyncHub(
  library: Library,
  host: Pick<Host, 'allowRelays' | 'lan'>,
  openSocket: RelayEnvironment['openSocket'] = openWebSocket,
): Promise<SyncHub> {
  const [dialler, seed] = await Promise.all([
    createDialler(library.settings),
    library.settings.update('identity.key', (kept) => kept ?? bytesToHex(randomBytes(32))),
  ]);
  const signers = new Map<string, DeviceKey>();
  const signerOf = (each: string): DeviceKey => {
    signers.set(each, signers.get(each) ?? createDeviceKey(hexToBytes(each)));
    return signers.get(each) as DeviceKey;
  };
  const pool = createRelayPool(
    openSocket,
    (address) => host.allowRelays([address]),
    setUnthrottledTimer,
    dialler,
  );
  const hub: SyncHub = {
    library,
    pool,
    dialler,
    routes: createRoutes(pool),
    guests: watchGuests(host.lan),
    device: signerOf(seed),
    inRoom: async (room) => {
      const [keys, lostIds] = await Promise.all([
        library.signingKeys(),
        library.settings.get('secret:lost-keys'),
      ]);
      const lost = keys
        .filter(isSeed)
        .map(signerOf)
        .filter(({ id }) => lostIds.includes(id));
      const usable = keys.filter(isSeed).filter((each) => !lost.includes(signerOf(each)));
      return {
        ...hub,
        device: { ...signerOf((room && chooseSigningKey(usable, room)) ?? usable[0] ?? seed), lost },
      };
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
