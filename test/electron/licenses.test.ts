// The licence file of the build, checked against other evidence of what the build contains.
import { createHash } from 'node:crypto';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LICENSES_FILE, licenseTexts } from '../../build/scripts/licenses.ts';
import { ROOT } from '../../build/scripts/project.ts';
import { ALL_FONTS } from '../../shared/publish/pdf/font-packages.ts';

const read = (path: string): string => readFileSync(join(ROOT, path), 'latin1');
const text = read(`dist/renderer/${LICENSES_FILE}`);
const built = (pattern: string): string[] => globSync(`dist/{renderer,electron}/${pattern}`, { cwd: ROOT });

test('names every package in the source maps of the page, its workers, the shell and the relay', () => {
  const sources: string[] = built('**/*.map').flatMap((map) => JSON.parse(read(map)).sources);
  const names = new Set(
    sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []),
  );
  expect([...names]).toEqual(expect.arrayContaining(['react', 'docx', 'workbox-core', 'hyperdht', 'pg']));
  expect([...names].filter((name) => !text.includes(`\n${name} `))).toEqual([]);
  expect(text).not.toMatch(/^(?:vitest|typescript|electron-builder) /m);
});

test('names every Rust crate whose path is in a WebAssembly file', () => {
  const paths = built('**/*.wasm').flatMap((file) => [
    ...read(file).matchAll(/registry\/src\/[^/]+\/([\w-]+?)-\d+\.\d+\.\d/g),
  ]);
  const crates = new Set(paths.map(([, name]) => name ?? ''));
  expect(crates).toContain('krilla');
  const words = new Set(text.split(/[\s,:]+/));
  expect([...crates].filter((name) => !words.has(name))).toEqual([]);
});

test('covers fonts, data and code that no bundler sees', () => {
  const expected = [
    ...ALL_FONTS.map(({ name }) => `/${name}`),
    '@fontsource-variable/inter ',
    'SIL OPEN FONT LICENSE',
    'LICENSE_LIBERATION',
    'LICENSE_OPENJPEG',
    'GeoNames',
    'Creative Commons Attribution 4.0 International Public License',
    'libsodium',
    '\npako ',
    read('LICENSE').trim(),
  ];
  expect(expected.filter((part) => !text.includes(part))).toEqual([]);
});

test('the service worker keeps this version of the file for offline use', () => {
  const revision = createHash('sha256').update(text, 'latin1').digest('hex').slice(0, 16);
  const entry = new RegExp(`${LICENSES_FILE}\\W+revision\\W+(\\w+)`);
  expect(entry.exec(read('dist/renderer/service-worker.js'))?.[1]).toBe(revision);
});

test('a bundled package without a licence text fails the build', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-license-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name: 'bare', license: 'LicenseRef-own' }));
  expect(() => licenseTexts([folder], folder)).toThrow('has no licence text');
});
