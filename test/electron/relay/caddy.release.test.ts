// The shipped Caddyfile in a real Caddy, on loopback and with Caddy's internal CA.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { ROOT } from '../../../build/scripts/project.ts';
import { optionalTool } from '../../../build/scripts/tools.ts';
import { freePort } from '../../relay/support/free-port.ts';
import { eventually, startDevice } from '../../renderer/session/access/team.ts';
import { testPage } from '../../renderer/session/test-session.ts';
import { spawnRelay } from './relay-process.ts';

const caddy = optionalTool(['caddy'], ['caddy']);
const TOKEN = 'open-sesame';
/** No public CA, no change to the system's trust store, and no listener but the test's. */
const LOCAL_ONLY = [
  'local_certs',
  'skip_install_trust',
  'ocsp_stapling off',
  'auto_https disable_redirects',
  'admin off',
  'default_bind 127.0.0.1',
];

/** Resolves once it has its certificate, whose CA this process then trusts. Returns a reader of its log. */
async function startCaddy(folder: string, domain: string, relayPort: number): Promise<() => string> {
  const shipped = readFileSync(join(ROOT, 'build/relay/Caddyfile'), 'utf8');
  const config = shipped.replace(/^\{$/m, ['{', ...LOCAL_ONLY].join('\n'));
  expect(config).toContain('local_certs');
  writeFileSync(join(folder, 'Caddyfile'), config);
  const child = spawn(caddy ?? '', ['run', '--config', 'Caddyfile'], {
    cwd: folder,
    env: {
      HOME: folder,
      XDG_DATA_HOME: folder,
      QUORUM_DOMAIN: domain,
      QUORUM_RELAY: `127.0.0.1:${relayPort}`,
    },
  });
  const exited = once(child, 'exit');
  const trusted = getCACertificates();
  onTestFinished(async () => {
    setDefaultCACertificates(trusted);
    child.kill('SIGKILL');
    await exited;
  });
  let log = '';
  child.stderr.on('data', (chunk) => {
    log += String(chunk);
  });
  await expect.poll(() => log).toContain('certificate obtained successfully');
  setDefaultCACertificates([readFileSync(join(folder, 'caddy/pki/authorities/local/root.crt'), 'utf8')]);
  return () => log;
}

test.skipIf(caddy === null)(
  'a meeting syncs over HTTPS with the options of compose.yaml, and no log has the token',
  async () => {
    testPage();
    const folder = mkdtempSync(join(tmpdir(), 'quorum-caddy-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    writeFileSync(join(folder, 'token'), TOKEN);
    const compose = readFileSync(join(ROOT, 'build/relay/compose.yaml'), 'utf8');
    const options: string[] = JSON.parse(/command: (.*)/.exec(compose)?.[1] ?? '');
    const relay = await spawnRelay(options.map((option) => option.replace('/run/secrets', folder)));
    onTestFinished(async () => void (await relay.stop()));
    const port = await freePort();
    const domain = `127.0.0.1:${port}`;
    const log = await startCaddy(folder, `https://${domain}`, relay.port);

    await expect.poll(async () => (await fetch(`https://${domain}/`)).text()).toContain('<title>Quorum');
    const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
    const open = await ana.open(await ana.create());
    await open.sync.share([`wss://relay.test:${port}/signal?token=${TOKEN}`]);
    await ben.join(await open.sync.inviteFor({ role: 'edit', scope: 'series' }));
    const joined = await ben.open(open.id);
    await ana.write(open.id, 'Budget approved');
    const sha256 = await ana.attach(open, new File(['Figures'], 'Budget.txt'));
    await eventually(() => ben.words(open.id)).toBe('Budget approved');
    await eventually(async () => (await joined.files.read(sha256))?.text()).toBe('Figures');
    const [, reason] = await once(new WebSocket(`wss://${domain}/signal?token=wrong`), 'close');
    expect(String(reason)).toBe('token');

    await relay.stop();
    expect((await fetch(`https://${domain}/sync?token=${TOKEN}`)).status).toBe(502);
    await expect.poll(log).toContain('"status":502');
    expect(log()).not.toMatch(new RegExp(`${TOKEN}|remote_ip`));
  },
);
