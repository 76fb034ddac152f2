// Why a meeting that is shared without a server reaches nobody, from what the desktop app reports. Pure.

import { isPeerAddress, peerKeyOf } from '../../shared/invite/peer-address.ts';
import { MAX_UNANSWERED } from '../../shared/invite/stand-in.ts';
import type { LanState } from '../../shared/ipc/contract.ts';
import { isLoopback, relayKind } from './relay-places.ts';

/** `off`: this app has not joined the peer-to-peer network. `searching`: no attempt has ended yet. */
export type PeerProblem = 'off' | 'offline' | 'blocked' | 'unannounced' | 'no-route' | 'absent' | 'searching';

export function isOwnRelay(relay: string, hosted: LanState | null): boolean {
  if (isLoopback(relay) || relay === hosted?.peer?.address || relay === hosted?.peer?.standIn) return true;
  return Boolean(hosted?.addresses.some((each) => each.relay === relay));
}

/** What is wrong with this computer's own connection. `online` is what the system says of its network. */
export function ownPeerProblem(
  relays: readonly string[],
  hosted: LanState | null,
  online: boolean,
): PeerProblem | null {
  if (!hosted || !relays.some(isPeerAddress)) return null;
  if (!online) return 'offline';
  if (!hosted.peer) return 'off';
  const { network = 'connecting' } = hosted.peer;
  return network === 'connecting' || network === 'online' ? null : network;
}

/** `up` are the relays that answer. This computer's own always does, which proves nothing. */
export function peerProblem(
  relays: readonly string[],
  up: readonly string[],
  hosted: LanState | null,
  online: boolean,
): PeerProblem | null {
  // This computer's stand-in is listed only while somebody else syncs through it.
  if (up.some((relay) => relay === hosted?.peer?.standIn)) return null;
  const others = relays.filter((relay) => !isOwnRelay(relay, hosted));
  if (!hosted || relayKind(others) === 'server' || others.some((relay) => up.includes(relay))) return null;
  const own = ownPeerProblem(relays, hosted, online);
  const failures = others.filter(isPeerAddress).map((relay) => hosted.peer?.failures?.[peerKeyOf(relay)]);
  if (own || failures.length === 0) return own;
  if (failures.includes('no-route')) return 'no-route';
  return failures.filter(Boolean).length < Math.min(failures.length, MAX_UNANSWERED) ? 'searching' : 'absent';
}
