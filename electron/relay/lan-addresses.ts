// Under which addresses others on the same network reach this computer.

import { createSocket } from 'node:dgram';
import type { NetworkInterfaceInfo } from 'node:os';

/** Names of interfaces that lead to machines inside this one. */
const VIRTUAL = /^(?:docker|veth|br-|virbr|vmnet|vmware|vboxnet|virtualbox|llw|awdl)/i;
/** A VPN often has the default route, but people in the same room are not behind it. */
const TUNNEL = /^(?:tun|tap|utun|wg|zt|tailscale|ham)/i;

/** An IPv6 network outside the link: global (2000::/3) or the site's own (fc00::/7). */
const WIDER_THAN_LINK = /^(?:[23][0-9a-f]{3}|f[cd][0-9a-f]{2}):/i;

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** The IPv4 address of the default route, if there is one. Connecting a UDP socket only looks up the route, and sends nothing. */
export function defaultRouteAddress(): Promise<string | null> {
  const socket = createSocket('udp4');
  return new Promise<string | null>((resolve) => {
    socket.once('error', () => resolve(null)).once('connect', () => resolve(socket.address().address));
    // This address is reserved for documentation, so no more specific route leads to it.
    socket.connect(9, '198.51.100.1');
  }).finally(() => socket.close());
}

/** Hosts as they stand in a URL, the most likely first. */
export function lanHosts(interfaces: Interfaces, routed: string | null = null): string[] {
  return Object.entries(interfaces)
    .flatMap(([name, infos]) => (infos ?? []).map((info) => ({ name, info })))
    .filter(({ info }) => !info.internal && (info.family === 'IPv4' || WIDER_THAN_LINK.test(info.address)))
    .map(({ name, info }) => ({
      host: hostOf(info),
      rank: info.address === routed && !TUNNEL.test(name) ? 0 : rank(name, info),
    }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ host }) => host);
}

function hostOf({ family, address }: NetworkInterfaceInfo): string {
  return family === 'IPv4' ? address : `[${address}]`;
}

function rank(name: string, { family, address }: NetworkInterfaceInfo): number {
  const tunnel = VIRTUAL.test(name) || TUNNEL.test(name) ? 10 : 0;
  if (family !== 'IPv4') return tunnel + 3;
  // What a computer gives itself when nobody else does.
  if (address.startsWith('169.254.')) return tunnel + 4;
  return tunnel + (/^(?:192\.168\.|10\.|172\.(?:1[6-9]|2\d|3[01])\.)/.test(address) ? 1 : 2);
}
