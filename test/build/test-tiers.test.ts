import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { canShare } from '../../build/shared-tests.ts';
import * as tiers from '../../build/test-tiers.ts';

test('every pattern of a tier finds tests', () => {
  const patterns = Object.values(tiers).flat();
  expect(patterns.filter((pattern) => globSync(pattern, { cwd: ROOT }).length === 0)).toEqual([]);
});

test.for([
  ['test/electron/security/csp.test.ts', true],
  ['test/renderer/editor/motions.test.ts', false],
  ['test/renderer/storage/backups.test.ts', true],
  ['test/renderer/sync/relay/strained.test.ts', false],
] as const)('%s shares a worker: %s', ([file, shares]) => {
  expect(canShare(file)).toBe(shares);
});
