// The one place where a node of the peer-to-peer network is created, with types for the part of hyperdht that is used.

import { type Duplex, Readable } from 'node:stream';
// @ts-expect-error hyperdht has no type declarations.
import HyperDht from 'hyperdht';
import { reusingHoles } from './random-punches.ts';

export interface KeyPair {
  readonly publicKey: Buffer;
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface Pong {
  readonly from: Endpoint;
  /** This computer's address as the other node sees it. */
  readonly to: Endpoint;
}

export interface DhtServer {
  /** The nodes that accepted the last announcement. */
  readonly relayAddresses: readonly Endpoint[];
  listen(keyPair: KeyPair): Promise<unknown>;
  refresh(): void;
  notifyOnline(): void;
}

/** Its streams are encrypted with Noise and keep the boundaries of writes. */
export interface DhtNode {
  readonly bootstrapNodes: readonly Endpoint[];
  /** Without `search`, it asks only the node that the last search found closest to the key. One dial per key at a time. */
  dial(publicKey: Buffer, search: boolean): Duplex;
  createServer(options: { reusableSocket: boolean }, onConnection: (stream: Duplex) => void): DhtServer;
  ping(node: Endpoint, options: { retry: boolean }): Promise<Pong>;
  toArray(options: { limit: number }): readonly Endpoint[];
  destroy(options: { force: boolean }): Promise<void>;
}

export const keyPairOf: (seed: Buffer) => KeyPair = HyperDht.keyPair;

/** `[ip@]host:port` of each bootstrap node, or `null` for an invalid list. The public network has to be asked for by name. */
export function parseBootstrap(text: string): readonly string[] | 'public' | null {
  if (text === 'public') return text;
  const nodes = text.split(',');
  return nodes.every((node) => /^([\d.]+@)?[\w.-]+:\d{1,5}$/.test(node)) ? nodes : null;
}

/** Ephemeral: it never stores or routes for strangers. */
export function joinNetwork(bootstrap: readonly string[] | 'public', nodes: readonly Endpoint[]): DhtNode {
  const node = new HyperDht({ ephemeral: true, nodes, ...(bootstrap === 'public' ? {} : { bootstrap }) });
  // hyperdht's `connect` has no option to skip its search, so `findPeer` is wrapped. Both collections are by key hash.
  const searches = new Map<string, { readonly closestNodes: readonly Endpoint[] }>();
  const skipped = new Set<string>();
  const findPeer = node.findPeer.bind(node);
  node.findPeer = (hash: Buffer, options: unknown): unknown => {
    const id = hash.toString('hex');
    if (skipped.has(id)) return Readable.from([]);
    return searches.set(id, findPeer(hash, options)).get(id);
  };
  const connect = reusingHoles(node);
  node.dial = (publicKey: Buffer, search: boolean): Duplex => {
    const id: string = HyperDht.hash(publicKey).toString('hex');
    const closest = search ? undefined : searches.get(id)?.closestNodes[0];
    skipped[closest ? 'add' : 'delete'](id);
    return connect(publicKey, closest && { relayAddresses: [closest] });
  };
  return node;
}
