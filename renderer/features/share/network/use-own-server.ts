import { useEffect, useState } from 'react';
import { isProxyProblem, type ProxyProblem } from '../../../../shared/relay/probe.ts';
import { diagnoseRelay } from '../../../platform/check-relay.ts';
import { type OwnPage, ownPage } from '../../../platform/invite-address.ts';
import { asKnown } from '../../../platform/relay-token.ts';
import { useRelayTokens } from '../../../session/access/use-relay-tokens.ts';
import { useServices } from '../../../session/services.tsx';

export interface MeetingPoint {
  /** The server of this page, if it is one; `null` in the desktop app. */
  readonly own: OwnPage | null;
  /** Whether that server is a relay: it has to answer as one. `no-word`: it is, for those who know its word. */
  readonly ownState: 'none' | 'asking' | 'answers' | 'no-word' | 'no-relay' | ProxyProblem;
  /** The address of this page's relay, with the token that it accepted; `null` unless it answers. */
  readonly verified: string | null;
  readonly askAgain: () => void;
}

/** Finds out whether the server that this page came from is a place to meet, with a remembered token or that of `stored`. */
export function useOwnServer(stored = ''): MeetingPoint {
  const [own] = useState(ownPage);
  const [found, setFound] = useState<Pick<MeetingPoint, 'ownState' | 'verified'>>({
    ownState: own ? 'asking' : 'none',
    verified: null,
  });
  const { probeRelay } = useServices().host;
  const { isKnown, current, accept } = useRelayTokens();
  const [round, setRound] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a further round asks again
  useEffect(() => {
    if (!own || !isKnown) return;
    const stop = new AbortController();
    const ask = async ([relay = '', ...others]: readonly string[]): Promise<void> => {
      const { state } = await diagnoseRelay(relay, stop.signal, probeRelay);
      if (stop.signal.aborted) return;
      if (state === 'no-word' && others.length > 0) return ask(others);
      const isRelay = state === 'answers' || state === 'no-word' || isProxyProblem(state);
      setFound({ ownState: isRelay ? state : 'no-relay', verified: state === 'answers' ? relay : null });
      if (state === 'answers') await accept(relay);
    };
    ask([...new Set([current(own.relay), asKnown(own.relay, [stored])])]).catch(console.warn);
    return () => stop.abort();
  }, [own, stored, probeRelay, isKnown, current, accept, round]);
  return { own, ...found, askAgain: () => setRound(round + 1) };
}
