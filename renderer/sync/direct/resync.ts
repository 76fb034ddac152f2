// Anti-entropy. Requests the missing state from each new peer, and again whenever two digests stay different or an update's
// dependencies do not arrive. That repairs every loss, wherever it happened.

import { equalBytes } from '@noble/ciphers/utils.js';
import type * as Y from 'yjs';
import { isEmptyDocument } from '../../../shared/crdt/internals.ts';
import type { BanList } from '../validation/ban-list.ts';
import type { UpdateValidator } from '../validation/update-validator.ts';
import type { Digest } from './digest.ts';
import { isOpen, type Peer, type Peers } from './peer.ts';

export interface SyncStatus {
  /** The peer's document equals ours, or did a moment ago. */
  readonly equal: boolean;
  /** Resyncs do not make them equal. */
  readonly differs: boolean;
}

export interface Resync {
  status(peer: Peer): SyncStatus;
  /** Returns whether the peer's digest equals ours. */
  compare(peer: Peer, digest: Uint8Array): boolean;
  /** We have requested the peer's state and not received it yet. */
  isRequested(peer: Peer): boolean;
  /** The answer to a request, or another large message, is on its way. */
  isReceiving(peer: Peer): boolean;
  answered(peer: Peer): void;
  /** Requests the peer's state at the next tick, as on a new connection. */
  restart(peer: Peer): void;
  noteChange(): void;
  /** Sends the requests that are due. */
  tick(): void;
}

export interface ResyncOptions {
  readonly doc: Y.Doc;
  readonly digest: Digest;
  readonly peers: Peers;
  readonly validator: UpdateValidator;
  readonly banList: BanList;
  readonly request: (peer: Peer, isRepeat: boolean) => void;
}

interface Progress {
  requestedAt: number | null;
  isAnswered: boolean;
  equal: boolean;
  unequalSince: number | null;
  /** Requests since the digests were last equal, and those of them that were made while nobody was typing. */
  retries: number;
  idleRetries: number;
  /** Requests for the dependencies of an update that is still waiting. */
  dependencyRetries: number;
}

const GRACE_MS = 2_000;
/** While people type, digests differ by the updates that are under way. */
const TYPING_GRACE_MS = 10_000;
const TYPING_MS = 1_000;
const MAX_BACKOFF_MS = 60_000;
const ANSWER_TIMEOUT_MS = 10_000;
const MAX_IDLE_RETRIES = 4;
const MAX_DEPENDENCY_RETRIES = 3;
const NO_RETRIES = { unequalSince: null, retries: 0, idleRetries: 0 } as const;

export function createResync({ doc, digest, peers, validator, banList, request }: ResyncOptions): Resync {
  const progress = new WeakMap<Peer, Progress>();
  let changedAt = Number.NEGATIVE_INFINITY;

  function progressOf(peer: Peer): Progress {
    const known = progress.get(peer);
    const state = known ?? {
      ...NO_RETRIES,
      requestedAt: null,
      isAnswered: true,
      equal: false,
      dependencyRetries: 0,
    };
    if (!known) progress.set(peer, state);
    return state;
  }

  function isReceiving(peer: Peer): boolean {
    const { isAnswered, requestedAt } = progressOf(peer);
    return (peer.heartbeat?.queuedBytes ?? 0) > 0 || (!isAnswered && since(requestedAt) < ANSWER_TIMEOUT_MS);
  }

  function isDue(peer: Peer, state: Progress): boolean {
    // An empty document is fetched from one peer at a time, so that not everyone sends all of it.
    if (state.requestedAt === null)
      return !isEmptyDocument(doc) || ![...peers.values()].some((each) => isOpen(each) && isReceiving(each));
    if (!isOpen(peer) || isReceiving(peer) || peer.connection.queuedBytes > 0) return false;
    return lacksDependencies(peer, state) || staysUnequal(peer, state);
  }

  function lacksDependencies(peer: Peer, state: Progress): boolean {
    if ((validator.waitingFor(peer.origin) ?? 0) < GRACE_MS) state.dependencyRetries = 0;
    else if (since(state.requestedAt) >= backoffMs(state.dependencyRetries)) {
      state.dependencyRetries += 1;
      if (state.dependencyRetries <= MAX_DEPENDENCY_RETRIES) return true;
      validator.forget(peer.origin);
      banList.strike(peer.hello, 'changes without ground');
    }
    return false;
  }

  function staysUnequal({ heartbeat }: Peer, state: Progress): boolean {
    const isTyping = since(changedAt) < TYPING_MS;
    if (since(state.unequalSince) <= (isTyping ? TYPING_GRACE_MS : GRACE_MS)) return false;
    if (since(state.requestedAt) < backoffMs(state.retries - 1)) return false;
    digest.recount();
    if (heartbeat && equalBytes(heartbeat.digest, digest.bytes())) return false;
    state.retries += 1;
    if (!isTyping) state.idleRetries += 1;
    return true;
  }

  return {
    status: (peer) => {
      const { equal, idleRetries } = progressOf(peer);
      return { equal, differs: idleRetries >= MAX_IDLE_RETRIES };
    },
    compare: (peer, theirs) => {
      const state = progressOf(peer);
      if (equalBytes(theirs, digest.bytes())) {
        Object.assign(state, NO_RETRIES, { equal: true });
        return true;
      }
      state.unequalSince ??= performance.now();
      if (since(state.unequalSince) >= GRACE_MS) state.equal = false;
      return false;
    },
    isRequested: (peer) => !progressOf(peer).isAnswered,
    isReceiving,
    answered: (peer) => {
      progressOf(peer).isAnswered = true;
    },
    restart: (peer) => void progress.delete(peer),
    noteChange: () => {
      changedAt = performance.now();
    },
    tick: () => {
      for (const peer of peers.values()) {
        const state = progressOf(peer);
        if (!isDue(peer, state)) continue;
        request(peer, state.requestedAt !== null);
        state.requestedAt = performance.now();
        state.isAnswered = false;
      }
    },
  };
}

function since(time: number | null): number {
  return time === null ? 0 : performance.now() - time;
}

function backoffMs(retries: number): number {
  return Math.min(MAX_BACKOFF_MS, GRACE_MS * 2 ** Math.max(0, retries));
}
