// Finds the unit tests that can share a worker, so that each library is loaded once and not once a file.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ROOT } from './scripts/project.ts';

/** Code without global state. */
const ALWAYS = 'test/{shared,convergence}/**/*.test.ts';
const CANDIDATES = 'test/{electron/*,relay,renderer}/**/*.test.ts';
const GLOBAL_STATE =
  /@vitest-environment|\bvi\.(?!fn|wait)|globalThis|process\.env\.\w+ = |setState|fake-indexeddb|i18n\/translate/;
/** A helper is loaded once a worker, so its hooks would serve only the first file. */
const HOOK = /^(?:before|after)(?:Each|All)\(/m;

export function findPureTests(): readonly string[] {
  const candidates = globSync(CANDIDATES, { cwd: ROOT }).map((file) => file.replaceAll('\\', '/'));
  return [ALWAYS, ...candidates.filter(isPure)];
}

/** Whether neither a test nor the helpers that it imports show a sign of global state. */
export function isPure(test: string): boolean {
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
