// Carries WebSockets to the relay in another desktop app, over hole-punched UDP.
// page -> gateway (loopback) -> peer-to-peer stream -> the host's relay (loopback)

import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import type { Duplex } from 'node:stream';
import type { PeerAddress } from '../../shared/invite/peer-address.ts';
import { STAND_IN_MARK } from '../../shared/invite/stand-in.ts';
import type { StandInRelay } from '../relay/stand-in.ts';
import type { Dialer } from './dialer.ts';
import { type DhtNode, type DhtServer, keyPairOf } from './hyperdht.ts';
import { writeWithProgress } from './progress.ts';

const TOKEN_BYTES = 16;
const TOKEN_TIMEOUT_MS = 10_000;
const ANSWER_TIMEOUT_MS = 5_000;
/** The most that is buffered from either side before the two are connected. */
const MAX_EARLY_BYTES = 64 * 1024;
/** Both values are from RFC 6455. */
const WEBSOCKET_GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const CLOSE_FRAME = Buffer.from([0x88, 0]);
const UPGRADE = 'Connection: Upgrade\r\nUpgrade: websocket';
const END_OF_HEAD = '\r\n\r\n';
const GATEWAY_PATH = /^\/([0-9a-f]{32})\/([0-9a-f]{64})\/([0-9a-f]{32})\/(signal|sync)$/;

/** A relay on this computer. All share one key, and the token says which is meant. */
interface LocalRelay extends PeerAddress {
  readonly port: number;
  /** Added to the requests of this computer's own page. */
  readonly ownQuery: string;
}

export interface HostedRelays {
  readonly host: LocalRelay | null;
  readonly standIn: LocalRelay | null;
  announce(node: DhtNode): DhtServer;
}

/** An error is always followed by `close`. */
function ignore(): void {}

const writerOf =
  (to: Duplex) =>
  (chunk: Buffer): boolean =>
    to.write(chunk);

function splice(a: Duplex, b: Duplex, writeToA = writerOf(a)): void {
  for (const [from, to, write] of [
    [a, b, writerOf(b)],
    [b, a, writeToA],
  ] as const) {
    from.on('error', ignore).on('close', () => to.destroy());
    from.on('data', (chunk) => write(chunk) || from.pause()).on('end', () => to.end());
    to.on('drain', () => from.resume());
  }
}

function connectLocally(port: number): Duplex {
  return connect({ host: '127.0.0.1', port, noDelay: true });
}

/** The same seed always gives the same addresses. `port` is that of the relay for meetings shared here, or 0. */
export function exposeRelays(seed: Buffer, port: number, held: StandInRelay | null): HostedRelays {
  const keyPair = keyPairOf(seed);
  const key = keyPair.publicKey.toString('hex');
  const tokenOf = (name: string, mark = ''): string =>
    (mark + createHmac('sha256', seed).update(`quorum/peer/${name}`).digest('hex')).slice(0, 2 * TOKEN_BYTES);
  const host = port ? { key, token: tokenOf('token'), port, ownQuery: '' } : null;
  const standIn = held && {
    key,
    token: tokenOf('stand-in', STAND_IN_MARK),
    port: held.port,
    ownQuery: `?token=${held.holderToken}`,
  };
  const accept = (stream: Duplex): void => {
    const timer = setTimeout(() => stream.destroy(), TOKEN_TIMEOUT_MS);
    stream.on('error', ignore).once('data', (given: Buffer) => {
      clearTimeout(timer);
      const target =
        given.length === TOKEN_BYTES &&
        [host, standIn].find((each) => each && timingSafeEqual(given, Buffer.from(each.token, 'hex')));
      if (!target) return void stream.destroy();
      // The relay is dialled only for a request, because it hangs up on a connection that stays silent.
      stream.once('data', (request: Buffer) => {
        const relay = connectLocally(target.port);
        relay.write(request);
        splice(stream, relay);
      });
    });
  };
  const announce = (node: DhtNode): DhtServer => {
    const server = node.createServer({ reusableSocket: true }, accept);
    server.listen(keyPair).catch(console.error);
    return server;
  };
  return { host, standIn, announce };
}

/**
 * Accepts the page's WebSocket at once, and returns a function that connects it to a relay later. Chromium makes one
 * handshake with an address at a time and slows down after failures, so an absent computer would hold up all the others.
 */
function park(socket: Duplex, route: string, nonce: string): (relay: Duplex) => void {
  const accept = createHash('sha1').update(`${nonce}${WEBSOCKET_GUID}`).digest('base64');
  socket.write(
    `HTTP/1.1 101 Switching Protocols\r\n${UPGRADE}\r\nSec-WebSocket-Accept: ${accept}${END_OF_HEAD}`,
  );
  let early = Buffer.alloc(0);
  const hangUp = (): void => void socket.destroy();
  const hold = (chunk: Buffer): void => {
    early = Buffer.concat([early, chunk]);
    if (chunk[0] === CLOSE_FRAME[0] || early.length > MAX_EARLY_BYTES) socket.end(CLOSE_FRAME, hangUp);
  };
  socket.on('data', hold).on('end', hangUp);

  return (relay) => {
    const timer = setTimeout(hangUp, ANSWER_TIMEOUT_MS);
    let answer = Buffer.alloc(0);
    const readHead = (chunk: Buffer): void => {
      answer = Buffer.concat([answer, chunk]);
      const end = answer.indexOf(END_OF_HEAD);
      if (end < 0 && answer.length < MAX_EARLY_BYTES) return;
      if (end < 0 || answer.indexOf('HTTP/1.1 101 ') !== 0) return void hangUp();
      const first = answer.subarray(end + END_OF_HEAD.length);
      // The page's own watchdog starts with the relay's first message.
      if (first.length > 0) clearTimeout(timer);
      else relay.once('data', () => clearTimeout(timer));
      const write = route === 'sync' ? writeWithProgress(relay, socket) : writerOf(socket);
      write(first);
      if (early.length > 0) relay.write(early);
      socket.off('data', hold).off('end', hangUp);
      relay.off('data', readHead);
      splice(socket, relay, write);
    };
    socket.on('close', () => relay.destroy());
    relay.on('error', ignore).on('close', hangUp).on('data', readHead);
    const headers = `Host: peer\r\n${UPGRADE}\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: ${nonce}`;
    relay.write(Buffer.from(`GET /${route} HTTP/1.1\r\n${headers}${END_OF_HEAD}`));
  };
}

/** Resolves with its base URL, which holds a secret so that web pages and other users on this computer cannot use it. */
export async function startGateway(dialer: Dialer, own: HostedRelays | null): Promise<string> {
  const secret = randomBytes(16).toString('hex');
  const upgrade = ({ url = '', headers }: IncomingMessage, socket: Duplex): void => {
    socket.on('error', ignore);
    const [, given, key = '', token = '', route = ''] = GATEWAY_PATH.exec(url) ?? [];
    if (given !== secret) return void socket.destroy();
    const local = [own?.host, own?.standIn].find((each) => each?.key === key && each.token === token);
    const connectTo = park(socket, route + (local?.ownQuery ?? ''), String(headers['sec-websocket-key']));
    if (local) return void connectTo(connectLocally(local.port));
    const cancel = dialer.request(key, route === 'sync', (stream) => {
      stream.write(Buffer.from(token, 'hex'));
      connectTo(stream);
    });
    socket.on('close', cancel);
  };

  const server = createServer((_, response) => response.writeHead(404).end());
  server.on('upgrade', upgrade);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `ws://127.0.0.1:${(server.address() as AddressInfo).port}/${secret}/`;
}
