// A reverse proxy on loopback that misbehaves as a company's does.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { onTestFinished } from 'vitest';

/** `policy` adds a content policy that forbids WebAssembly. */
export type ProxyMode = 'open' | 'sign-in' | 'password' | 'redirect' | 'no-websocket' | 'policy';

export interface CompanyProxy {
  readonly port: number;
  /** Any mode but `open` cuts the WebSockets. With `only`, a login or redirect answers just those paths. */
  set(mode: ProxyMode, only?: RegExp): void;
}

export const SIGN_IN_PAGE = '<!doctype html><link rel="icon" href="data:,"><h1>Company sign-in</h1>';
const HOST = '127.0.0.1';

export async function startProxy(port: number): Promise<CompanyProxy> {
  let mode: ProxyMode = 'open';
  let paths = /./;
  const tunnels: Duplex[] = [];
  const cut = (): void => {
    for (const socket of tunnels.splice(0)) socket.destroy();
  };
  const server = createServer(({ url: path = '', headers }, response) => {
    if (mode === 'sign-in' && paths.test(path))
      return void response
        .writeHead(200, {
          'Content-Type': 'text/html',
          'Cache-Control': path.includes('assets/') ? 'max-age=3600' : 'no-store',
        })
        .end(SIGN_IN_PAGE);
    if (mode === 'password' && paths.test(path))
      return void response.writeHead(401, { 'www-authenticate': 'Basic realm="Company"' }).end();
    if (mode === 'redirect' && paths.test(path))
      return void response.writeHead(301, { location: `https://${headers.host}${path}` }).end();
    const added = mode === 'policy' && { 'content-security-policy': "script-src 'self'" };
    request({ host: HOST, port, path, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, { ...answer.headers, ...added })),
    )
      .on('error', () => response.destroy())
      .end();
  });
  server.on('upgrade', ({ url, headers }, socket) => {
    tunnels.push(socket.on('error', () => {}));
    if (mode !== 'open')
      return void socket.end(
        `HTTP/1.1 ${mode === 'sign-in' ? '200 OK' : '403 Forbidden'}\r\nContent-Length: 0\r\n\r\n`,
      );
    const upstream = connect(port, HOST).on('error', () => socket.destroy());
    tunnels.push(upstream);
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
    socket.pipe(upstream).pipe(socket);
  });
  await once(server.listen(0, HOST), 'listening');
  onTestFinished(() => {
    cut();
    server.close().closeAllConnections();
  });
  return {
    port: (server.address() as AddressInfo).port,
    set: (next, only = /./) => {
      [mode, paths] = [next, only];
      if (mode !== 'open') cut();
    },
  };
}
