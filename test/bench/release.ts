// The released version, installed and built, for benchmarks that measure today's code beside it.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../build/scripts/project.ts';

export const RELEASE = '4f8ff74';
const COMMIT = '4f8ff74b7c0837321174dc81256fbc817621fec8';

/**
 * The folder of the release, with its own `node_modules` and `dist`. It is made once, in the user's cache: inside the
 * project, its imports could resolve to today's packages.
 */
export function releaseCheckout(): string {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorum');
  const folder = join(cache, `release-${RELEASE}`);
  if (existsSync(folder)) return folder;
  if (spawnSync('git', ['cat-file', '-e', `${COMMIT}^{commit}`], { cwd: ROOT }).status !== 0) {
    throw new Error(
      `Commit ${RELEASE} was not found. Comparing with that release needs git and a full clone (git fetch --unshallow).`,
    );
  }
  mkdirSync(cache, { recursive: true });
  // Built under another name, so that an interrupted or parallel run never leaves half a checkout.
  const staging = mkdtempSync(`${folder}-`);
  try {
    build(staging);
    if (!existsSync(folder)) renameSync(staging, folder);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  return folder;
}

function build(folder: string): void {
  console.error(`Installing and building release ${RELEASE}, once ...`);
  const archive = execFileSync('git', ['archive', COMMIT], { cwd: ROOT, maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive });
  // Standard output is reserved for the benchmark's JSON.
  execFileSync(process.execPath, ['build/scripts/ready.mjs', 'build/scripts/build.ts'], {
    cwd: folder,
    env: { ...process.env, INIT_CWD: folder },
    stdio: ['ignore', 2, 2],
  });
}
