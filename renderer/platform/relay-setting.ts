// A sync server as people enter it: an address and a token.

import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import { isRelayAddress } from '../../shared/invite/relay-address.ts';
import { isProxyProblem } from '../../shared/relay/probe.ts';
import { awaitRelay, proxyWords, type Wait } from './check-relay.ts';
import type { Host } from './host.ts';
import { splitToken, withToken } from './relay-token.ts';

export const EXAMPLE_ADDRESS = 'quorum.example.org';

export type RelaySetting =
  | { readonly ok: true; readonly relay: string }
  | { readonly ok: false; readonly problem: string };

/**
 * A relay's address as people write it: `relay.example.org` is meant as `wss://relay.example.org/signal`, and the address
 * of the page that it serves as the relay beside that page. '' is no relay. A `token` replaces one in the address.
 */
export function readRelaySetting(text: string, token = ''): RelaySetting {
  const plain = text.trim();
  if (plain === '') return { ok: true, relay: '' };
  const withScheme = /^[a-z][a-z0-9+.-]*:\/\//i.test(plain) ? plain : `wss://${plain}`;
  // A socket's own path stays. That of a page is a folder, with or without its last slash.
  const folder = /^wss?:/i.test(plain)
    ? /^(wss?:\/\/[^/?]+(?:\/[^?]*(?=\/))?)\/?(?=\?|$)/i
    : /^(wss?:\/\/[^/?]+[^?]*?)(?:\/(?:signal|index\.html))?\/?(?=\?|$)/i;
  const socket = withScheme
    .replace(/^http(s?):/i, 'ws$1:')
    .replace(/#.*$/s, '')
    .replace(folder, '$1/signal');
  if (!isRelayAddress(socket))
    return { ok: false, problem: t('settings.server.invalid', { example: EXAMPLE_ADDRESS }) };
  if (token.trim() === '') return { ok: true, relay: socket };
  const relay = withToken(socket, token.trim());
  return isRelayAddress(relay) ? { ok: true, relay } : { ok: false, problem: t('settings.server.longToken') };
}

export interface ServerProblem {
  readonly problem: string;
  readonly needsToken?: boolean;
}

const PROBLEMS = {
  unreachable: 'share.move.unreachable',
  silent: 'share.move.notAServer',
  'no-word': 'share.move.needsToken',
  blocked: 'share.move.insecure',
} as const;

/** The relay's address, once it has answered and accepted the token. `current` supplies one where none is given. Rejects with a HostError. */
export async function verifyServer(
  host: Pick<Host, 'allowRelays' | 'probeRelay'>,
  text: string,
  token: string,
  wait: Wait,
  current: (relay: string) => string = (relay) => relay,
): Promise<Result<string, ServerProblem>> {
  const read = readRelaySetting(text, token);
  if (!read.ok) return fail({ problem: read.problem });
  const isGiven = splitToken(read.relay).token !== '';
  const relay = isGiven ? read.relay : current(read.relay);
  await host.allowRelays([relay]);
  const { state } = await awaitRelay(relay, wait, host.probeRelay);
  if (state === 'answers') return ok(relay);
  if (isProxyProblem(state)) return fail({ problem: proxyWords(state) });
  const needsToken = state === 'no-word';
  const isWrong = needsToken && isGiven;
  return fail({ problem: t(isWrong ? 'settings.server.wrongToken' : PROBLEMS[state]), needsToken });
}
