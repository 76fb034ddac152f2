// Heartbeats carry the digest of the document, the acknowledgement of frames, and the sender's neighbours.

import { encode } from '../../../shared/relay/codec.ts';
import { GONE_MS } from '../transport.ts';
import type { Digest } from './digest.ts';
import { HEARTBEAT, type Heartbeat } from './messages.ts';
import { isOpen, type Neighbour, type Peer, type Peers } from './peer.ts';
import type { Resync } from './resync.ts';

export interface HeartbeatOptions {
  readonly peers: Peers;
  readonly digest: Digest;
  readonly resync: Resync;
  /** Resolves once the document as it is now is on disk; `null` if it already is. */
  readonly whenDurable: () => Promise<void> | null;
  readonly onSent: () => void;
}

const NO_ACK = { epoch: 0, seq: 0 } as const;
const AGE_UNIT_MS = 100;
/** A longer round trip measures an outage, not the line. */
const MAX_RTT_MS = 3_000;

/** Returns the function that sends a heartbeat. */
export function createHeartbeatSender(options: HeartbeatOptions): (peer: Peer) => void {
  const { peers, digest, resync } = options;
  const awaitingDisk = new WeakSet<Peer>();

  function statusOf(peer: Peer): number {
    const age = Math.ceil((performance.now() - peer.connection.lastHeard) / AGE_UNIT_MS);
    return 4 * age + (isOpen(peer) ? 2 : 0) + (resync.status(peer).equal ? 1 : 0);
  }

  function send(peer: Peer, progress: Pick<Heartbeat, 'digest' | 'ack'>): void {
    const now = performance.now();
    const { connection, heartbeat, sentNeighbours } = peer;
    const others = [...peers.values()].filter(
      (each) => each !== peer && now - each.connection.lastHeard < GONE_MS,
    );
    const message: Heartbeat = {
      ...progress,
      sentAt: now,
      echo: heartbeat?.sentAt ?? 0,
      echoAgeMs: heartbeat ? now - heartbeat.receivedAt : 0,
      queuedBytes: connection.queuedBytes,
      introduced: others.map(({ hello }) => hello).filter(({ client }) => !sentNeighbours.has(client)),
      neighbours: others.map((each) => ({ client: each.hello.client, status: statusOf(each) })),
    };
    peer.sentNeighbours = new Set(others.map(({ hello }) => hello.client));
    connection.send('heartbeat', encode(HEARTBEAT, message));
    options.onSent();
  }

  // Changes that are only in memory are not acknowledged. An extra heartbeat does that once they are saved.
  return (peer) => {
    const progress = { digest: digest.bytes(), ack: peer.acks.received() };
    const saving = options.whenDurable();
    send(peer, saving ? { ...progress, ack: NO_ACK } : progress);
    if (!saving || awaitingDisk.has(peer)) return;
    awaitingDisk.add(peer);
    void saving.then(() => {
      awaitingDisk.delete(peer);
      send(peer, progress);
    });
  };
}

/** Notes the round trip and the neighbours that a heartbeat tells. */
export function noteHeartbeat(peer: Peer, heartbeat: Heartbeat): void {
  const now = performance.now();
  const rttMs = now - heartbeat.echo - heartbeat.echoAgeMs;
  if (heartbeat.echo > 0 && rttMs >= 0 && rttMs < MAX_RTT_MS)
    peer.rttMs = (3 * (peer.rttMs ?? rttMs) + rttMs) / 4;
  peer.heartbeat = { ...heartbeat, receivedAt: now };

  const neighbours = new Map<number, Neighbour>();
  for (const { client, status } of heartbeat.neighbours) {
    const hello =
      heartbeat.introduced.find((each) => each.client === client) ?? peer.neighbours.get(client)?.hello;
    const lastHeard = now - Math.floor(status / 4) * AGE_UNIT_MS;
    if (hello) neighbours.set(client, { hello, lastHeard, isOpen: status % 4 >= 2, equal: status % 2 === 1 });
  }
  peer.neighbours = neighbours;
  for (const client of peer.presence.keys())
    if (client !== peer.hello.client && !neighbours.has(client)) peer.presence.delete(client);
}
