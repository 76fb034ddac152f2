// Chooses the token for each attempt to connect: the one that the server last accepted, and after a refusal each of the others
// that this device knows for that server, in turn.

import { secured, serverOf, splitToken, withToken } from '../../platform/relay-token.ts';
import type { Settings } from '../../storage/settings.ts';
import type { Dialler } from '../../sync/open-socket.ts';
import { noteToken, TOKENS } from './relay-tokens.ts';

export async function createDialler(settings: Settings): Promise<Dialler> {
  let [tokens, { relay: typed }] = await Promise.all([settings.get(TOKENS), settings.get('preferences')]);
  /** Servers with their refused tokens, the latest refusal last. */
  const refused = new Set<string>();
  const listeners = new Set<() => void>();
  const notify = (): void => {
    for (const listener of [...listeners]) listener();
  };
  settings.watch(TOKENS, (next) => {
    if (JSON.stringify(next) === JSON.stringify(tokens)) return;
    tokens = next;
    refused.clear();
    notify();
  });
  settings.watch('preferences', ({ relay }) => {
    if (relay === typed) return;
    typed = relay;
    notify();
  });

  /** The first token that was never refused, or else the one whose refusal is longest ago. */
  function choose(address: string): { readonly token: string; readonly key: string } {
    const server = serverOf(address);
    const { accepted, offered } = tokens[server] ?? {};
    const own = splitToken(address).token;
    const inSettings = serverOf(typed) === server ? splitToken(typed).token : '';
    const known = [accepted, own, offered, inSettings].flatMap((token) => token || []);
    const rank = (token: string): number => [...refused].indexOf(`${server} ${token}`);
    const [token = ''] = known.toSorted((a, b) => rank(a) - rank(b));
    return { token, key: `${server} ${token}` };
  }

  return {
    dial: (address) => {
      const { token, key } = choose(address);
      const url = withToken(secured(address), token);
      return {
        url,
        onAccepted: () => {
          if (refused.delete(key)) notify();
          noteToken(settings, url, 'accepted').catch(console.warn);
        },
        onRefused: () => {
          refused.delete(key);
          refused.add(key);
          return !refused.has(choose(address).key);
        },
      };
    },
    onNewToken: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
