import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';

/** Its port is taken, so the launcher ends instead of serving. */
async function openApp(...args: string[]) {
  const other = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  return spawnSync(process.execPath, ['build/scripts/open-app.ts', '--browser', ...args], {
    cwd: ROOT,
    env: { ...process.env, QUORUM_PORT: String((other.address() as AddressInfo).port) },
    encoding: 'utf8',
  });
}

test('--help prints the usage and opens nothing', async () => {
  expect(await openApp('--help')).toMatchObject({ status: 0, stdout: expect.stringContaining('[FILE]') });
});

test('a file that the browser cannot be handed is named', async () => {
  expect((await openApp('README.md')).stderr).toContain('To open README.md in the browser');
});
