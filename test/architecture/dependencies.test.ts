import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSources } from './imports.ts';

const manifest = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

test('every imported package is declared, and installed for users unless only the page bundles it', () => {
  const installed = {
    ...manifest.dependencies,
    ...manifest.optionalDependencies,
    ...manifest.peerDependencies,
  };
  const undeclared = readSources().flatMap(({ file, packages }) =>
    packages
      .filter((name) => !name.includes(':') && !(name in installed))
      .filter((name) => !(file.startsWith('renderer/') && name in manifest.devDependencies))
      .map((name) => `${file} > ${name}`),
  );
  expect(undeclared).toEqual([]);
});
