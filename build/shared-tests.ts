// Finds the unit tests that can share a worker, so that each library is loaded once and not once a file.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ROOT } from './scripts/project.ts';

/** Code without global state. */
const ALWAYS = 'test/{shared,convergence}/**/*.test.ts';
const CANDIDATES = 'test/{architecture,build,electron/*,relay,renderer}/**/*.test.ts';
/** What test/setup.ts cannot put back: a DOM, a mocked module, and the app's own stores and language. */
const GLOBAL_STATE =
  /@vitest-environment|\bvi\.(?:mock|doMock|resetModules|hoisted)|process\.env\.\w+ = |setState|setTranslator|setRegion/;
/** A helper is loaded once a worker, so its hooks would serve only the first file. */
const HOOK = /^(?:before|after)(?:Each|All)\(/m;

export function findSharedTests(): readonly string[] {
  const candidates = globSync(CANDIDATES, { cwd: ROOT }).map((file) => file.replaceAll('\\', '/'));
  return [ALWAYS, ...candidates.filter(canShare)];
}

/** Whether neither a test nor the helpers that it imports show a sign of such state. */
export function canShare(test: string): boolean {
  const files = new Set([test]);
  for (const file of files) {
    const source = readFileSync(join(ROOT, file), 'utf8');
    if (GLOBAL_STATE.test(source) || (file !== test && HOOK.test(source))) return false;
    for (const [, path = ''] of source.matchAll(/(?:from|import) '(\.[^']+\.tsx?)'/g)) {
      const imported = posix.join(posix.dirname(file), path);
      if (imported.startsWith('test/') && existsSync(join(ROOT, imported))) files.add(imported);
    }
  }
  return true;
}
