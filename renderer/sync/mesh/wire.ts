// One link and what the mesh knows of its other end.

import { TokenBucket } from '../../../shared/base/token-bucket.ts';
import type { Hello, Link } from '../link/link-types.ts';
import type { PeerChange } from '../validation/peer-change.ts';
import type { Peer } from '../y-webrtc/peer.ts';
import { type AckTracker, createAckTracker } from './ack-tracker.ts';
import { writeFrame } from './frame.ts';
import type { ListedPeer } from './heartbeat-message.ts';
import type { Lane } from './outbox.ts';

const PRESENCE_PER_SECOND = 20;
const ASKS_PER_SECOND = 0.5;
const BURST = 2;

export interface Wire extends Lane {
  readonly peer: Peer;
  /** `null`: closed, or never made. */
  link: Link | null;
  /** Set while the link is proven. */
  open: { readonly hello: Hello; readonly change: PeerChange } | null;
  /** y-webrtc is sending what it sends on a new connection. */
  opening: boolean;
  readonly acks: AckTracker;
  /** Whom the other end knows, by client. */
  listed: ReadonlyMap<number, ListedPeer>;
  /** Introduced by the other end, and to it. */
  readonly names: Map<number, Hello>;
  readonly introduced: Set<number>;
  readonly sync: SyncState;
  readonly mayAsk: TokenBucket;
  readonly maySendPresence: TokenBucket;
  /** Frames go out over it. `version`: own changes that are in them. */
  post(parts: readonly Uint8Array[], version: number | null, whole?: boolean): void;
}

/** How the two documents stand to each other. */
export interface SyncState {
  /** When we asked for everything, while there is no answer; `null`: nothing is open. */
  askedAt: number | null;
  /** Asking waits for the answer of another link. */
  wants: boolean;
  digest: Uint8Array | null;
  equal: boolean;
  unequalSince: number | null;
  /** Bytes that the other end says are on their way to us. */
  arriving: number;
  nextAskAt: number;
  backoffMs: number;
  /** How often all was asked for since they were equal, with nobody writing, and did not make them so. */
  failedResyncs: number;
  /** Asked already for what waiting changes build on. */
  askedForDependencies: boolean;
}

export function createWire(
  peer: Peer,
  now: () => number,
  version: () => number,
  onPost: (bytes: number) => void,
): Wire {
  const wire: Wire = {
    peer,
    link: null,
    open: null,
    opening: false,
    acks: createAckTracker(),
    listed: new Map(),
    names: new Map(),
    introduced: new Set(),
    sync: freshSync(),
    mayAsk: new TokenBucket(5, ASKS_PER_SECOND, now),
    maySendPresence: new TokenBucket(PRESENCE_PER_SECOND * BURST, PRESENCE_PER_SECOND, now),
    post: (parts, version, whole = false) => {
      if (!wire.link || !wire.open) return;
      const bytes = writeFrame(wire.acks.stamp(version, whole), parts);
      if (wire.link.send('frame', bytes)) onPost(bytes.byteLength);
    },
    send: (parts, changes) => wire.post(parts, changes ? version() : null),
    skip: () => wire.acks.skip(),
  };
  return wire;
}

function freshSync(): SyncState {
  return {
    askedAt: null,
    wants: false,
    digest: null,
    equal: false,
    unequalSince: null,
    arriving: 0,
    nextAskAt: 0,
    backoffMs: 0,
    failedResyncs: 0,
    askedForDependencies: false,
  };
}

/** The link opened, for the first time or again: nothing that was agreed before holds. */
export function reopenWire(wire: Wire, hello: Hello, change: PeerChange): void {
  wire.open = { hello, change };
  wire.acks.reopen();
  wire.introduced.clear();
  wire.listed = new Map();
  Object.assign(wire.sync, freshSync());
}

/** Where a change that came over `source` still has to go: never back, nor to those whom the sender reaches itself. */
export function onwards(wires: Iterable<Wire>, source: PeerChange): Wire[] {
  const all = [...wires].filter(({ open }) => open !== null);
  const listed = all.find(({ open }) => open?.change === source)?.listed;
  return all.filter(
    ({ open }) =>
      open && open.hello.session !== source.from.session && !listed?.get(open.hello.client)?.direct,
  );
}
