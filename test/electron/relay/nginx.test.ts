// The shipped nginx.conf in a real nginx, with only its ports and certificate paths replaced.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { ROOT } from '../../../build/scripts/project.ts';
import { optionalTool } from '../../../build/scripts/tools.ts';
import { startRelay } from '../../../electron/relay/server.ts';
import { openPostgresStore } from '../../../electron/relay/store/postgres.ts';
import { decode } from '../../../shared/relay/codec.ts';
import { SERVER_MESSAGE } from '../../../shared/relay/messages.ts';
import { freePort } from '../../relay/support/free-port.ts';
import { closeClients, connectTo, join as joinRoom, newRoom } from '../../relay/support/members.ts';
import { findPostgres, startPostgres } from './postgres-server.ts';

const nginx = optionalTool(['nginx'], ['nginx-light']);
const postgresPrograms = findPostgres();
const CLIENT = { rejectUnauthorized: false, headers: { host: 'relay.example.org' } };
const token = 'open-sesame';

/** Returns the path of its error log. */
function startNginx(port: number, relayPort: number, secondPort?: number): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-nginx-'));
  const site = readFileSync(join(ROOT, 'build/relay/nginx.conf'), 'utf8')
    .replaceAll(':4718', `:${relayPort}`)
    .replaceAll('# server 127.0.0.1:4719', (line) => (secondPort ? `server 127.0.0.1:${secondPort}` : line))
    .replace('listen [::]:443 ssl;', '')
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replace(/\S+fullchain.pem/, `"${join(ROOT, 'test/fixtures/tls/before.crt')}"`)
    .replace(/\S+privkey.pem/, `"${join(ROOT, 'test/fixtures/tls/before.key')}"`);
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (kind) => `${kind}_temp_path tmp;`,
  );
  const main = 'daemon off; master_process off; pid pid; error_log log; events {}';
  writeFileSync(join(folder, 'conf'), `${main} http { ${temporary.join(' ')}\n${site} }`);
  const child = spawn(nginx ?? '', ['-p', folder, '-c', 'conf'], { stdio: 'inherit' });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
    rmSync(folder, { recursive: true });
  });
  return join(folder, 'log');
}

test.skipIf(nginx === null)(
  'one HTTPS port serves the app and both sockets, and no log has the token',
  async () => {
    const ice = { stun: [], turn: ['turn:turn.invalid'], turnSecret: 'a-secret', turnTtl: 600 };
    const relay = await startRelay({
      host: '127.0.0.1',
      port: 0,
      app: join(ROOT, 'dist/renderer'),
      behindProxy: true,
      token,
      ice,
    });
    onTestFinished(relay.close);
    const port = await freePort();
    const log = startNginx(port, relay.port);
    const request = async (path: string): Promise<IncomingMessage> =>
      (await once(get(`https://127.0.0.1:${port}${path}`, CLIENT), 'response'))[0].resume();
    const greeting = async (route: string): Promise<Buffer> =>
      (await once(new WebSocket(`wss://127.0.0.1:${port}/${route}?token=${token}`, CLIENT), 'message'))[0];
    const turnUser = async (): Promise<string> =>
      JSON.parse(String(await greeting('signal'))).servers[0].username.slice(-12);

    await expect
      .poll(async () => (await request('/')).headers['cross-origin-opener-policy'])
      .toBe('same-origin');
    expect(decode(SERVER_MESSAGE, await greeting('sync'))?.type).toBe('hello');
    // One name per address, or coturn's user-quota would not apply.
    expect(await turnUser()).toBe(await turnUser());
    await relay.close();
    expect((await request(`/sync?token=${token}`)).statusCode).toBe(502);
    expect(readFileSync(log, 'utf8')).not.toContain(token);
  },
);

test.skipIf(nginx === null || postgresPrograms === null)(
  'two relays share /sync, keep /signal together, and the second takes over from the first',
  async () => {
    const postgres = await startPostgres(postgresPrograms ?? '');
    onTestFinished(postgres.close);
    const url = await postgres.createDatabase();
    const start = async () =>
      startRelay({ host: '127.0.0.1', port: 0, app: null, store: await openPostgresStore(url) });
    const [first, second] = [await start(), await start()];
    onTestFinished(second.close);
    onTestFinished(closeClients);
    const port = await freePort();
    startNginx(port, first.port, second.port);
    const address = `wss://127.0.0.1:${port}/signal`;
    const connections = async (relay: { port: number }, path: string): Promise<number> =>
      JSON.parse(await (await fetch(`http://127.0.0.1:${relay.port}${path}`)).text()).connections;
    const counts = (path: string) => Promise.all([first, second].map((relay) => connections(relay, path)));
    const signal = () => once(new WebSocket(address, CLIENT), 'open');

    const room = newRoom();
    const ana = await joinRoom(connectTo(address, CLIENT), room);
    const ben = await joinRoom(connectTo(address, CLIENT), room);
    await Promise.all([signal(), signal()]);
    expect({ sync: await counts('/ready'), signal: await counts('/health') }).toEqual({
      sync: [1, 1],
      signal: [2, 0],
    });
    await ana.write('across relays');
    await expect.poll(() => ben.texts).toEqual(['across relays']);

    await first.close();
    await ben.write('on the second');
    await expect.poll(() => ana.texts).toContain('on the second');
    await signal();
    expect(await connections(second, '/health')).toBe(1);
  },
);
