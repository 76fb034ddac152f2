// A relay as a transport of an open meeting: adds presence and clock datagrams to the replication of its log.

import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import type { Awareness } from 'y-protocols/awareness';
import { createStore } from 'zustand/vanilla';
import { throttle } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { readFileMessage } from '../blobs/file-message.ts';
import {
  type DatagramListener,
  GONE_MS,
  type Hello,
  type RemotePeer,
  type StoreProblem,
  type Transport,
  type TransportState,
} from '../transport.ts';
import { orNull } from './cipher.ts';
import type { Ephemeral } from './payloads.ts';
import { MAX_ANNOUNCED_FILES } from './payloads.ts';
import type { RoomLog } from './room-log.ts';

/** A document that is being kept equal to one relay's log. */
export interface Replica extends Pick<Transport, 'files' | 'onCatchUp'> {
  readonly address: string;
  readonly log: RoomLog;
  /** The relay writes to a disk, and not to this computer's. */
  readonly isOtherDisk: boolean;
  /** Another device has said that its disk has this device's changes. */
  isCopied(): boolean;
  /** The log position that includes all of this device's changes and files; `null` while some are unsent. */
  sentSeq(): number | null;
  /** How far the log is on this device's disk. */
  savedSeq(): number;
  problem(): StoreProblem | null;
}

export interface RelayTransportOptions {
  readonly hello: Hello;
  readonly awareness: Awareness;
  /** Someone depends on the relay for our presence, so changes do not wait for the next heartbeat. */
  readonly isUrgent: () => boolean;
  /** The relay is this computer's own stand-in, and nobody is known to use it. It then counts as no connection. */
  readonly isUnvisited?: () => boolean;
}

type Heartbeat = Extract<Ephemeral, { type: 'heartbeat' }>;
type Subscriber = Heartbeat & {
  readonly lastHeard: number;
  readonly activeAt: number;
  readonly state: unknown;
  readonly files?: readonly string[];
};

const TICK_MS = 500;
const PUBLISH_MS = 100;
/** Every heartbeat goes to everyone, so large meetings send fewer. */
const HEARTBEAT_MS = { small: 900, large: 2_400 } as const;
const LARGE = 12;
const OVERDUE_MS = 2_000;
const MAX_PEERS = 500;

export function createRelayTransport(
  replica: Replica,
  { hello, awareness, isUrgent, isUnvisited }: RelayTransportOptions,
): Transport & { readonly dispose: Dispose } {
  const { log } = replica;
  /** By the relay's connection id. */
  const peers = new Map<string, Subscriber>();
  const datagramListeners = new Set<DatagramListener>();
  let sentAt = 0;
  let liveAt = Number.POSITIVE_INFINITY;
  let ownFiles: readonly string[] = [];
  /** As of the last time that nothing was unsent, so that peers do not appear to fall behind with every key. */
  let sentSeq = Number.POSITIVE_INFINITY;
  const publishSoon = throttle(() => state.setState(read()), PUBLISH_MS);
  const state = createStore<TransportState>(read);

  function interval(): number {
    return HEARTBEAT_MS[peers.size > LARGE ? 'large' : 'small'];
  }

  function isUnused(): boolean {
    return peers.size === 0 && isUnvisited?.() === true;
  }

  function describe({ hello, lastHeard, savedSeq, state, activeAt, files }: Subscriber): RemotePeer {
    const equal = savedSeq >= sentSeq && replica.problem() === null;
    return {
      hello,
      lastHeard,
      equal,
      link: performance.now() - lastHeard > interval() + OVERDUE_MS ? 'suspect' : 'open',
      path: 'server',
      files,
      presence: { state, activeAt },
      rttMs: null,
      differs: false,
    };
  }

  function read(): TransportState {
    const sent = replica.sentSeq();
    sentSeq = sent ?? sentSeq;
    const others = [...peers.values()].map(describe);
    const isElsewhere =
      replica.isOtherDisk ||
      replica.isCopied() ||
      others.some((peer) => peer.equal && peer.hello.device !== hello.device);
    // Others need time to answer the first heartbeat. A newcomer who seemed alone would impose its own clock on them.
    const members = peers.size > 0 || performance.now() - liveAt > OVERDUE_MS ? peers.size + 1 : null;
    return {
      relays: log.live && !isUnused() ? [{ url: replica.address, state: 'up', members }] : [],
      peers: others,
      dropped: [],
      unsent: sent !== null && isElsewhere ? 0 : 1,
      digest: '',
      forwarded: log.live && !isUnused(),
      problem: isUnused() ? null : replica.problem(),
    };
  }

  function sendHeartbeat(to?: string): void {
    if (to === undefined) sentAt = performance.now();
    const presence = JSON.stringify(awareness.getLocalState());
    log.send({ type: 'heartbeat', hello, presence, savedSeq: replica.savedSeq() }, to);
  }

  function announceFiles(to?: string): void {
    log.send(
      { type: 'files', hashes: ownFiles.slice(-MAX_ANNOUNCED_FILES).map((file) => hexToBytes(file)) },
      to,
    );
  }

  function sendFileMessage(session: string, bytes: Uint8Array): boolean {
    if (!replica.files.send(session, bytes)) return false;
    const message = readFileMessage(bytes);
    if (message?.kind === 'have') {
      ownFiles = message.files;
      announceFiles();
    }
    return true;
  }

  function sendIfDue(): void {
    if (performance.now() - sentAt >= interval()) sendHeartbeat();
  }

  function receive(heartbeat: Heartbeat, from: string): void {
    const known = peers.get(from);
    const { session } = heartbeat.hello;
    if (session === hello.session || (!known && peers.size >= MAX_PEERS)) return;
    const lastHeard = performance.now();
    const changed = known?.presence !== heartbeat.presence;
    if (!known) {
      // A session that reconnected replaces its old connection.
      for (const [id, other] of peers) if (other.hello.session === session) peers.delete(id);
      sendHeartbeat(from);
      if (ownFiles.length > 0) announceFiles(from);
    }
    const { state, activeAt } =
      known && !changed
        ? known
        : { state: orNull((): unknown => JSON.parse(heartbeat.presence)), activeAt: lastHeard };
    peers.set(from, { ...known, ...heartbeat, lastHeard, state, activeAt });
    if (changed) publishSoon();
    // Browsers throttle the timers of hidden tabs, but not their messages.
    sendIfDue();
  }

  function remove(peer: string): void {
    if (peers.delete(peer)) publishSoon();
  }

  function onAwareness({ updated }: { readonly updated: readonly number[] }): void {
    if (updated.includes(awareness.clientID) && isUrgent()) sendHeartbeat();
  }

  const timer = setInterval(() => {
    for (const [id, { lastHeard }] of peers) if (performance.now() - lastHeard > GONE_MS) peers.delete(id);
    if (isUnused() && state.getState().relays.length === 0) return;
    sendIfDue();
    state.setState(read());
  }, TICK_MS);
  awareness.on('change', onAwareness);
  log.listen({
    onLive: () => {
      liveAt = performance.now();
      sendHeartbeat();
      state.setState(read());
    },
    onEphemeral: (message, from) => {
      if (message.type === 'heartbeat') return receive(message, from);
      if (message.type === 'goodbye') return remove(from);
      const peer = peers.get(from);
      if (!peer) return;
      if (message.type === 'files')
        peers.set(from, { ...peer, files: message.hashes.map((hash) => bytesToHex(hash)) });
      else if (message.type === 'datagram')
        for (const listener of datagramListeners) listener(peer.hello.session, message.bytes.slice());
    },
    onPeerLeft: remove,
  });

  return {
    state,
    files: { ...replica.files, send: sendFileMessage },
    onCatchUp: replica.onCatchUp,
    sendDatagram: (session, bytes) => {
      const [to] = [...peers].find(([, peer]) => peer.hello.session === session) ?? [];
      if (to !== undefined) log.send({ type: 'datagram', bytes }, to);
      return to !== undefined;
    },
    onDatagram: (listener) => {
      datagramListeners.add(listener);
      return () => datagramListeners.delete(listener);
    },
    dispose: () => {
      log.send({ type: 'goodbye' });
      clearInterval(timer);
      publishSoon.cancel();
      awareness.off('change', onAwareness);
    },
  };
}
