// What the address of a relay says about the place it is at.

import { t } from '../../shared/i18n/translate.ts';
import { isPeerAddress } from '../../shared/invite/peer-address.ts';
import { TOKEN_META } from '../../shared/invite/relay-address.ts';

/** The host and port of a relay's address: what people know it by. */
export function relayName(url: string): string {
  if (isPeerAddress(url)) return t('app.hostApp');
  return /^wss?:\/\/([^/?]+)/i.exec(url)?.[1] ?? url;
}

/** Only programs on this computer reach such an address. */
export function isLoopback(url: string): boolean {
  return /^wss?:\/\/(?:127\.|localhost[:/]|localhost$|\[::1\])/i.test(url);
}

/** A hosting platform may stop an idle server, and takes up to this long to start it again. */
export const WAKE_MS = 90_000;

/** Hosting platforms serve over TLS, and the desktop app never does. */
export function maySleep(url: string): boolean {
  return /^wss:/i.test(url) && !isLoopback(url);
}

/** Private, shared and link-local IP addresses. */
const PRIVATE_IP =
  /^(?:(?:10\.\d+|172\.(?:1[6-9]|2\d|3[01])|192\.168|169\.254|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\.\d+\.\d+$|\[(?:f[cd]..|fe80):)/i;
/** Names that only a local network resolves. */
const LOCAL_NAME = /^[\w-]+$|\.(?:local|lan|internal|home\.arpa)$/i;

export function isOnLocalNetwork(url: string): boolean {
  const host = relayName(url).replace(/:\d+$/, '');
  return PRIVATE_IP.test(host) || LOCAL_NAME.test(host);
}

/** The desktop app hosts without TLS, a folder or a token. */
export function mayBeDesktopApp(url: string): boolean {
  return /^ws:\/\/[^/]+\/signal$/i.test(url);
}

/**
 * What runs the relay of an invite. The desktop app hosts without TLS, at whatever addresses its computer has, and at a peer
 * address. A team's server can look the same: on a local network that is unlikely, elsewhere it may be `either`.
 */
export function relayKind(urls: readonly string[]): 'host' | 'server' | 'either' {
  if (!urls.every((url) => isPeerAddress(url) || (mayBeDesktopApp(url) && !isLoopback(url)))) return 'server';
  return urls.some((url) => isPeerAddress(url) || isOnLocalNetwork(url)) ? 'host' : 'either';
}

/** A desktop app hosts at several addresses: plain ones with the same port, and one over the internet. */
export function isSameHost(a: string, b: string): boolean {
  const [first, second] = [a, b].map((url) =>
    isPeerAddress(url) ? undefined : /^ws:\/\/[^/]+:(\d+)\//i.exec(url)?.[1],
  );
  if (first && second) return first === second;
  return a === b || (first ? isPeerAddress(b) : second !== undefined && isPeerAddress(a));
}

/**
 * The page that our relay at `url` serves beside its `signal`, where an invite opens in a browser; `null` for an address
 * of another form, which may belong to a relay without pages.
 */
export function relayPage(url: string): string | null {
  const [, secure, rest] = /^ws(s?):\/\/(.*\/)signal(?:\?.*)?$/i.exec(url) ?? [];
  return rest === undefined || isPeerAddress(url) ? null : `http${secure}://${rest}`;
}

/** The relay of the server that this page came from; `null` in the desktop app and for pages from a file. */
export function relayOfPage({ protocol, host, pathname }: Location): string | null {
  if (protocol !== 'http:' && protocol !== 'https:') return null;
  return `${protocol.replace('http', 'ws')}//${host}${pathname.replace(/[^/]*$/, '')}signal`;
}

/** Whether the server that this page came from says that it has a token. */
export function pageWantsToken(): boolean {
  return document.querySelector(`meta[name=${TOKEN_META}]`) !== null;
}
