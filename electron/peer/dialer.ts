// Dials other computers for as long as somebody waits for them, one attempt at a time for each. Most are switched off, so
// searches of the network back off. In between, only the node at which that computer would announce itself is asked.

import type { Duplex } from 'node:stream';
import { exponentialBackoff } from '../../shared/base/backoff.ts';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { DialFailure } from '../../shared/ipc/contract.ts';
import type { DhtNode } from './hyperdht.ts';
import { PUNCH_DEFERRED } from './random-punches.ts';

const FIRST_RETRY_MS = 250;
const MAX_RETRY_MS: Record<DialFailure, number> = { absent: 3_000, 'no-route': 15_000 };
const SEARCH_MS = { first: 2_000, max: 120_000 } as const;
/** A deferred punch is asked for this often. It counts as failed only after a quarter of an hour without a turn. */
const DEFERRED = { retryMs: 3_000, max: 300 } as const;
/** The backoff and the failure outlast a client that hangs up and tries again. */
const LINGER_MS = 5_000;
/** hyperdht's codes for a handshake that nobody answered. Its other errors come from hole punching. */
const UNANSWERED: readonly unknown[] = ['PEER_NOT_FOUND', 'PEER_CONNECTION_FAILED'];

type OnStream = (stream: Duplex) => void;

export interface Dialer {
  /** Calls `onStream` once, whenever the computer with this key is reached. Urgent requests are served first. */
  request(key: string, isUrgent: boolean, onStream: OnStream): Dispose;
  /** Starts all attempts again on this node, or suspends them. */
  use(node: Pick<DhtNode, 'dial'> | null): void;
}

interface Target {
  waiting: OnStream[];
  /** Cancels the attempt or the pause that is under way. */
  cancel: Dispose | null;
  forget?: ReturnType<typeof setTimeout>;
}

interface Backoff {
  readonly failure: DialFailure | null;
  readonly repeats: number;
  readonly deferrals: number;
  readonly searches: number;
  readonly searchAt: number;
}

const FRESH: Backoff = { failure: null, repeats: 0, deferrals: 0, searches: 0, searchAt: 0 };

export function createDialer(onFailure: (key: string, failure: DialFailure | null) => void): Dialer {
  const targets = new Map<string, Target>();
  let node: Pick<DhtNode, 'dial'> | null = null;

  function attempt(key: string, target: Target, before: Backoff): void {
    target.cancel = null;
    if (node === null) return;
    const search = before.failure !== 'absent' || performance.now() >= before.searchAt;
    const stream = node.dial(Buffer.from(key, 'hex'), search);
    let failure: DialFailure = 'absent';
    let isDeferred = false;
    const retry = (next: Backoff, pauseMs: number): void => {
      const timer = setTimeout(() => attempt(key, target, next), pauseMs);
      target.cancel = () => clearTimeout(timer);
    };
    const deferred = (): void => {
      // The computer has answered, so it is not absent. Punches that did fail still count.
      if (before.failure === 'absent') onFailure(key, null);
      retry(
        { ...(before.failure === 'absent' ? FRESH : before), deferrals: before.deferrals + 1 },
        DEFERRED.retryMs,
      );
    };
    const opened = (): void => {
      stream.off('close', failed);
      target.cancel = null;
      onFailure(key, null);
      const onStream = target.waiting.shift();
      if (onStream) onStream(stream);
      else stream.destroy();
      if (target.waiting.length > 0) attempt(key, target, FRESH);
    };
    const failed = (): void => {
      if (isDeferred && before.deferrals < DEFERRED.max) return void deferred();
      const repeats = failure === before.failure ? before.repeats + 1 : 0;
      // One failed hole punch is often bad luck.
      onFailure(key, failure === 'absent' || repeats > 0 ? failure : null);
      const searchAt =
        performance.now() + exponentialBackoff(before.searches, SEARCH_MS.first, SEARCH_MS.max);
      const next = {
        ...before,
        failure,
        repeats,
        deferrals: isDeferred ? before.deferrals : 0,
        ...(search && { searchAt, searches: before.searches + 1 }),
      };
      retry(next, exponentialBackoff(repeats, FIRST_RETRY_MS, MAX_RETRY_MS[failure]));
    };
    stream.once('open', opened).once('close', failed);
    stream.on('error', ({ code }: NodeJS.ErrnoException) => {
      isDeferred = code === PUNCH_DEFERRED;
      if (!UNANSWERED.includes(code)) failure = 'no-route';
    });
    target.cancel = () => void stream.off('open', opened).off('close', failed).destroy();
  }

  return {
    request(key, isUrgent, onStream) {
      const target = targets.get(key) ?? { waiting: [], cancel: null };
      targets.set(key, target);
      target.waiting[isUrgent ? 'unshift' : 'push'](onStream);
      if (target.cancel === null) attempt(key, target, FRESH);
      return () => {
        target.waiting = target.waiting.filter((other) => other !== onStream);
        clearTimeout(target.forget);
        target.forget = setTimeout(() => {
          if (target.waiting.length > 0 || targets.get(key) !== target) return;
          target.cancel?.();
          targets.delete(key);
          onFailure(key, null);
        }, LINGER_MS);
      };
    },
    use(next) {
      node = next;
      for (const [key, target] of targets) {
        target.cancel?.();
        target.cancel = null;
        onFailure(key, null);
        if (target.waiting.length > 0) attempt(key, target, FRESH);
      }
    },
  };
}
