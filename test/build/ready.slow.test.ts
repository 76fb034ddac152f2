// The first start of a clone, on a Node that gives another version and system. The Node that it fetches is a shell script,
// from a server on loopback or from a stand-in for npm.
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { gzipSync, zstdCompressSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { Header } from 'tar';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { refusingProxy } from './refusing-proxy.ts';

const node = (name: string): Buffer => Buffer.from(`#!/bin/sh\nNAME=${name} exec "${process.execPath}" "$@"`);
const ARCHIVES = {
  'node.tar.gz': gzipSync(tar('node-v24/bin/node', node('server'))),
  'node.zip': zipSync({ 'node-v24/npm.cmd': Buffer.from(''), 'node-v24/node.exe': node('server') }),
  'node.conda': zipSync({ 'pkg-node.tar.zst': zstdCompressSync(tar('bin/node', node('server'))) }),
  'for-another-system.tar.gz': gzipSync(tar('node-v24/bin/node', Buffer.from('#!/bin/sh\nexit 1'))),
};
const PACKAGE = gzipSync(tar('package/bin/node', node('npm')));
const FILES = {
  'package-lock.json': '{}',
  'package.tgz': PACKAGE,
  'start.cjs': "process.stdout.write(process.env.NAME ?? 'own')",
  'pretend.cjs': `
    const { VERSION = '20.19.0', SYSTEM = 'darwin', IMPATIENT } = process.env;
    Object.defineProperties(process, {
      versions: { value: { ...process.versions, node: VERSION } },
      platform: { value: SYSTEM },
      arch: { value: 'x64' },
      report: { value: { getReport: () => ({ header: {} }) } },
    });
    const wait = setTimeout;
    if (IMPATIENT) globalThis.setTimeout = (then, ms, ...rest) => wait(then, ms / 100, ...rest);`,
  'npm-cli.js': `
    const fs = require('node:fs');
    if (process.argv[2] === 'pack') fs.copyFileSync(__dirname + '/package.tgz', 'node.tgz');
    else fs.rmSync('node_modules/node', { force: true });`,
};

let clone: string;

function tar(path: string, body: Buffer): Buffer {
  const archive = Buffer.alloc(4_096);
  new Header({ path, size: body.length, type: 'File', mode: 0o755 }).encode(archive);
  body.copy(archive, 512);
  return archive;
}

function write(name: string, content: string | Buffer): void {
  mkdirSync(dirname(join(clone, name)), { recursive: true });
  writeFileSync(join(clone, name), content);
}

/** Pins the archive as the first source, and npm's package as the second. */
async function offer(
  name: keyof typeof ARCHIVES = 'node.tar.gz',
  answer: RequestListener = (_, response) => response.end(ARCHIVES[name]),
): Promise<void> {
  const server = createServer(answer).listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const hash = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');
  const sources = [
    { from: 'the server', base, sha256: { [name]: hash(ARCHIVES[name]) } },
    { from: 'npm', sha256: { 'node@24': hash(PACKAGE) } },
  ];
  write('build/scripts/node-builds.json', JSON.stringify({ 'darwin-x64': sources, 'win32-x64': sources }));
}

const start = (env: NodeJS.ProcessEnv = {}, script = 'ready.mjs') =>
  promisify(execFile)(process.execPath, ['-r', './pretend.cjs', `build/scripts/${script}`, 'start.cjs'], {
    cwd: clone,
    env: { npm_execpath: join(clone, 'npm-cli.js'), XDG_CACHE_HOME: join(clone, 'user'), ...env },
  });

describe.skipIf(process.platform === 'win32')('the first start', { timeout: 60_000 }, () => {
  beforeEach(() => {
    clone = mkdtempSync(join(tmpdir(), 'quorum ready '));
    for (const [name, content] of Object.entries(FILES)) write(name, content);
    // The real pins stay behind, so that no test can reach their hosts.
    for (const name of globSync('*.mjs', { cwd: join(ROOT, 'build/scripts') }))
      cpSync(join(ROOT, 'build/scripts', name), join(clone, 'build/scripts', name));
    symlinkSync(join(ROOT, 'node_modules'), join(clone, 'build/node_modules'));
    mkdirSync(join(clone, 'node_modules'));
    return () => rmSync(clone, { recursive: true });
  });

  test.for([
    ['22.17.1', 'server'],
    ['22.18.0', 'own'],
    ['23.11.0', 'server'],
    ['24.0.0', 'own'],
    ['26.0.0', 'own'],
  ])('on Node %s uses this Node: %s', async ([VERSION, expected]) => {
    await offer();
    expect((await start({ VERSION })).stdout).toBe(expected);
  });

  test.for([
    ['node.zip', 'win32'],
    ['node.conda', 'darwin'],
  ] as const)('unpacks %s', async ([name, SYSTEM]) => {
    await offer(name);
    expect((await start({ SYSTEM })).stdout).toBe('server');
  });

  test('on Windows replaces a Node 24 that cannot delete paths with accents', async () => {
    await offer('node.zip');
    expect((await start({ SYSTEM: 'win32', VERSION: '24.13.0' })).stdout).toBe('server');
    expect((await start({ SYSTEM: 'win32', VERSION: '24.14.0' })).stdout).toBe('own');
  });

  test.for([false, true])(
    'a second command waits for the install, also after Ctrl C: %s',
    async (isInterrupted) => {
      // This npm runs until the file "go" exists.
      write(
        'npm-cli.js',
        `
      const fs = require('node:fs');
      fs.appendFileSync('log', '(');
      const timer = setInterval(() => fs.existsSync('go') && (clearInterval(timer), fs.appendFileSync('log', ')')), 10);`,
      );
      write('log', '');
      const log = (): string => readFileSync(join(clone, 'log'), 'utf8');
      const first = start({ VERSION: '24.0.0' });
      const ended = first.then(
        () => 0,
        ({ code }) => code,
      );
      await expect.poll(log).toBe('(');
      if (isInterrupted) first.child.kill('SIGINT');
      const second = start({ VERSION: '24.0.0' });
      await once(second.child.stderr as Readable, 'data');
      write('go', '');
      expect([(await second).stdout, await ended, log()]).toEqual(
        isInterrupted ? ['own', 130, '()()'] : ['own', 0, '()'],
      );
    },
  );

  test('puts the fetched Node first on PATH', async () => {
    await offer();
    write(
      'start.cjs',
      "delete process.env.NAME; require('child_process').execSync('node -p process.env.NAME', { stdio: 'inherit' })",
    );
    expect((await start({ PATH: dirname(process.execPath) })).stdout).toBe('server\n');
  });

  test.for<[string, RequestListener]>([
    ['HTTP 404', (_, response) => response.writeHead(404).end()],
    ['does not have its pinned SHA-256', (_, response) => response.end(PACKAGE)],
    ['other side closed', (_, response) => response.write('half', () => response.destroy())],
    ['timed out', (_, response) => response.write('half')],
  ])('falls back to npm after: %s', async ([reason, answer]) => {
    await offer('node.tar.gz', answer);
    const result = await start(reason === 'timed out' ? { IMPATIENT: '1' } : {});
    expect(result).toEqual({ stdout: 'npm', stderr: expect.stringContaining(reason) });
  });

  test('asks only npm if told to', async () => {
    await offer();
    expect((await start({ QUORUM_NODE_FROM: 'npm' })).stdout).toBe('npm');
  });

  test('downloads through the proxy in HTTP_PROXY', async () => {
    await offer();
    const proxy = await refusingProxy();
    expect((await start({ HTTP_PROXY: proxy.url })).stdout).toBe('npm');
    expect(proxy.asked).toHaveLength(1);
  });

  test('keeps neither a build that does not run nor a changed package, and says what to do', async () => {
    await offer('for-another-system.tar.gz');
    write('package.tgz', ARCHIVES['node.tar.gz']);
    const stderr = expect.stringMatching(/does not run.*pinned SHA-256.*Install Node 24\.\n$/s);
    await expect(start()).rejects.toMatchObject({ code: 1, stdout: '', stderr });
    expect(globSync('node_modules/.cache/*', { cwd: clone })).toEqual([]);
  });

  test('names a system without a build, and lets its install succeed', async () => {
    await offer();
    expect((await start({ SYSTEM: 'linux' }, 'postinstall.mjs')).stderr).toContain('none for linux-x64-musl');
  });

  test('downloads nothing if the install has fetched Node already', async () => {
    await offer();
    await start({}, 'postinstall.mjs');
    expect(await start()).toEqual({ stdout: 'server', stderr: expect.not.stringContaining('Fetching') });
  });

  test('succeeds in two processes at once, after an earlier one was killed', async () => {
    let requests = 0;
    await offer('node.tar.gz', (_, response) =>
      requests++ === 0 ? killed.child.kill('SIGKILL') : response.end(ARCHIVES['node.tar.gz']),
    );
    const killed = start();
    await expect(killed).rejects.toMatchObject({ signal: 'SIGKILL' });
    expect(await Promise.all([start(), start()])).toMatchObject([{ stdout: 'server' }, { stdout: 'server' }]);
  });

  test("uses the user's cache where its own cannot be written", async () => {
    await offer();
    write('node_modules/.cache', 'A file blocks root too.');
    await start();
    expect(globSync('user/quorum/*/bin/node', { cwd: clone })).toHaveLength(1);
    expect(await start()).toEqual({ stdout: 'server', stderr: '' });
  });
});
