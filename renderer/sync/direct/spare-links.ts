// Keeps a large meeting's few links (topology.ts). A link is quiet while both ends meet on a relay that works, and is
// closed once neither needs it.

import { exponentialBackoff } from '../../../shared/base/backoff.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { type Crowd, isWriter } from '../crowd.ts';
import { KEEPALIVE_MS } from './link.ts';
import { STANDBY, type Standby } from './messages.ts';
import type { Peer } from './peer.ts';
import { type Candidate, chooseSpares, chooseWriters } from './topology.ts';

export interface SpareLinks {
  /** Call once a second. */
  tick(): void;
  /** Returns whether the message is valid. */
  receive(peer: Peer, bytes: Uint8Array): boolean;
  /** The peer keeps spare links too, so it takes signals through a relay's log. */
  takesPart(peerId: string): boolean;
  /** No link to this peer could be set up. */
  failed(peerId: string): void;
}

export interface SpareLinksOptions {
  readonly crowd: Crowd;
  readonly self: () => string | undefined;
  /** By peer id; `null` until the link has opened. */
  readonly links: () => ReadonlyMap<string, Peer | null>;
  readonly connect: (peerId: string) => void;
  readonly close: (peer: Peer) => void;
  readonly setQuiet: (peer: Peer, isQuiet: boolean) => void;
}

/** A crowd arrives within seconds. Links wait for a pause in that, up to the second figure. */
const ARRIVAL_TICKS = { pause: 2, max: 5 } as const;
const RETRY_MS = { first: 5_000, max: 300_000 } as const;
/** How late a message may be before its link no longer counts as a spare. */
const LATE_MS = 10_000;

export function keepSpareLinks(options: SpareLinksOptions): SpareLinks {
  const { crowd } = options;
  const said = new WeakMap<Peer, Standby & { readonly at: number }>();
  const heard = new WeakMap<Peer, Standby>();
  const retryAt = new Map<string, number>();
  const failures = new Map<string, number>();
  let [size, steadyTicks, waitedTicks] = [0, 0, 0];

  function candidates(links: ReadonlyMap<string, Peer | null>): readonly Candidate[] {
    const now = performance.now();
    const all = new Map<string, Candidate>();
    for (const [peerId, at] of retryAt) if (at <= now) retryAt.delete(peerId);
    for (const { peerId, presence } of crowd.served().values())
      if (peerId && !retryAt.has(peerId))
        all.set(peerId, {
          peerId,
          isWriting: isWriter(presence?.state),
          isLinked: links.has(peerId),
          failures: links.get(peerId) ? 0 : (failures.get(peerId) ?? 0),
        });
    for (const [peerId, peer] of links) {
      if (!peer) continue;
      if (now - peer.connection.lastHeard > KEEPALIVE_MS + LATE_MS) all.delete(peerId);
      else if (heard.has(peer) && !all.has(peerId))
        all.set(peerId, { peerId, isWriting: false, isLinked: true });
    }
    return [...all.values()];
  }

  function say(peer: Peer, next: Standby): void {
    const [last, at] = [said.get(peer), performance.now()];
    const isSame =
      last?.isServed === next.isServed && last.isQuiet === next.isQuiet && last.isNeeded === next.isNeeded;
    if (isSame && at - last.at < KEEPALIVE_MS) return;
    said.set(peer, { ...next, at });
    peer.connection.send('standby', encode(STANDBY, next));
  }

  function agree(peer: Peer): void {
    const [ours, theirs] = [said.get(peer), heard.get(peer)];
    if (!ours || !theirs) return;
    peer.lacksRelay = !ours.isServed || !theirs.isServed;
    if (ours.isNeeded || theirs.isNeeded) options.setQuiet(peer, ours.isQuiet && theirs.isQuiet);
    else options.close(peer);
  }

  function connectAll(missing: readonly string[]): void {
    steadyTicks = crowd.served().size > size ? 0 : steadyTicks + 1;
    size = crowd.served().size;
    waitedTicks = missing.length > 0 ? waitedTicks + 1 : 0;
    if (steadyTicks >= ARRIVAL_TICKS.pause || waitedTicks >= ARRIVAL_TICKS.max)
      missing.forEach(options.connect);
  }

  return {
    tick: () => {
      const links = options.links();
      const others = crowd.isLarge() ? candidates(links) : [];
      const spares = chooseSpares(options.self() ?? '', others);
      const writers = crowd.isWriting() ? chooseWriters(others) : [];
      // No link is given up before those that replace it are open.
      const isComplete = spares.every((peerId) => links.get(peerId));
      connectAll([...spares, ...writers].filter((peerId) => !links.has(peerId)));
      for (const [peerId, peer] of links) {
        if (!peer) continue;
        const isServed = crowd.served().get(peer.hello.session)?.peerId === peerId;
        const isSpare = isServed && crowd.isLarge();
        if (!isSpare && !heard.has(peer) && !said.has(peer)) continue;
        const isQuiet = isSpare && crowd.isStoring() && !writers.includes(peerId);
        say(peer, { isServed, isQuiet, isNeeded: !isQuiet || !isComplete || spares.includes(peerId) });
        agree(peer);
      }
    },
    receive: (peer, bytes) => {
      const message = decode(STANDBY, bytes);
      if (message) heard.set(peer, message);
      agree(peer);
      return message !== null;
    },
    takesPart: (peerId) => {
      const peer = options.links().get(peerId);
      return peer ? heard.has(peer) : false;
    },
    failed: (peerId) => {
      if (!crowd.isLarge()) return;
      const count = failures.get(peerId) ?? 0;
      failures.set(peerId, count + 1);
      retryAt.set(peerId, performance.now() + exponentialBackoff(2 * count, RETRY_MS.first, RETRY_MS.max));
    },
  };
}
