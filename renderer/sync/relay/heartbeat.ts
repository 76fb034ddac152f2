// The JSON in a heartbeat: the sender's presence, and beside it facts for the transport.

import { asObject, isText, parseObject } from '../direct/json.ts';
import { GONE_MS } from '../transport.ts';

export interface HeartbeatBody {
  /** Not validated. */
  readonly state: unknown;
  /** The next heartbeat follows within this time. */
  readonly nextMs: number;
  readonly peerId: string | undefined;
  /** The sender knows the receiver already. */
  readonly isReply: boolean;
}

/** The least and the most time between the heartbeats of a quiet reader. */
export const QUIET_MS = { min: 15_000, max: 600_000 } as const;
/** A hidden tab's timers may run only once a minute. */
const HIDDEN_MS = 60_000;
const MAX_PEER_ID = 64;

export function writeHeartbeat({ state, nextMs, peerId, isReply }: HeartbeatBody): string {
  return JSON.stringify({ ...asObject(state), _: [nextMs, peerId, Number(isReply)] });
}

export function readHeartbeat(json: string): HeartbeatBody {
  const { _: facts, ...state } = parseObject(json) ?? {};
  const [nextMs, peerId, reply]: unknown[] = Array.isArray(facts) ? facts : [];
  return {
    state,
    nextMs: typeof nextMs === 'number' && nextMs > 0 ? Math.min(nextMs, QUIET_MS.max) : 0,
    peerId: isText(peerId, MAX_PEER_ID) ? peerId : undefined,
    isReply: reply === 1,
  };
}

export function isQuiet({ nextMs }: Pick<HeartbeatBody, 'nextMs'>): boolean {
  return nextMs >= QUIET_MS.min;
}

/** The silence after which the sender has left, although the relay has not said so. */
export function goneAfter({ nextMs }: Pick<HeartbeatBody, 'nextMs'>): number {
  return isQuiet({ nextMs }) ? 2 * nextMs + HIDDEN_MS : GONE_MS;
}
