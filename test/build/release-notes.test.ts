import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { releaseNotes } from '../../build/scripts/release-notes.ts';

const CHANGELOG =
  '# Changelog\r\n\r\n## 1.2.10\r\n\r\nLater.\r\n\r\n## 1.2.1\n\n### New\nThis.\n\n## 1.2.0\n\n## 1.1.0\nOlder.';

test('a tag gives the section of its version', () => {
  expect(releaseNotes('v1.2.1', '1.2.1', CHANGELOG)).toEqual({ ok: true, value: '### New\nThis.' });
});

test.for([
  ['v1.2.10', '1.2.1', 'package.json has version 1.2.1'],
  ['v1.3.0', '1.3.0', 'no section'],
  ['v1.2.0', '1.2.0', 'no section'],
] as const)('%s is refused for version %s', ([tag, version, reason]) => {
  expect(releaseNotes(tag, version, CHANGELOG)).toEqual({
    ok: false,
    error: expect.stringContaining(reason),
  });
});

test('the changelog and the lock file have the version of the package', () => {
  const read = (file: string): string => readFileSync(`${ROOT}/${file}`, 'utf8');
  const [manifest, lock] = ['package.json', 'package-lock.json'].map((file) => JSON.parse(read(file)));
  expect(releaseNotes(`v${lock.version}`, manifest.version, read('CHANGELOG.md'))).toMatchObject({
    ok: true,
  });
});
