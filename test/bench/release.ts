// A released version, installed and built, for benchmarks that measure today's code beside it.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../build/scripts/project.ts';

const COMMITS = {
  '4f8ff74': '4f8ff74b7c0837321174dc81256fbc817621fec8',
  c126677e: 'c126677eb58fba77c91140971ebdf3501f0a95b0',
  '881e2861': '881e28611e6596dbff0678ac90ec3ff1b1a44bf8',
  d6bd50ea: 'd6bd50ea93e8027f5dbe47fb470ee688bfed1b7e',
  d4c33b5c: 'd4c33b5ce42934ea1d721312e8250d92455403f3',
  '2e3fbcd7': '2e3fbcd7908c52a54e0175724c6b3b58c4fa8a09',
  b22b09d0: 'b22b09d06092b0967cdd550d52a4c57489db8bd3',
  e2220fb7: 'e2220fb799ead6d68eb152b08ee167e26ebba642',
};
export type Release = keyof typeof COMMITS;

/**
 * The folder of the release, with its own `node_modules` and `dist`. It is made once, in the user's cache: inside the
 * project, its imports could resolve to today's packages.
 */
export function releaseCheckout(release: Release): string {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorum');
  const folder = join(cache, `release-${release}`);
  if (existsSync(folder)) return folder;
  if (spawnSync('git', ['cat-file', '-e', `${COMMITS[release]}^{commit}`], { cwd: ROOT }).status !== 0) {
    throw new Error(
      `Commit ${release} was not found. Comparing with that release needs git and a full clone (git fetch --unshallow).`,
    );
  }
  mkdirSync(cache, { recursive: true });
  // Built under another name, so that an interrupted or parallel run never leaves half a checkout.
  const staging = mkdtempSync(`${folder}-`);
  try {
    build(release, staging);
    if (!existsSync(folder)) renameSync(staging, folder);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
  return folder;
}

function build(release: Release, folder: string): void {
  console.error(`Installing and building release ${release}, once ...`);
  const archive = execFileSync('git', ['archive', COMMITS[release]], { cwd: ROOT, maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-xf', '-'], { cwd: folder, input: archive });
  // Standard output is reserved for the benchmark's JSON.
  execFileSync(process.execPath, ['build/scripts/ready.mjs', 'build/scripts/build.ts'], {
    cwd: folder,
    // The release is built for production, whatever a test runner has set.
    env: { ...process.env, INIT_CWD: folder, NODE_ENV: undefined },
    stdio: ['ignore', 2, 2],
  });
}
