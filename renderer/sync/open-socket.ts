// Opens the WebSockets of both transports, through the peer-to-peer tunnel where an address needs it.

import type { Dispose } from '../../shared/base/disposer.ts';
import { isPeerAddress, throughGateway } from '../../shared/invite/peer-address.ts';
import type { Attempt } from '../../shared/relay/connection.ts';

/** Puts the current token into an address. */
export interface Dialler {
  dial(address: string): Attempt;
  /** Sockets that were refused should try again then. */
  onNewToken(listener: () => void): Dispose;
}

let peerGateway: string | null = null;

/** Sockets to peer addresses go through this URL from now on. */
export function setPeerGateway(url: string | null): void {
  peerGateway = url;
}

/** By the system's account. A relay on this computer may answer all the same. */
export function isOffline(): boolean {
  return navigator.onLine === false;
}

/** `null` for a peer address without a gateway, and where the browser forbids it: a `ws:` address on an HTTPS page. */
export function tryWebSocket(url: string): WebSocket | null {
  if (peerGateway === null && isPeerAddress(url)) return null;
  try {
    return new WebSocket(peerGateway === null ? url : throughGateway(url, peerGateway));
  } catch (error) {
    if (error instanceof DOMException) return null;
    throw error;
  }
}
