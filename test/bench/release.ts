// The last release, installed and built, for the benchmarks and the test that run today's code beside it.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../build/scripts/project.ts';

export const LAST_RELEASE = {
  version: '0.10.0',
  commit: '562dc3019b73f8dea914c10495f6ffd47d32b35d',
} as const;
/** Names the last release in figures. */
export const RELEASE = LAST_RELEASE.version;

/**
 * The folder of the release, with its own `node_modules` and `dist`. It is made once, in the user's cache: inside the
 * project, its imports could resolve to today's packages.
 */
export function releaseCheckout(): string {
  const { version, commit } = LAST_RELEASE;
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorum');
  const folder = join(cache, `release-${commit.slice(0, 8)}`);
  if (existsSync(folder)) return folder;
  if (spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: ROOT }).status !== 0) {
    throw new Error(
      `Commit ${commit} was not found. Comparing with ${version} needs git and a full clone (git fetch --unshallow).`,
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
  console.error(`Installing and building release ${LAST_RELEASE.version}, once ...`);
  const archive = execFileSync('git', ['archive', LAST_RELEASE.commit], { cwd: ROOT, maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive });
  // Standard output is reserved for the benchmark's JSON.
  execFileSync(process.execPath, ['build/scripts/ready.mjs', 'build/scripts/build.ts'], {
    cwd: folder,
    // The release is built for production, whatever a test runner has set.
    env: { ...process.env, INIT_CWD: folder, NODE_ENV: undefined },
    stdio: ['ignore', 2, 2],
  });
}
