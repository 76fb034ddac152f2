// Says where Electron's binary is. The npm package comes without it: its own installer fetches it at the first start,
// from where `ELECTRON_MIRROR` or npm's settings say. Not having it is no failure, so the answer is a value.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { addonError } from '../../electron/cli/native-addon.ts';
import { extraCertificates } from './npm-certificates.ts';

export type ElectronBinary = { readonly path: string } | { readonly missing: true; readonly reason: string };

/** Long enough for 110 MB over an ordinary line; a slower one gets the browser while the download goes on. */
export const FETCH_WAIT_MS = 150_000;

const EXECUTABLES: Partial<Record<NodeJS.Platform, string>> = {
  win32: 'electron.exe',
  darwin: 'Electron.app/Contents/MacOS/Electron',
};

interface Machine {
  readonly platform: NodeJS.Platform;
  readonly env: NodeJS.ProcessEnv;
  readonly uid: number | undefined;
}

const THIS_MACHINE: Machine = { platform: process.platform, env: process.env, uid: process.getuid?.() };

/** The binary, fetched if need be, for opening a window on this machine. `reason` completes "because ...". */
export async function findElectron(machine = THIS_MACHINE): Promise<ElectronBinary> {
  const obstacle = obstacleToWindows(machine);
  return obstacle ? { missing: true, reason: obstacle } : unlessSlow(fetchedElectron());
}

/** Stops waiting for a slow download, and prints its outcome when it ends. */
export function unlessSlow(download: Promise<ElectronBinary>): Promise<ElectronBinary> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      resolve({
        missing: true,
        reason: 'Electron is still downloading. Leave this running until it has arrived',
      });
      download.then(
        (electron) =>
          console.error(
            'path' in electron
              ? 'Electron has arrived. The next start opens the desktop app.'
              : electron.reason,
          ),
        console.error,
      );
    }, FETCH_WAIT_MS);
    download.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/** The binary, fetched if need be, whether or not this machine can open its windows. */
export async function fetchedElectron(): Promise<ElectronBinary> {
  const installed = installedElectron();
  if ('path' in installed) return installed;
  const folder = packageFolder();
  if (!folder) return installed;
  const installer = join(folder, 'install.js');
  const obstacle = obstacleToUnpacking(installer);
  if (obstacle) return { missing: true, reason: obstacle };
  console.error('Fetching Electron, once ...');
  const failure = await fetchElectron(installer);
  return failure
    ? { missing: true, reason: `Electron's binary could not be fetched: ${failure}` }
    : installedElectron();
}

/** The binary if it is already here; never fetches. */
export function installedElectron(folder = packageFolder(), env = process.env): ElectronBinary {
  if (!folder)
    return {
      missing: true,
      reason: 'npm left out Electron. Install Quorum again with --include=peer --legacy-peer-deps=false',
    };
  const pathFile = join(folder, 'path.txt');
  const name = existsSync(pathFile) ? readFileSync(pathFile, 'utf8').trim() : '';
  const dist = env.ELECTRON_OVERRIDE_DIST_PATH;
  const path = dist
    ? join(dist, name || (EXECUTABLES[process.platform] ?? 'electron'))
    : join(folder, 'dist', name);
  if ((dist || name) && existsSync(path)) return { path };
  return { missing: true, reason: "Electron's binary is not here" };
}

/** What would keep an Electron window from opening here, or `null`. */
function obstacleToWindows({ platform, env, uid }: Machine): string | null {
  if (platform !== 'linux') return null;
  if (!env.DISPLAY && !env.WAYLAND_DISPLAY) return 'there is no display for a window';
  if (uid === 0) return 'Electron does not run as root';
  return null;
}

/** Why the installer's native unpacker does not load, or `null`. The installer would drop the cause and blame npm. */
export function obstacleToUnpacking(
  installer: string,
  system?: Parameters<typeof addonError>[2],
): string | null {
  try {
    createRequire(installer)('@electron-internal/extract-zip');
    return null;
  } catch (error) {
    return addonError("Electron's unpacker", error, system).message;
  }
}

/** Runs the package's installer; the reason in a few words when it fails, else `null`. */
export function fetchElectron(installer: string, env = process.env): Promise<string | null> {
  // The installer ignores proxies unless it is asked, and does not read npm's settings for them.
  const proxy = {
    ELECTRON_GET_USE_PROXY: 'true',
    HTTPS_PROXY: env.HTTPS_PROXY || env.npm_config_https_proxy || env.npm_config_proxy,
    NO_PROXY: env.NO_PROXY || env.npm_config_noproxy,
  };
  const folder = mkdtempSync(join(tmpdir(), 'quorum-certificates-'));
  const certificates = join(folder, 'extra.pem');
  writeFileSync(certificates, extraCertificates(env));
  const child = spawn(process.execPath, [installer], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...env, ...proxy, NODE_EXTRA_CA_CERTS: certificates },
  });
  const cleanUp = (): void => {
    process.off('exit', cleanUp);
    child.kill();
    rmSync(folder, { recursive: true, force: true });
  };
  process.on('exit', cleanUp);
  let said = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said += text;
  });
  return new Promise<string | null>((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('close', (code) => resolve(code === 0 ? null : firstReason(said)));
  }).finally(cleanUp);
}

/** The first line of what the installer said, without the name of the error class and without addresses. */
function firstReason(said: string): string {
  const line = said.split('\n').find((each) => each.trim() !== '') ?? 'no reason given';
  return line
    .replace(/^\w*Error: /, '')
    .replace(/^terminated\s*$/, 'the connection was cut')
    .replace(/ for https?:\/\/\S+/g, '')
    .replace(/https?:\/\/\S+/g, '(address)')
    .trim()
    .slice(0, 120);
}

/** Electron is a peer dependency, which npm's settings can leave out. */
function packageFolder(): string | null {
  try {
    return dirname(createRequire(import.meta.url).resolve('electron/package.json'));
  } catch {
    return null;
  }
}
