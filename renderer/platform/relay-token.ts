// A relay's address has two parts: the server, and the token that it may want.

import { isRelayAddress } from '../../shared/invite/relay-address.ts';
import { relayOfPage } from './relay-places.ts';

export function splitToken(relay: string): { readonly address: string; readonly token: string } {
  const [, address = relay, query = ''] = /^(.*)[?&](token=[^&]*)$/.exec(relay) ?? [];
  // A token has no spaces: they were typed as the `+` of base64.
  return { address, token: (new URLSearchParams(query).get('token') ?? '').replaceAll(' ', '+') };
}

/** Replaces the address's token. Without one, or with the same, the address stays as it is written. */
export function withToken(relay: string, token: string | undefined): string {
  const { address, token: own } = splitToken(relay);
  if (!token || token === own) return relay;
  return `${address}${address.includes('?') ? '&' : '?'}${new URLSearchParams({ token })}`;
}

/** An invite from before this page's server moved to HTTPS names it with `ws:`, which the page may not open. */
export function secured(relay: string): string {
  if (globalThis.location?.protocol !== 'https:') return relay;
  const secure = relay.replace(/^ws:/i, 'wss:');
  return originAndPath(secure) === relayOfPage(location) ? secure : relay;
}

/** The scheme, host, port and path that an address is dialled at. A token is only ever sent to these. */
export function serverOf(relay: string): string {
  return originAndPath(secured(relay));
}

function originAndPath(relay: string): string {
  if (!isRelayAddress(relay)) return relay;
  const { protocol, host, pathname } = new URL(relay);
  return `${protocol}//${host}${pathname}`;
}

/** The address among `known` that names the same server, so that a new token is not stored with it. Otherwise `relay`. */
export function asKnown(relay: string, known: readonly string[]): string {
  return known.find((each) => serverOf(each) === serverOf(relay)) ?? relay;
}
