import { ok } from '../../shared/base/result.ts';
import { isPeerAddress } from '../../shared/invite/peer-address.ts';
import {
  healthAddressOf,
  PROBE_HEADERS,
  PROBE_TIMEOUT_MS,
  type ProbeAnswer,
  readProbe,
} from '../../shared/relay/probe.ts';
import type { RelayGate } from '../security/requests.ts';
import type { HttpAnswer, HttpGet } from '../services/download.ts';
import type { HostingService } from '../services/start-hosting.ts';
import type { Handlers } from './handle.ts';

type NetworkChannels = 'relay:allow' | 'relay:probe' | 'lan:start' | 'lan:stop' | 'lan:state' | 'lan:peers';

export function networkHandlers(
  relays: RelayGate,
  hosting: HostingService,
  get: HttpGet,
): Pick<Handlers, NetworkChannels> {
  return {
    'relay:allow': async (addresses) => {
      if (addresses.some(isPeerAddress)) await hosting.offerPeerNetwork();
      return relays.allow(addresses);
    },
    'relay:probe': async (address) => {
      if (isPeerAddress(address) || !relays.isAllowed(address)) return ok('none');
      const asking = get(healthAddressOf(address), PROBE_HEADERS, AbortSignal.timeout(PROBE_TIMEOUT_MS));
      return ok(await asking.then(readAnswer, readFailure));
    },
    'lan:start': () => hosting.set({ hostsLan: true }),
    'lan:stop': () => hosting.set({ hostsLan: false }),
    'lan:state': () => hosting.refresh(),
    'lan:peers': (peerMode) => hosting.setPeerMode(peerMode),
  };
}

/** These come from the network or its proxy. Any other login is the server's, and a browser's cookies never reach this app. */
const NETWORK_SIGN_IN: readonly number[] = [407, 511];

function readAnswer(response: HttpAnswer): ProbeAnswer {
  const answer = readProbe(response);
  return answer === 'sign-in' && !NETWORK_SIGN_IN.includes(response.status) ? 'login' : answer;
}

function readFailure(error: unknown): ProbeAnswer {
  return /\bnet::ERR_CERT/.test(String(error)) ? 'certificate' : 'none';
}
