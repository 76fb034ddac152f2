// What is known about an authenticated peer. It starts afresh with each connection.

import { TokenBucket } from '../../../shared/base/token-bucket.ts';
import type { Hello } from '../transport.ts';
import { PeerChange } from '../validation/peer-change.ts';
import { type Acks, createAcks } from './acks.ts';
import type { Connection } from './connection.ts';
import type { Heartbeat, PresenceEntry } from './messages.ts';

/** Someone to whom a peer has a link. */
export interface Neighbour {
  readonly hello: Hello;
  readonly lastHeard: number;
  readonly isOpen: boolean;
  /** Its document equals that peer's. */
  readonly equal: boolean;
}

export interface Presence {
  readonly entry: PresenceEntry;
  readonly state: unknown;
  /** When the state last changed. */
  readonly activeAt: number;
}

export interface Peer {
  readonly hello: Hello;
  readonly connection: Connection;
  /** The Yjs origin of its updates. */
  readonly origin: PeerChange;
  readonly acks: Acks;
  /** Limits how often it may request the whole document. */
  readonly requests: TokenBucket;
  /** Updates that wait for the next frame. */
  readonly outbox: Uint8Array[];
  /** A spare link of a large meeting. We send no update, presence or heartbeat on it. */
  isQuiet: boolean;
  /** In a large meeting: it depends on us for what a relay brings. */
  lacksRelay: boolean;
  /** Its last heartbeat. */
  heartbeat: (Heartbeat & { readonly receivedAt: number }) | null;
  rttMs: number | null;
  /** This and the next three are keyed by Yjs client id. */
  neighbours: ReadonlyMap<number, Neighbour>;
  /** Its own and that of its neighbours, as it has sent them. */
  readonly presence: Map<number, Presence>;
  /** What our last heartbeat listed, and the presence that we last sent. */
  sentNeighbours: ReadonlySet<number>;
  sentPresence: ReadonlyMap<number, PresenceEntry>;
}

/** By session. */
export type Peers = ReadonlyMap<string, Peer>;

const SUSPECT_AFTER_MS = 3_000;
const REQUESTS = { burst: 5, perSecond: 0.5 } as const;

export function createPeer(hello: Hello, connection: Connection, epoch: number, previous?: Peer): Peer {
  return {
    hello,
    connection,
    origin: new PeerChange(hello),
    acks: createAcks(epoch),
    requests: new TokenBucket(REQUESTS.burst, REQUESTS.perSecond, () => performance.now()),
    outbox: [],
    isQuiet: false,
    lacksRelay: false,
    heartbeat: null,
    rttMs: null,
    neighbours: new Map(),
    presence: previous?.presence ?? new Map(),
    sentNeighbours: new Set(),
    sentPresence: new Map(),
  };
}

/** We hear the peer, and it hears us. */
export function isOpen({ connection, heartbeat }: Peer): boolean {
  const silentMs = Math.max(performance.now() - connection.lastHeard, heartbeat?.echoAgeMs ?? 0);
  return silentMs < SUSPECT_AFTER_MS && !connection.isClosed;
}

/** Whether what comes from `source` must be forwarded to `target`, which has no link to it. */
export function needsForwarding(source: Peer, target: Peer): boolean {
  return source !== target && !source.neighbours.get(target.hello.client)?.isOpen;
}
