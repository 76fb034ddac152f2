import { useEffect, useState } from 'react';
import { isProxyProblem, type ProxyProblem } from '../../../../shared/relay/probe.ts';
import { diagnoseRelay } from '../../../platform/check-relay.ts';
import { type OwnPage, ownPage } from '../../../platform/invite-address.ts';
import { splitToken } from '../../../platform/relay-setting.ts';
import { useServices } from '../../../session/services.tsx';

export interface MeetingPoint {
  /** The server of this page, if it is one; `null` in the desktop app. */
  readonly own: OwnPage | null;
  /** Whether that server is a relay: it has to answer as one. `no-word`: it is, for those who know its word. */
  readonly ownState: 'none' | 'asking' | 'answers' | 'no-word' | 'no-relay' | ProxyProblem;
  readonly askAgain: () => void;
}

/** Finds out whether the server that this page came from is a place to meet, with the token of `stored` if that names it. */
export function useOwnServer(stored = ''): MeetingPoint {
  const [own] = useState(ownPage);
  const [ownState, setState] = useState<MeetingPoint['ownState']>(own ? 'asking' : 'none');
  const { probeRelay } = useServices().host;
  const [round, setRound] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a further round asks again
  useEffect(() => {
    if (!own) return;
    const stop = new AbortController();
    diagnoseRelay(
      splitToken(stored).address === own.relay ? stored : own.relay,
      stop.signal,
      probeRelay,
    ).then(({ state }) => {
      if (!stop.signal.aborted)
        setState(state === 'answers' || state === 'no-word' || isProxyProblem(state) ? state : 'no-relay');
    });
    return () => stop.abort();
  }, [own, stored, probeRelay, round]);
  return { own, ownState, askAgain: () => setRound(round + 1) };
}
