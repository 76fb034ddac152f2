import { once } from 'node:events';
import { cp, glob, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  FETCH_WAIT_MS,
  fetchElectron,
  findElectron,
  installedElectron,
  obstacleToUnpacking,
  unlessSlow,
} from '../../build/scripts/electron-binary.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { refusingProxy } from '../build/refusing-proxy.ts';

let folder: string;

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-electron-'));
});
afterEach(() => rm(folder, { recursive: true }));

describe("Electron's binary", () => {
  test('is here when its package has fetched it', async () => {
    await mkdir(join(folder, 'dist'));
    await writeFile(join(folder, 'dist', 'electron'), '');
    await writeFile(join(folder, 'path.txt'), 'electron');
    expect(installedElectron(folder, {})).toEqual({ path: join(folder, 'dist', 'electron') });
  });

  test('is not here when npm left out its package', () => {
    expect(installedElectron(null, {})).toEqual({
      missing: true,
      reason: expect.stringContaining('--include=peer'),
    });
  });

  test('is not here when only a trace of it is', async () => {
    await writeFile(join(folder, 'path.txt'), 'electron');
    expect(installedElectron(folder, {})).toMatchObject({ missing: true });
  });

  test('is not here when nothing is', () => {
    expect(installedElectron(folder, {})).toMatchObject({ missing: true });
  });

  test('may be somewhere else, as the package allows', async () => {
    await writeFile(join(folder, 'electron'), '');
    const elsewhere = { ELECTRON_OVERRIDE_DIST_PATH: folder };
    expect(installedElectron(join(folder, 'package'), elsewhere)).toEqual({ path: join(folder, 'electron') });
  });

  test.each([
    [{}, 1000, 'there is no display for a window'],
    [{ DISPLAY: ':0' }, 0, 'Electron does not run as root'],
  ])('is of no use where no window can open (%j, user %i)', async (env, uid, reason) => {
    expect(await findElectron({ platform: 'linux', env, uid })).toEqual({ missing: true, reason });
  });
});

describe('fetching it', () => {
  const installer = async (code: string) => {
    const file = join(folder, 'install.cjs');
    await writeFile(file, code);
    return file;
  };

  test('that works has no reason', async () => {
    expect(await fetchElectron(await installer(''))).toBeNull();
  });

  test('that fails gives the first line of why, without addresses', async () => {
    const file = await installer(
      "console.error('\\nTypeError: fetch failed for https://example.org/electron.zip\\n    at somewhere'); process.exit(1)",
    );
    expect(await fetchElectron(file)).toBe('fetch failed');
    await installer("console.error('TypeError: terminated'); process.exit(1)");
    expect(await fetchElectron(file)).toBe('the connection was cut');
  });

  test.for(['HTTPS_PROXY', 'npm_config_https_proxy'])('goes through the proxy in %s', async (name) => {
    const proxy = await refusingProxy();
    const mirror = new URL(proxy.url).host;
    const file = await installer(
      `import(${JSON.stringify(import.meta.resolve('@electron/get'))}).then((get) => get.download('0.0.1'))`,
    );
    await fetchElectron(file, { [name]: proxy.url, ELECTRON_MIRROR: `https://${mirror}/` });
    expect(proxy.asked).toEqual([mirror]);
  });

  test.for([
    ['npm_config_cafile', null],
    ['npm_config_ca', null],
    ['npm_config_userconfig', null],
    ['NODE_EXTRA_CA_CERTS', null],
    ['NOTHING', expect.stringContaining('self-signed')],
  ])("trusts a company's certificate only where it is configured: %s", async ([name, failure]) => {
    const tls = (file: string) => join(ROOT, 'test/fixtures/tls', file);
    const [cert, key] = [await readFile(tls('before.crt'), 'utf8'), await readFile(tls('before.key'))];
    const server = createServer({ cert, key }, (socket) => socket.on('error', () => {}).end()).listen(
      0,
      '127.0.0.1',
    );
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const file = await installer(`
      require('tls').connect(${Object(server.address()).port}, '127.0.0.1', { servername: 'before' }).resume()
        .on('error', (error) => { console.error(error.message); process.exitCode = 1; })`);
    const npmrc = join(folder, 'npmrc');
    await writeFile(npmrc, `cafile=${tls('before.crt')}`);
    const values: Record<string, string> = { npm_config_ca: cert, npm_config_userconfig: npmrc };
    const env = {
      PATH: process.env.PATH,
      NODE_EXTRA_CA_CERTS: tls('after.crt'),
      [name]: values[name] ?? tls('before.crt'),
    };
    expect(await fetchElectron(file, env)).toEqual(failure);
  });

  test('that is slow gives way to the browser, goes on, and says when it has arrived', async () => {
    const print = vi.spyOn(console, 'error').mockImplementation(() => {});
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
    const download = fetchElectron(await installer('')).then((reason) =>
      reason ? ({ missing: true, reason } as const) : { path: 'electron' },
    );
    const waiting = unlessSlow(download);
    vi.advanceTimersByTime(FETCH_WAIT_MS);
    expect(await waiting).toMatchObject({ reason: expect.stringContaining('still downloading') });
    await download;
    expect(print).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('has arrived'));
  });
});

describe("Electron's unpacker", () => {
  /** Runs the real loader on addons that the system refuses to load. */
  async function refusedOnWindows(): Promise<string | null> {
    const unpacker = 'node_modules/@electron-internal/extract-zip';
    await cp(join(ROOT, unpacker), join(folder, unpacker), { recursive: true });
    for await (const addon of glob('**/*.node', { cwd: folder })) await writeFile(join(folder, addon), '');
    return obstacleToUnpacking(join(folder, 'install.js'), {
      platform: 'win32',
      arch: 'x64',
      env: { SystemRoot: folder },
    });
  }

  test('loads as it is installed', () => {
    expect(obstacleToUnpacking(join(ROOT, 'node_modules/electron/install.js'))).toBeNull();
  });

  test('asks for the Visual C++ runtime where Windows lacks it', async () => {
    expect(await refusedOnWindows()).toMatch(/Visual C\+\+ runtime.*vc_redist\.x64\.exe/);
  });

  test("gives the system's reason where Windows has the runtime", async () => {
    await mkdir(join(folder, 'System32'));
    await writeFile(join(folder, 'System32', 'vcruntime140.dll'), '');
    expect(await refusedOnWindows()).toMatch(/^Electron's unpacker could not be loaded: .*\.node/);
  });
});
