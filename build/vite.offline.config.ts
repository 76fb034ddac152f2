import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';
import { findAppFile } from '../electron/security/app-files.ts';
import type { BuildFacts } from '../renderer/platform/offline/build-check.ts';
import { ON_DEMAND_ASSET } from '../renderer/platform/offline/on-demand-assets.ts';
import { BROWSER_TARGETS } from './first-script.ts';
import { DESKTOP_ASSET } from './offline-files.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const page = join(root, 'dist', 'renderer');
const WORKER = 'service-worker.js';

const served = globSync('**/*.*', { cwd: page })
  .map((name) => name.replaceAll(sep, '/'))
  .filter(
    (name) =>
      findAppFile(page, name) && !name.endsWith('.map') && name !== WORKER && !DESKTOP_ASSET.test(name),
  )
  .sort();

function describeBuild(): BuildFacts {
  const [entryScript] = /assets\/index-[\w-]+\.js/.exec(readFileSync(join(page, 'index.html'), 'utf8')) ?? [];
  if (!entryScript) throw new Error('The page has no entry script');
  return { entryScript, hashes: Object.fromEntries(served.map((name) => [name, hashOf(name)])) };
}

/**
 * What is served of the page, which is built before: one file that cannot be had, and none is kept. The names of those
 * under assets/ change with what is in them.
 */
function listFiles() {
  return served
    .filter((name) => !ON_DEMAND_ASSET.test(name))
    .map((name) => ({ url: name, revision: name.startsWith('assets/') ? null : hashOf(name) }));
}

const listOnDemand = (): readonly string[] =>
  globSync('assets/*', { cwd: page }).flatMap(
    (name) => ON_DEMAND_ASSET.exec(name.replaceAll(sep, '/'))?.[0] ?? [],
  );

const hashOf = (name: string) =>
  createHash('sha256')
    .update(readFileSync(join(page, name)))
    .digest('hex')
    .slice(0, 16);

/** The worker that opens the page while its server is away: beside the page, because it may serve only what is below it. */
export default defineConfig({
  root,
  publicDir: false,
  define: {
    'import.meta.env.QUORUM_BUILD': JSON.stringify(describeBuild()),
    'import.meta.env.QUORUM_FILES': JSON.stringify(listFiles()),
    'import.meta.env.QUORUM_ON_DEMAND': JSON.stringify(listOnDemand()),
  },
  build: {
    outDir: page,
    emptyOutDir: false,
    target: BROWSER_TARGETS,
    sourcemap: true,
    rolldownOptions: {
      input: 'renderer/platform/offline/service-worker.ts',
      output: { format: 'iife', entryFileNames: WORKER },
    },
  },
});
