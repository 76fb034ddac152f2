// Keeps this computer on the peer-to-peer network. hyperdht takes up to five minutes to recover from an outage, and does
// not notice that a router has given it a new address. So one node is pinged, and after either event ours starts afresh.

import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import { exponentialBackoff } from '../../shared/base/backoff.ts';
import type { PeerNetworkState } from '../../shared/ipc/contract.ts';
import type { DhtNode, DhtServer, Endpoint, Pong } from './hyperdht.ts';

const PING_MS = 2_000;
const OFFLINE_RETRY_MS = { first: 250, max: 3_000 } as const;
/** A round that takes this long means that the computer slept, and its announcement may have expired. */
const SLEPT_MS = 30_000;
/** How many rounds an announcement may take before the user is told. */
const ANNOUNCE_ROUNDS = 5;

const lookups = new Map<string, Promise<string>>();

export interface NetworkOptions {
  join(known: readonly Endpoint[]): DhtNode;
  /** Returns `null` on a computer that only dials. */
  announce(node: DhtNode): DhtServer | null;
  /** Gives the node to dial with, or `null` while the network does not answer. */
  onNode(node: DhtNode | null): void;
  onState(state: PeerNetworkState): void;
}

/** Runs until the process ends. */
export async function stayOnNetwork({ join, announce, onNode, onState }: NetworkOptions): Promise<never> {
  let known: readonly Endpoint[] = [];
  let node = join(known);
  let server = announce(node);
  let last: Pong | null = null;
  let workedAt: string | null = null;
  let failures = 0;
  let unannounced = 0;
  let checkedAt = Date.now();
  onNode(node);

  for (;;) {
    // An outage empties the routing table, so the last nodes that it had are remembered.
    const table = node.toArray({ limit: 20 });
    if (failures === 0 && table.length > 0) known = table;
    const again: Pong | null = last && (await pingAny(node, [last.from], true));
    const sample = known.slice(Math.floor(Math.random() * known.length)).slice(0, 3);
    const regular: Pong | null = again ?? (await pingAny(node, sample, false));
    const pong: Pong | null = regular ?? (await pingAny(node, node.bootstrapNodes, failures === 0));
    const hasSlept = Date.now() - checkedAt > SLEPT_MS;
    checkedAt = Date.now();

    if (pong === null) {
      if (failures === 0) onNode(null);
      onState(workedAt === localAddresses() ? 'offline' : 'blocked');
      last = null;
      await pause(exponentialBackoff(failures++, OFFLINE_RETRY_MS.first, OFFLINE_RETRY_MS.max));
      continue;
    }
    // Some routers use another port for each destination, so only one node's answers are comparable.
    const hasMoved = last && (pong.to.host !== last.to.host || (again && pong.to.port !== last.to.port));
    last = regular;
    if (failures > 0 || hasSlept || hasMoved) {
      onNode(null);
      // Without `force` the old node would withdraw the announcement that the new one makes.
      node.destroy({ force: true }).catch(console.error);
      node = join(known);
      server = announce(node);
      onNode(node);
      [last, failures, unannounced] = [null, 0, 0];
    } else if (!again || server?.relayAddresses.length === 0) {
      server?.refresh();
      server?.notifyOnline();
    }
    if (!again) workedAt = localAddresses();
    unannounced = server?.relayAddresses.length === 0 ? unannounced + 1 : 0;
    onState(unannounced === 0 ? 'online' : unannounced > ANNOUNCE_ROUNDS ? 'unannounced' : 'connecting');
    await pause(PING_MS);
  }
}

/** The first answer. It is awaited for one second, or for four with `retry`. */
export function pingAny(
  node: Pick<DhtNode, 'ping'>,
  targets: readonly Endpoint[],
  retry: boolean,
): Promise<Pong | null> {
  // A bootstrap node is a name, an IP address, or `address@name`, whose address may be outdated.
  const pings = targets.flatMap(({ host, port }) =>
    host.split('@').map(async (name) => {
      const address = await Promise.race([resolveName(name), pause(retry ? 4_000 : 1_000)]);
      if (!address) throw new Error(`${name} was not resolved in time.`);
      return node.ping({ host: address, port }, { retry });
    }),
  );
  return Promise.any(pings).catch(() => null);
}

/** During an outage a lookup outlasts several rounds, which share it. */
function resolveName(name: string): Promise<string> {
  const pending =
    lookups.get(name) ??
    lookup(name, 4)
      .then(({ address }) => address)
      .finally(() => lookups.delete(name));
  lookups.set(name, pending);
  return pending;
}

/** Identifies the local network: silence where the peer-to-peer network has answered before is an outage, not a firewall. */
function localAddresses(): string {
  const all = Object.values(networkInterfaces()).flat();
  return all.flatMap((info) => (info?.family === 'IPv4' ? info.address : [])).join();
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
