// The relay under the conditions of the container and of a service manager.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { spawnRelay } from './relay-process.ts';

const TLS = join(ROOT, 'test/fixtures/tls/before');

test.each([
  ['every interface', ['--host', '::']],
  ['its own certificate', ['--tls-cert', `${TLS}.crt`, '--tls-key', `${TLS}.key`]],
])("the Dockerfile's health check follows a relay with another port and %s", async (_, options) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-health-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const dockerfile = readFileSync(join(ROOT, 'build/relay/Dockerfile'), 'utf8');
  const env = { [/^ENV (\w+)=\/dev\/shm\//m.exec(dockerfile)?.[1] ?? '']: join(folder, 'url') };
  const [, ...args] = JSON.parse(/^ +CMD (.*)/m.exec(dockerfile)?.[1] ?? '');
  const check = (): number | null => spawnSync(process.execPath, args, { env }).status;
  expect(check()).toBe(1);
  const relay = await spawnRelay(['--no-app', ...options], undefined, env);
  onTestFinished(async () => void (await relay.stop()));
  expect(check()).toBe(0);
  await relay.stop();
  expect(check()).toBe(1);
});

test('the relay serves where it may not list the network interfaces', async () => {
  const withoutNetlink = `
    import os from 'node:os';
    import { syncBuiltinESMExports } from 'node:module';
    os.networkInterfaces = () => { throw new Error('uv_interface_addresses failed'); };
    syncBuiltinESMExports();`;
  const relay = await spawnRelay(['--no-app', '--host', '::'], undefined, {
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(withoutNetlink)}`,
  });
  onTestFinished(async () => void (await relay.stop()));
  expect((await fetch(`http://127.0.0.1:${relay.port}/health`)).status).toBe(200);
});
