// The one place where a node of the peer-to-peer network is created, with types for the part of hyperdht that is used.

import type { Duplex } from 'node:stream';
// @ts-expect-error hyperdht has no type declarations.
import HyperDht from 'hyperdht';

export interface KeyPair {
  readonly publicKey: Buffer;
}

/** Its streams are encrypted with Noise and keep the boundaries of writes. */
export interface DhtNode {
  connect(publicKey: Buffer): Duplex;
  createServer(onConnection: (stream: Duplex) => void): { listen(keyPair: KeyPair): Promise<unknown> };
}

export const keyPairOf: (seed: Buffer) => KeyPair = HyperDht.keyPair;

/** `host:port` of each bootstrap node, or `null` for an invalid list. The public network has to be asked for by name. */
export function parseBootstrap(text: string): readonly string[] | 'public' | null {
  if (text === 'public') return text;
  const nodes = text.split(',');
  return nodes.every((node) => /^[\w.-]+:\d{1,5}$/.test(node)) ? nodes : null;
}

/** Ephemeral: it never stores or routes for strangers. */
export function joinNetwork(bootstrap: readonly string[] | 'public'): DhtNode {
  return new HyperDht({ ephemeral: true, ...(bootstrap === 'public' ? {} : { bootstrap }) });
}
