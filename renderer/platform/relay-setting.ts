// A sync server as people enter it: an address and a token.

import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import { isRelayAddress } from '../../shared/invite/relay-address.ts';
import { isProxyProblem } from '../../shared/relay/probe.ts';
import { awaitRelay, proxyWords, type Wait } from './check-relay.ts';
import type { Host } from './host.ts';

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
  const socket = withScheme
    .replace(/^http(s?):/i, 'ws$1:')
    .replace(/#.*$/s, '')
    .replace(/^(wss?:\/\/[^/?]+)(?:(\/[^?]*)?\/)?(?=\?|$)/i, '$1$2/signal');
  if (!isRelayAddress(socket))
    return { ok: false, problem: t('settings.server.invalid', { example: EXAMPLE_ADDRESS }) };
  if (token.trim() === '') return { ok: true, relay: socket };
  const { address } = splitToken(socket);
  const relay = `${address}${address.includes('?') ? '&' : '?'}${new URLSearchParams({ token: token.trim() })}`;
  return isRelayAddress(relay) ? { ok: true, relay } : { ok: false, problem: t('settings.server.longToken') };
}

export function splitToken(relay: string): { readonly address: string; readonly token: string } {
  const [, address = relay, query = ''] = /^(.*)[?&](token=[^&]*)$/.exec(relay) ?? [];
  // A token has no spaces: they were typed as the `+` of base64.
  return { address, token: (new URLSearchParams(query).get('token') ?? '').replaceAll(' ', '+') };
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

/** The relay's address, once it has answered and accepted the token. Rejects with a HostError. */
export async function verifyServer(
  host: Pick<Host, 'allowRelays' | 'probeRelay'>,
  text: string,
  token: string,
  wait: Wait,
): Promise<Result<string, ServerProblem>> {
  const read = readRelaySetting(text, token);
  if (!read.ok) return fail({ problem: read.problem });
  await host.allowRelays([read.relay]);
  const { state } = await awaitRelay(read.relay, wait, host.probeRelay);
  if (state === 'answers') return ok(read.relay);
  if (isProxyProblem(state)) return fail({ problem: proxyWords(state) });
  const needsToken = state === 'no-word';
  const isWrong = needsToken && splitToken(read.relay).token !== '';
  return fail({ problem: t(isWrong ? 'settings.server.wrongToken' : PROBLEMS[state]), needsToken });
}
