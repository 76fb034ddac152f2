import { useMemo } from 'react';
import { useSetting } from '../library/use-setting.ts';
import { useServices } from '../services.tsx';
import { currentAddress, noteToken, TOKENS } from './relay-tokens.ts';

export interface KnownTokens {
  readonly isKnown: boolean;
  /** The address with the token that its server last accepted. */
  current(relay: string): string;
  /** An invite or a code with the current form of each of its addresses. */
  withCurrent<T extends { readonly relays: readonly string[] }>(code: T): T;
  /** Remembers the token of an address that its server has just accepted. */
  accept(relay: string): Promise<void>;
}

export function useRelayTokens(): KnownTokens {
  const { settings } = useServices().library;
  const [tokens, isKnown] = useSetting(TOKENS);
  const stored = isKnown ? tokens : null;
  return useMemo(() => {
    const current = (relay: string): string => currentAddress(relay, stored ?? {});
    return {
      isKnown: stored !== null,
      current,
      withCurrent: (code) => ({ ...code, relays: [...new Set(code.relays.map(current))] }),
      accept: (relay) => noteToken(settings, relay, 'accepted'),
    };
  }, [settings, stored]);
}
