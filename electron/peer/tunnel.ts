// Carries WebSockets to the relay in another desktop app, over hole-punched UDP.
// page -> gateway (loopback) -> peer-to-peer stream -> the host's relay (loopback)

import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { PeerAddress } from '../../shared/invite/peer-address.ts';
import { type DhtNode, keyPairOf } from './hyperdht.ts';

const TOKEN_TIMEOUT_MS = 10_000;
const SPARE_MS = 60_000;
const GATEWAY_PATH = /^\/([0-9a-f]{32})\/([0-9a-f]{64})\/([0-9a-f]{32})\/(signal|sync)$/;

export interface HostedRelay extends PeerAddress {
  readonly port: number;
}

/** An error is always followed by `close`. */
function ignore(): void {}

function splice(a: Duplex, b: Duplex): void {
  for (const [from, to] of [
    [a, b],
    [b, a],
  ] as const) {
    from.on('error', ignore).on('close', () => to.destroy());
    from.on('data', (chunk) => to.write(chunk) || from.pause()).on('end', () => to.end());
    to.on('drain', () => from.resume());
  }
}

function connectLocally(port: number): Duplex {
  return connect({ host: '127.0.0.1', port, noDelay: true });
}

/** Announces the relay on the network. The same seed always gives the same address. */
export function exposeRelay(node: DhtNode, seed: Buffer, port: number): HostedRelay {
  const keyPair = keyPairOf(seed);
  const token = createHmac('sha256', seed).update('quorum/peer/token').digest().subarray(0, 16);
  const server = node.createServer((stream) => {
    const timer = setTimeout(() => stream.destroy(), TOKEN_TIMEOUT_MS);
    stream.on('error', ignore).once('data', (given: Buffer) => {
      clearTimeout(timer);
      if (given.length !== token.length || !timingSafeEqual(given, token)) return void stream.destroy();
      // The relay is dialled only for a request, because it hangs up on a connection that stays silent.
      stream.once('data', (request: Buffer) => {
        const relay = connectLocally(port);
        relay.write(request);
        splice(stream, relay);
      });
    });
  });
  // Not awaited: a computer that is offline keeps its address, and is announced when it comes online.
  server.listen(keyPair).catch(console.error);
  return { key: keyPair.publicKey.toString('hex'), token: token.toString('hex'), port };
}

/** Resolves with its base URL, which holds a secret so that web pages and other users on this computer cannot use it. */
export async function startGateway(node: DhtNode, own: HostedRelay | null): Promise<string> {
  const secret = randomBytes(16).toString('hex');
  /** Hole punching can outlast a client's patience. The attempt then goes on, and its next try takes it over. */
  const attempts = new Map<string, Promise<Duplex | null>>();

  const dial = (path: string, { key, token }: PeerAddress): Promise<Duplex | null> => {
    const stream = node.connect(Buffer.from(key, 'hex')).on('error', ignore);
    stream.write(Buffer.from(token, 'hex'));
    const attempt = new Promise<Duplex | null>((resolve) => {
      const isUnclaimed = (): boolean => attempts.get(path) === attempt;
      setTimeout(() => isUnclaimed() && stream.destroy(), SPARE_MS);
      stream.once('open', () => resolve(stream));
      stream.once('close', () => {
        if (isUnclaimed()) attempts.delete(path);
        resolve(null);
      });
    });
    attempts.set(path, attempt);
    return attempt;
  };

  const claim = async (path: string, address: PeerAddress, socket: Duplex): Promise<Duplex | null> => {
    if (own?.key === address.key) return connectLocally(own.port);
    const attempt = attempts.get(path) ?? dial(path, address);
    const stream = await attempt;
    if (stream === null || !socket.readable) return null;
    if (attempts.get(path) !== attempt) return claim(path, address, socket);
    attempts.delete(path);
    return stream;
  };

  const upgrade = async ({ url = '', headers }: IncomingMessage, socket: Duplex): Promise<void> => {
    // Flowing, so that a hang-up is noticed. A client sends nothing before the handshake is answered.
    socket.on('error', ignore).resume();
    const [, given, key = '', token = '', route] = GATEWAY_PATH.exec(url) ?? [];
    const stream = given === secret ? await claim(url, { key, token }, socket) : null;
    if (stream === null) return void socket.destroy();
    const request = [
      `GET /${route} HTTP/1.1`,
      'Host: peer',
      'Connection: Upgrade',
      'Upgrade: websocket',
      'Sec-WebSocket-Version: 13',
      `Sec-WebSocket-Key: ${headers['sec-websocket-key']}`,
    ];
    stream.write(Buffer.from(`${request.join('\r\n')}\r\n\r\n`));
    splice(socket, stream);
  };

  const server = createServer((_, response) => response.writeHead(404).end());
  server.on('upgrade', (request, socket) => void upgrade(request, socket).catch(() => socket.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}/${secret}/`;
}
