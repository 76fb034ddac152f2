// Builds the page and the shell into dist/, and knows when that is not needed.
import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { collectPackages, LICENSES_FILE, licenseTexts } from './licenses.ts';
import { onceLocked } from './lock.mjs';
import { precompress } from './precompress.ts';
import { buildForProduction } from './production-build.ts';
import { ROOT } from './project.ts';

const STAMP = join(ROOT, 'dist', '.built');
const AFTER_PAGE = [
  'vite.offline',
  'vite.electron',
  'vite.preload',
  'vite.relay',
  'vite.peer',
  'vite.calendar',
  'vite.cli',
];
const SOURCES = [
  'renderer/**/*',
  'shared/**/*',
  'electron/**/*',
  'build/*.ts',
  'build/icons/*',
  'build/notices/**/*',
  'docs/**/*',
  'LICENSE',
  'package-lock.json',
  'tsconfig.json',
];

/** Builds dist/ anew. */
export async function buildApp(): Promise<void> {
  // Taken first: a file that is edited during the build makes the next one.
  const hash = sourceHash();
  const packages = new Set<string>();
  const plugins = () => [collectPackages(packages)];
  const bundle = async (configs: readonly string[]): Promise<void> => {
    for (const name of configs) {
      const configFile = join(ROOT, 'build', `${name}.config.ts`);
      await buildForProduction({ configFile, logLevel: 'warn', plugins: plugins(), worker: { plugins } });
    }
  };
  const page = join(ROOT, 'dist', 'renderer');
  await bundle(['vite']);
  await Promise.all([precompress(page), bundle(AFTER_PAGE)]);
  writeFileSync(join(page, LICENSES_FILE), licenseTexts(packages, page));
  // Again: the licence file names the service worker's packages, and the service worker precaches that file.
  await bundle(['vite.offline']);
  writeFileSync(STAMP, hash);
}

/** Builds dist/ unless it is the build of just these sources. */
export async function ensureBuild(): Promise<void> {
  const isBuilt = (): boolean => existsSync(STAMP) && readFileSync(STAMP, 'utf8') === sourceHash();
  await onceLocked(isBuilt, () => {
    console.error('Building the app ...');
    return buildApp();
  });
}

/** Over contents, not times: a fresh checkout and a touched file must give the same answer. */
function sourceHash(): string {
  const hash = createHash('sha256');
  for (const name of globSync(SOURCES, { cwd: ROOT }).sort()) {
    const file = join(ROOT, name);
    if (statSync(file).isFile()) hash.update(name).update('\0').update(readFileSync(file)).update('\0');
  }
  return hash.digest('hex');
}
