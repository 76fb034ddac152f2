// The room as screens see it, put together anew from what the mesh knows.

import type { RelayView, RemotePeer, TransportState } from '../transport.ts';
import { toHex } from './digest.ts';
import type { MeshProtocol } from './mesh-protocol.ts';
import type { RosterEntry } from './roster.ts';

/** Asked for so often in vain, the documents will not become equal. */
const MAX_FAILED_RESYNCS = 4;

export function readState(
  { wires, roster, banList, broadcast, digest }: MeshProtocol,
  relays: readonly RelayView[],
): TransportState {
  const wireOf = new Map([...wires].map((wire) => [wire.open?.hello.client, wire]));
  const describe = (guest: RosterEntry): RemotePeer => {
    const wire = wireOf.get(guest.hello.client);
    const link = wire?.link;
    const shared = { hello: guest.hello, lastHeard: Math.max(guest.heard, link?.lastHeard ?? 0) };
    if (!wire || !link) {
      const unconfirmed = guest.equal ? 0 : broadcast.unsent;
      const nothing = { rttMs: null, queuedBytes: 0, differs: false };
      return { ...shared, ...nothing, link: 'none', path: 'through-peer', equal: guest.equal, unconfirmed };
    }
    return {
      ...shared,
      link: link.state === 'open' && !link.isHeard ? 'suspect' : link.state,
      path: link.path,
      rttMs: link.rttMs,
      equal: wire.sync.equal,
      differs: wire.sync.failedResyncs >= MAX_FAILED_RESYNCS,
      unconfirmed: broadcast.version - Math.min(broadcast.version, wire.acks.confirmed),
      queuedBytes: link.queuedBytes,
    };
  };
  return {
    relays,
    peers: [...roster.guests.values()].filter(({ hello }) => !banList.isDropped(hello.device)).map(describe),
    dropped: banList.dropped,
    unsent: broadcast.unsent,
    digest: toHex(digest.bytes()),
  };
}
