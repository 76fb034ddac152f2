import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { canShare } from '../../build/shared-tests.ts';
import { systemTests, testsNamed } from '../../build/test-tiers.ts';

const find = (patterns: readonly string[]): string[] => globSync(patterns, { cwd: ROOT });

test('a test file has only a suffix that means something in its folder', () => {
  const system = new Set(find(systemTests()));
  const misnamed = find(testsNamed('')).filter((file) => {
    const suffixes = system.has(file)
      ? /^[^.]+(?:\.(?:core|full-browser|serial|release|serial\.release|nightly))?\.test\.ts$/
      : /^[^.]+(?:\.(?:slow|release))?\.test\.tsx?$/;
    return !suffixes.test(file);
  });
  expect(system.size).toBeGreaterThan(0);
  expect(misnamed).toEqual([]);
});

test.for([
  ['test/electron/security/csp.test.ts', true],
  ['test/renderer/editor/motions.test.ts', false],
  ['test/renderer/storage/backups.test.ts', true],
  ['test/renderer/sync/relay/strained.test.ts', false],
] as const)('%s shares a worker: %s', ([file, shares]) => {
  expect(canShare(file)).toBe(shares);
});
