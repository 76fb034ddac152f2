// Sends document updates and presence to the peers, batched into frames, and counts the changes that no other device has.

import type { Awareness } from 'y-protocols/awareness';
import * as Y from 'yjs';
import { throttle } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { LOADED } from '../../../shared/doc/origins.ts';
import { atBeat, isBetweenBeats } from '../../stores/beat.ts';
import { PeerChange, RelayChange } from '../validation/peer-change.ts';
import { MAX_UPDATE } from '../validation/update-validator.ts';
import { encodeFrame, MAX_PART_BYTES, type Part } from './messages.ts';
import { needsForwarding, type Peer, type Peers } from './peer.ts';
import { presenceFor } from './presence.ts';

export interface Outbox {
  /** Our own changes that no other device has confirmed. */
  readonly unsent: number;
  /** Sends the state vector, which asks the peer for all that we lack. */
  request(peer: Peer): void;
  answer(peer: Peer, stateVector: Uint8Array): void;
  /** The peer has our changes up to `version` on its disk, or all of them. */
  confirm(peer: Peer, version: number | 'all'): void;
  /** Sends the presence that has changed, unless an update takes it along first. */
  flushSoon(): void;
  flush(): void;
  readonly dispose: Dispose;
}

export interface OutboxOptions {
  readonly doc: Y.Doc;
  readonly awareness: Awareness;
  readonly device: string;
  readonly peers: Peers;
  readonly unsent: number;
  readonly onSent: (bytes: number) => void;
}

const PRESENCE_DELAY_MS = 100;
/** The least time between two frames of updates. It grows with each further peer. */
const BATCH_MS = { perPeer: 5, max: 40 } as const;

export function createOutbox(options: OutboxOptions): Outbox {
  const { doc, awareness, peers } = options;
  const flushSoon = throttle(flush, PRESENCE_DELAY_MS);
  const flushBatch = throttle(flush);
  let version = options.unsent;
  let confirmed = 0;
  let leaveBeat: Dispose | undefined;
  let lastBatchAt = Number.NEGATIVE_INFINITY;

  function send(peer: Peer, parts: readonly Part[], upTo: number | null): void {
    const frame = encodeFrame({ position: peer.acks.next(upTo), parts });
    peer.connection.send('frame', frame);
    options.onSent(frame.length);
  }

  /** As many as fit into one update. A single one that is too large is left out. The digests then differ, and the peer requests it. */
  function takeUpdates({ outbox, acks }: Peer): Part | null {
    if (outbox.length === 0) return null;
    lastBatchAt = performance.now();
    let bytes = 0;
    const fitting = outbox.filter(({ length }) => {
      bytes += length;
      return bytes <= MAX_UPDATE;
    });
    const body = Y.mergeUpdates(outbox.splice(0, Math.max(1, fitting.length)));
    if (body.length <= MAX_UPDATE) return { type: 'sync', step: 'update', body };
    acks.markIncomplete();
    return null;
  }

  function flush(): void {
    flushSoon.cancel();
    flushBatch.cancel();
    leaveBeat?.();
    for (const peer of peers.values()) {
      const updates = takeUpdates(peer);
      const parts = [updates, presenceFor(peer, peers, awareness)].filter((part) => part !== null);
      if (parts.length > 0) send(peer, parts, updates && peer.outbox.length === 0 ? version : null);
      if (peer.outbox.length > 0) flushBatch();
    }
  }

  function onUpdate(update: Uint8Array, origin: unknown): void {
    const source = origin instanceof PeerChange ? peers.get(origin.from.session) : undefined;
    // What another window has stored is sent, but counted there.
    if (!(origin instanceof PeerChange) && origin !== LOADED) version += 1;
    // A peer that lacks the relay without our knowing sees our digest differ, and resyncs.
    const targets = [...peers.values()].filter((peer) =>
      origin instanceof RelayChange ? peer.lacksRelay : !source || needsForwarding(source, peer),
    );
    if (targets.length === 0) return;
    for (const { outbox } of targets) outbox.push(update);
    const batchMs = Math.min(BATCH_MS.max, BATCH_MS.perPeer * (peers.size - 1));
    const waitMs = lastBatchAt + batchMs - performance.now();
    if (isBetweenBeats()) leaveBeat = atBeat(flush);
    else if (waitMs > 0) flushBatch.after(waitMs);
    else queueMicrotask(flush);
  }

  doc.on('update', onUpdate);
  awareness.on('update', flushSoon);
  return {
    get unsent() {
      return version - confirmed;
    },
    request: (peer) => send(peer, [{ type: 'sync', step: 'step1', body: Y.encodeStateVector(doc) }], null),
    answer: (peer, stateVector) => {
      const body = Y.encodeStateAsUpdate(doc, stateVector);
      if (body.length > MAX_PART_BYTES) return;
      peer.acks.markComplete();
      send(peer, [{ type: 'sync', step: 'step2', body }], version);
    },
    confirm: ({ hello }, upTo) => {
      if (hello.device !== options.device) confirmed = Math.max(confirmed, upTo === 'all' ? version : upTo);
    },
    flushSoon,
    flush,
    dispose: () => {
      flush();
      doc.off('update', onUpdate);
      awareness.off('update', flushSoon);
    },
  };
}
