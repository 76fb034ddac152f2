// The relay: HTTP for the app and its health, WebRTC signalling on /signal, and encrypted store-and-forward on /sync.
// Runs alone (main.ts), inside the desktop app's own process for it, and under `npm start`.

import { createHash, timingSafeEqual } from 'node:crypto';
import { createServer as createHttp, type IncomingMessage, type Server } from 'node:http';
import { createServer as createHttps, type Server as SecureServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { clientAddress } from './client-address.ts';
import { createConnectionLimiter } from './connection-limiter.ts';
import { createAnswerer } from './http-answers.ts';
import { createHub } from './hub.ts';
import type { IceOptions } from './ice-servers.ts';
import { LIMITS, type Limits } from './limits.ts';
import type { Database } from './store/database.ts';
import { IN_MEMORY, openSqliteStore } from './store/sqlite.ts';
import type { Quotas } from './store/store.ts';
import { createSyncHub } from './sync/hub.ts';

export interface RelayOptions {
  /** `::` is every interface, IPv4 too. */
  readonly host: string;
  /** 0 takes any free one. */
  readonly port: number;
  /** Folder of the built page, or `null`. */
  readonly app: string | null;
  readonly tls?: Pem;
  /** Clients are known by what the proxy says of them. */
  readonly behindProxy?: boolean;
  /** The header in which it says so; without one, X-Forwarded-For. */
  readonly proxyHeader?: string | null;
  /** Only addresses that end with `?token=` and this are let in. */
  readonly token?: string;
  /** Makes the relay a stand-in. The client that gives this token decides which rooms it stores. */
  readonly holderToken?: string;
  readonly ice?: IceOptions;
  readonly limits?: Partial<Limits>;
  /** Closed with the relay. Without one, records are kept in memory. */
  readonly store?: Database;
  readonly quotas?: Partial<Quotas>;
  /** The clock for retention, in Unix milliseconds. */
  readonly now?: () => number;
}

/** Contents of the two files. */
export interface Pem {
  readonly cert: string | Buffer;
  readonly key: string | Buffer;
}

export interface Relay {
  readonly port: number;
  /** For connections from now on. Only for a relay that was started with TLS. */
  replaceTls(pem: Pem): void;
  /** Applies retention, as happens every hour. */
  maintain(): Promise<void>;
  /** Tells all clients, and resolves when all are gone: within three seconds. */
  close(): Promise<void>;
}

const NO_ICE: IceOptions = { stun: [], turn: [], turnSecret: null, turnTtl: 3_600 };
/** Longer than a client waits between attempts. */
const LIMITED_S = 30;
const CLOSE_MS = 2_000;
/** TCP connections beside the WebSockets: guests who load the app. */
const HTTP_CONNECTIONS = 1_000;
/** One address may hold this many connections, and open as many in a second: enough for a hundred browsers. */
const VISITS_PER_ADDRESS = 600;

/** Rejects with the system's error when the port is taken. */
export async function startRelay(options: RelayOptions): Promise<Relay> {
  const limits = { ...LIMITS, ...options.limits };
  const started = performance.now();
  const hub = createHub(limits, options.ice ?? NO_ICE);
  const database = options.store ?? openSqliteStore(IN_MEMORY);
  const sync = createSyncHub(
    { database, quotas: options.quotas ?? {}, now: options.now ?? Date.now },
    limits,
  );
  // A client uses both routes, so each has the connection limits to itself.
  const routes = new Map([
    ['/signal', { hub, limiter: createConnectionLimiter(limits), count: () => hub.counts().connections }],
    ['/sync', { hub: sync, limiter: createConnectionLimiter(limits), count: () => sync.connections }],
  ]);
  const visits = createConnectionLimiter({
    connectionsPerAddress: 2 * limits.connectionsPerAddress + VISITS_PER_ADDRESS,
    openBurst: 2 * VISITS_PER_ADDRESS,
    opensPerSecond: VISITS_PER_ADDRESS,
  });
  const answers = createAnswerer(
    options.app,
    () => ({
      ...hub.counts(),
      uptime: Math.round((performance.now() - started) / 1_000),
    }),
    () => ({
      ready: database.bus?.connected ?? true,
      durable: database.durable,
      connections: sync.connections,
      full: sync.isFull(),
    }),
    options.token !== undefined,
  );

  const settings = {
    handshakeTimeout: limits.headersMs,
    headersTimeout: limits.headersMs,
    requestTimeout: limits.headersMs,
    connectionsCheckingInterval: limits.headersMs / 4,
    keepAliveTimeout: 5_000,
    maxHeaderSize: 16 * 1024,
  };
  const server = options.tls ? createHttps({ ...settings, ...options.tls }) : createHttp(settings);
  server.maxConnections = 2 * limits.connections + HTTP_CONNECTIONS;
  server.setTimeout(limits.idleMs);

  // A variable, because @types/ws 8.18 does not know all that ws 8.23 takes.
  const taking = {
    noServer: true,
    maxPayload: limits.messageBytes,
    maxFragments: 16,
    maxBufferedChunks: 256,
    perMessageDeflate: false,
    autoPong: false,
    closeTimeout: 1_000,
  };
  const sockets = new WebSocketServer(taking);

  const proxyHeader = options.proxyHeader?.toLowerCase() ?? 'x-forwarded-for';
  const addressOf = (request: IncomingMessage) =>
    clientAddress(
      request.socket.remoteAddress,
      options.behindProxy ? String(request.headers[proxyHeader] ?? '') : undefined,
    );

  // Behind a proxy every connection is the proxy's own.
  if (!options.behindProxy) {
    server.on('connection', (socket: Socket) => {
      const entry = visits.enter(clientAddress(socket.remoteAddress, undefined));
      if (entry === null) socket.destroy();
      else socket.once('close', entry.leave);
    });
  }
  let limitedAt = Number.NEGATIVE_INFINITY;
  server.on('request', (request, response) => {
    // A browser cannot see the 429 of a WebSocket, and would blame its own network.
    if (request.url === '/health' && performance.now() - limitedAt < LIMITED_S * 1_000)
      response.setHeader('Retry-After', LIMITED_S);
    // A body is for nobody here; unread, it would hold up the connection.
    request.resume();
    answers.answer(request, response).catch((error: unknown) => {
      console.error('Could not answer a request:', error);
      response.destroy();
    });
  });
  server.on('clientError', (error: NodeJS.ErrnoException, socket: Duplex) => {
    // Browsers open connections ahead. To one that waited too long they take 408 for "ask again", any other for an answer.
    const isLate = error.code === 'ERR_HTTP_REQUEST_TIMEOUT';
    turnAway(socket, isLate ? '408 Request Timeout' : '400 Bad Request');
  });
  server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) => {
    socket.on('error', noteNothing);
    const url = request.url ?? '';
    const route = routes.get(url.split(/[?#]/, 1)[0] ?? '');
    if (!route) return turnAway(socket, '404 Not Found');
    const address = addressOf(request);
    const entry = route.limiter.enter(address);
    if (entry === null) {
      limitedAt = performance.now();
      return turnAway(socket, '429 Too Many Requests');
    }
    socket.once('close', entry.leave);
    sockets.handleUpgrade(request, socket, head, (client) => {
      client.on('error', noteNothing);
      if (!isToken(options.token, url)) route.hub.refuse(client, 'token');
      else if (route.count() >= limits.connections) route.hub.refuse(client, 'busy');
      else if (route.hub === hub) hub.add(client, address);
      else if (!options.holderToken) sync.add(client, 'client');
      else sync.add(client, isToken(options.holderToken, url) ? 'holder' : 'visitor');
    });
  });

  const sweeping = setInterval(() => {
    for (const { limiter } of routes.values()) limiter.sweep();
    visits.sweep();
  }, limits.pingMs);
  try {
    await listen(server, options);
  } catch (error) {
    clearInterval(sweeping);
    hub.close();
    sync.close();
    await database.close();
    throw error;
  }
  return {
    port: (server.address() as AddressInfo).port,
    replaceTls: (pem) => (server as SecureServer).setSecureContext(pem),
    maintain: sync.maintain,
    close: () =>
      new Promise((resolve) => {
        clearInterval(sweeping);
        server.close(() => resolve(database.close()));
        hub.close();
        sync.close();
        server.closeIdleConnections();
        setTimeout(() => {
          for (const client of sockets.clients) client.terminate();
          server.closeAllConnections();
        }, CLOSE_MS).unref();
      }),
  };
}

/** Connections break all the time, and what follows is always `close`. */
function noteNothing(): void {}

function turnAway(socket: Duplex, status: string): void {
  if (!socket.writable) {
    socket.destroy();
    return;
  }
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}

/** Compared by hashes, so that the time it takes tells nothing. */
function isToken(wanted: string | undefined, url: string): boolean {
  if (wanted === undefined) return true;
  const given = new URLSearchParams(url.split('?').slice(1).join('?')).get('token') ?? '';
  const hash = (text: string) => createHash('sha256').update(text).digest();
  // A token has no spaces. These were the `+` of a base64 token, typed into an address as it is.
  return timingSafeEqual(hash(given.replaceAll(' ', '+')), hash(wanted));
}

function listen(server: Server | SecureServer, { host, port }: RelayOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    const ready = () => {
      server.off('error', reject);
      resolve();
    };
    // Without a host Node listens on `::` where there is IPv6, and else on 0.0.0.0.
    if (host === '::') server.listen(port, ready);
    else server.listen(port, host, ready);
  });
}
