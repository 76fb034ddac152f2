// Whether a meeting is large, and who is on its relays. In a large meeting, those who only read stay quiet.

import type { Awareness } from 'y-protocols/awareness';
import type { Dispose } from '../../shared/base/disposer.ts';
import { asObject } from './direct/json.ts';
import { type RemotePeer, SMALL_MEETING, type Transport } from './transport.ts';

export interface Crowd {
  isLarge(): boolean;
  /** This session has edited lately. After a roll call in the minutes all have, and only typing counts. */
  isWriting(): boolean;
  /** No relay has lately refused anybody's changes. */
  isStoring(): boolean;
  /** By session: those whom we meet on a relay. */
  served(): ReadonlyMap<string, RemotePeer>;
  /** Sends a WebRTC signal to one peer through a relay's log. False: none lists this peer id. */
  sendSignal(peerId: string, data: string): boolean;
  add(relay: CrowdRelay): Dispose;
}

export type CrowdRelay = Pick<Transport, 'state'> & Pick<Crowd, 'sendSignal'>;

/** People return one by one after a relay's restart. The meeting is small again only if that lasts. */
const SHRINK_MS = 20_000;
/** Longer than a writer waits before it tries again. */
const REFUSED_MS = 20_000;
const READER_BATCH_MS = { perSession: 50, max: 500 } as const;

/** How long a reader collects changes before it paints them. The delay grows gradually, so that a ninth person brings no visible lag. */
export function readerBatchMs(sessions: number): number {
  return Math.min(READER_BATCH_MS.max, READER_BATCH_MS.perSession * Math.max(0, sessions - SMALL_MEETING));
}

/** `presence` is not validated. */
export function isWriter(presence: unknown): boolean {
  return asObject(presence)?.w === 1;
}

export function createCrowd(
  awareness: Pick<Awareness, 'getLocalState'>,
  lacksRefusedChanges: () => boolean,
): Crowd {
  const relays = new Set<CrowdRelay>();
  let served = new Map<string, RemotePeer>();
  let isLarge = false;
  let writers = 0;
  let refusedAt = Number.NEGATIVE_INFINITY;
  let smallSince: number | null = null;

  function count(): void {
    const working = [...relays].map(({ state }) => state.getState()).filter(({ forwarded }) => forwarded);
    served = new Map();
    for (const { peers } of working)
      for (const peer of peers) if (peer.link === 'open') served.set(peer.hello.session, peer);
    writers = [...served.values()].filter(({ presence }) => isWriter(presence?.state)).length;
    const now = performance.now();
    if (working.some(({ problem }) => problem) || lacksRefusedChanges()) refusedAt = now;
    isLarge ||= served.size >= SMALL_MEETING;
    smallSince = working.length > 0 && served.size < SMALL_MEETING ? (smallSince ?? now) : null;
    if (now - (smallSince ?? now) > SHRINK_MS) isLarge = false;
  }

  return {
    isLarge: () => isLarge,
    isWriting: () => {
      const own = awareness.getLocalState();
      return isWriter(own) && (writers < SMALL_MEETING || own?.t === 1);
    },
    isStoring: () => performance.now() - refusedAt > REFUSED_MS,
    served: () => served,
    sendSignal: (peerId, data) => [...relays].some((relay) => relay.sendSignal(peerId, data)),
    add: (relay) => {
      relays.add(relay);
      const off = relay.state.subscribe(count);
      return () => {
        off();
        relays.delete(relay);
        count();
      };
    },
  };
}
