// The address of a relay that is reached through the peer-to-peer network: its public key in place of a host.
// It is a valid relay address, so invites need no new format. Opened as it stands it fails without touching the
// network, because `.localhost` is never looked up and browsers block port 9.

export interface PeerAddress {
  /** 32 bytes in hex. */
  readonly key: string;
  /** 16 bytes in hex. Nodes of the network learn the key; only the invited learn this. */
  readonly token: string;
}

const ADDRESS = /^ws:\/\/([0-9a-f]{32})\.([0-9a-f]{32})\.peer\.localhost:9\/([0-9a-f]{32})\/(signal|sync)$/;

/** The gateway holds a socket open while it looks for the other computer, so a client waits this long for a first message. */
export const PEER_WAIT_MS = 120_000;

export function formatPeerAddress({ key, token }: PeerAddress): string {
  return `ws://${key.slice(0, 32)}.${key.slice(32)}.peer.localhost:9/${token}/signal`;
}

export function isPeerAddress(url: string): boolean {
  return ADDRESS.test(url);
}

export function peerKeyOf(peerAddress: string): string {
  return peerAddress.replace(ADDRESS, '$1$2');
}

/** The URL that reaches a peer address through the desktop app's gateway. Any other address stays as it is. */
export function throughGateway(url: string, gateway: string): string {
  return url.replace(ADDRESS, `${gateway}$1$2/$3/$4`);
}
