// Several transports as one. They come and go while a meeting is open, and a peer may be reachable over more than one.

import { createStore } from 'zustand/vanilla';
import type { Dispose } from '../../shared/base/disposer.ts';
import {
  type CatchUpListener,
  type DatagramListener,
  type FileListener,
  type RelayView,
  type RemotePeer,
  SERVER,
  type Transport,
  type TransportState,
} from './transport.ts';

export interface TransportGroup extends Transport {
  /** Transports added earlier are preferred. */
  add(transport: Transport): Dispose;
}

type Attach = (transport: Transport) => Dispose;

/** A link that has been silent this much longer than another path to the same peer is no longer preferred. */
const STALE_MS = 2_000;

export function createTransportGroup(): TransportGroup {
  const members = new Map<Transport, Map<Attach, Dispose>>();
  const listeners = new Set<Attach>();
  let routes = new Map<string, { readonly peer: RemotePeer; readonly via: Transport }>();
  const state = createStore<TransportState>(() => combine(1));

  function combine(unsent: number): TransportState {
    const relays = new Map<string, RelayView>();
    routes = new Map();
    const states = [...members.keys()].map((via) => ({ via, ...via.state.getState() }));
    for (const { via, peers, relays: views } of states) {
      for (const view of views) if (relays.get(view.url)?.state !== 'up') relays.set(view.url, view);
      for (const peer of peers) {
        const known = routes.get(peer.hello.session)?.peer;
        if (!known || isBetter(peer, known)) routes.set(peer.hello.session, { peer, via });
      }
    }
    return {
      unsent,
      relays: [...relays.values()],
      peers: [...routes.values()].map(({ peer }) => peer),
      dropped: states.flatMap(({ dropped }) => dropped),
      digest: states[0]?.digest ?? '',
      forwarded: states.some(({ forwarded }) => forwarded),
      isSparse: states.some(({ isSparse }) => isSparse),
      problem: states.find(({ problem }) => problem)?.problem ?? null,
    };
  }

  function listen(attach: Attach): Dispose {
    listeners.add(attach);
    for (const [transport, attached] of members) attached.set(attach, attach(transport));
    return () => {
      listeners.delete(attach);
      for (const attached of members.values()) {
        attached.get(attach)?.();
        attached.delete(attach);
      }
    };
  }

  // Only the transport that just published has a current count. Another's zero may predate the last edit.
  listen((transport) => transport.state.subscribe(({ unsent }) => state.setState(combine(unsent))));

  return {
    state,
    add: (transport) => {
      const attached = new Map<Attach, Dispose>();
      members.set(transport, attached);
      for (const attach of listeners) attached.set(attach, attach(transport));
      state.setState(combine(1));
      return () => {
        for (const detach of attached.values()) detach();
        if (members.delete(transport)) state.setState(combine(1));
      };
    },
    sendDatagram: (session, bytes) => routes.get(session)?.via.sendDatagram(session, bytes) ?? false,
    onDatagram: (listener: DatagramListener) => listen((transport) => transport.onDatagram(listener)),
    onCatchUp: (listener: CatchUpListener) => listen((transport) => transport.onCatchUp(listener)),
    files: {
      listen: (listener: FileListener) => listen(({ files }) => files.listen(listener)),
      send: (session, bytes) => [...members.keys()].some(({ files }) => files.send(session, bytes)),
      strike: (who, fault) => {
        if (who.user !== SERVER.user) for (const { files } of members.keys()) files.strike(who, fault);
      },
    },
  };
}

function isBetter(peer: RemotePeer, preferred: RemotePeer): boolean {
  const lead = peer.lastHeard - preferred.lastHeard;
  return lead > (preferred.link === 'open' ? STALE_MS : -STALE_MS);
}
