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
import { decode } from '../../../shared/relay/codec.ts';
import { SERVER_MESSAGE } from '../../../shared/relay/messages.ts';
import { freePort } from '../../relay/support/free-port.ts';

const nginx = optionalTool(['nginx'], ['nginx-light']);
const CLIENT = { rejectUnauthorized: false, headers: { host: 'relay.example.org' } };
const token = 'open-sesame';

/** Returns the path of its error log. */
function startNginx(port: number, relayPort: number): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-nginx-'));
  const site = readFileSync(join(ROOT, 'build/relay/nginx.conf'), 'utf8')
    .replace(':4718', `:${relayPort}`)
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
