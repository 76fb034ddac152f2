// Who is in the room: our peers, and their neighbours to whom we have no working link.

import { GONE_MS, type Hello, type RemotePeer } from '../transport.ts';
import { isOpen, type Neighbour, type Peer, type Peers } from './peer.ts';
import type { Resync } from './resync.ts';

export function listPeers(self: Hello, peers: Peers, resync: Resync): readonly RemotePeer[] {
  const roster = new Map<number, RemotePeer>();
  for (const peer of peers.values()) roster.set(peer.hello.client, describePeer(peer, resync));
  for (const via of peers.values()) {
    for (const [client, neighbour] of via.neighbours) {
      const known = roster.get(client);
      const isSelf = client === self.client || neighbour.hello.session === self.session;
      // A released app also lists those it has only heard of, which could keep someone who has left in the list.
      if (isSelf || !neighbour.isOpen || known?.link === 'open') continue;
      if (known && known.lastHeard >= neighbour.lastHeard) continue;
      roster.set(client, describeNeighbour(neighbour, via, resync));
    }
  }
  const present = [...roster.values()].filter(({ lastHeard }) => performance.now() - lastHeard < GONE_MS);
  // A silent session of a device that speaks through another one has crashed.
  const speaking = new Set(present.flatMap(({ link, hello }) => (link === 'suspect' ? [] : hello.device)));
  return present.filter(({ link, hello }) => link !== 'suspect' || !speaking.has(hello.device));
}

function describePeer(peer: Peer, resync: Resync): RemotePeer {
  const { hello, connection, rttMs } = peer;
  return {
    ...resync.status(peer),
    hello,
    link: isOpen(peer) ? 'open' : 'suspect',
    path: connection.path(),
    presence: peer.presence.get(hello.client),
    lastHeard: connection.lastHeard,
    rttMs,
  };
}

function describeNeighbour({ hello, lastHeard, equal }: Neighbour, via: Peer, resync: Resync): RemotePeer {
  return {
    equal: equal && resync.status(via).equal,
    differs: false,
    hello,
    link: isOpen(via) ? 'none' : 'suspect',
    path: 'through-peer',
    presence: via.presence.get(hello.client),
    lastHeard,
    rttMs: null,
  };
}
