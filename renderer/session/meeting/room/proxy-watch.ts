// Finds out whether a proxy is why no relay of an open meeting connects. It asks nothing while one does.

import { isProxyProblem, type ProbeAnswer, type ProxyProblem } from '../../../../shared/relay/probe.ts';
import type { Host } from '../../../platform/host.ts';

export interface ProxyWatch {
  problem(): ProxyProblem | null;
  /** `failing` are the relays to ask, or `null` when there is nothing to explain. `at` is monotonic. */
  look(failing: readonly string[] | null, at: number): Promise<void>;
}

/** Longer than the five seconds by which Chromium delays a WebSocket after many have failed. */
export const PROBE_EVERY_MS = 8_000;

export function watchProxy(host: Pick<Host, 'probeRelay'>, reconnect: () => void): ProxyWatch {
  let outage: { askedAt: number; answers?: readonly ProbeAnswer[]; problem?: ProxyProblem | null } | null =
    null;
  return {
    problem: () => outage?.problem ?? null,
    look: async (failing, at) => {
      if (!failing) outage = null;
      if (!failing || !host.probeRelay || (outage && at - outage.askedAt < PROBE_EVERY_MS)) return;
      const current = { ...outage, askedAt: at };
      outage = current;
      const answers = await Promise.all(failing.map(host.probeRelay));
      if (outage !== current) return;
      const isUp = answers.includes('relay');
      // A relay that has only just come back gets one interval to accept a WebSocket.
      const isBlocked = isUp && current.answers?.includes('relay');
      current.problem = isBlocked
        ? 'no-websocket'
        : (answers.find((answer) => isProxyProblem(answer)) ?? null);
      current.answers = answers;
      if (isUp && !isBlocked) reconnect();
    },
  };
}
