import { isPeerAddress } from '../../shared/invite/peer-address.ts';
import type { RelayGate } from '../security/requests.ts';
import type { HostingService } from '../services/start-hosting.ts';
import type { Handlers } from './handle.ts';

type NetworkChannels = 'relay:allow' | 'lan:start' | 'lan:stop' | 'lan:state' | 'lan:peers';

export function networkHandlers(relays: RelayGate, hosting: HostingService): Pick<Handlers, NetworkChannels> {
  return {
    'relay:allow': async (addresses) => {
      if (addresses.some(isPeerAddress)) await hosting.offerPeerNetwork();
      return relays.allow(addresses);
    },
    'lan:start': () => hosting.set({ hostsLan: true }),
    'lan:stop': () => hosting.set({ hostsLan: false }),
    'lan:state': () => hosting.refresh(),
    'lan:peers': (peerMode) => hosting.setPeerMode(peerMode),
  };
}
