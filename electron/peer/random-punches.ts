// Getting through a symmetric NAT takes a "random punch", which guesses ports. hyperdht allows each computer one in 20 seconds,
// so later streams reuse that hole. Other holes are not reused: a new one is made sooner than a dead one is given up.
// This relies on hyperdht's internals. Run `net/peer-recovery` after updating it.

import type { Duplex } from 'node:stream';

/** hyperdht's `FIREWALL.RANDOM`. */
const SYMMETRIC = 3;
/** The error code of a dial that must wait for its turn, on this computer or the other. */
export const PUNCH_DEFERRED = 'PUNCH_DEFERRED';

interface Hole {
  readonly socket: { readonly closing: boolean };
  readonly address: { readonly host: string; readonly port: number };
}

interface Stream extends Duplex {
  readonly rawStream: {
    readonly socket: Hole['socket'];
    readonly remoteHost: string;
    readonly remotePort: number;
  };
}

interface Internals {
  readonly stats: { readonly punches: { readonly random: number } };
  readonly _socketPool: {
    readonly routes: { get(publicKey: Buffer): Hole | undefined };
    lookup(socket: Hole['socket']): unknown;
  };
  connect(publicKey: Buffer, options: object): Stream;
}

/** Returns a replacement for the node's `connect`. */
export function reusingHoles(node: Internals): (publicKey: Buffer, options?: object) => Duplex {
  const { _socketPool: pool, stats } = node;
  const holes = new Map<string, Hole>();
  // hyperdht's own table keeps a dead hole after the other app restarts, and forgets a live one when any of its streams is
  // reset. It also lists the node's main socket, on which an unanswered handshake is an unhandled rejection.
  pool.routes.get = (publicKey) => {
    const hole = holes.get(publicKey.toString('hex'));
    return hole && pool.lookup(hole.socket) && !hole.socket.closing ? hole : undefined;
  };

  return (publicKey, options) => {
    const key = publicKey.toString('hex');
    const known = holes.get(key);
    /** How many random punches the node had begun when this dial asked for one. */
    let askedAt: number | null = null;
    const holepunch = (remote: number, local: number): boolean => {
      if (Math.max(remote, local) >= SYMMETRIC) askedAt = stats.punches.random;
      return true;
    };
    const stream = node.connect(publicKey, { ...options, reusableSocket: true, holepunch });
    // The hole is tried again only if it works this time.
    holes.delete(key);
    stream.once('open', () => {
      const { socket, remoteHost: host, remotePort: port } = stream.rawStream;
      if (askedAt !== null || socket === known?.socket) holes.set(key, { socket, address: { host, port } });
    });
    // hyperdht has one error for a punch that failed and for one that was never begun.
    return stream.on('error', (error: NodeJS.ErrnoException) => {
      if (askedAt === stats.punches.random) error.code = PUNCH_DEFERRED;
    });
  };
}
