import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';

const read = (...path: readonly string[]): string => readFileSync(join(ROOT, ...path), 'utf8');
const { desktopName, name, productName = name } = JSON.parse(read('package.json'));

test('the app’s id on Linux is in reverse-DNS form, which the portal for global shortcuts demands', () => {
  expect(desktopName).toMatch(/^(?:[A-Za-z]\w*\.){3,}desktop$/);
});

test('the desktop entry is named after that id, claims the app’s windows and opens quorum: links', () => {
  const entry = read('build', 'linux', desktopName).split('\n');
  expect(entry).toContain(`StartupWMClass=${desktopName.replace(/\.desktop$/, '')}`);
  expect(entry).toContain('Exec=/opt/Quorum/quorum %U');
  expect(entry.find((line) => line.startsWith('MimeType='))).toContain('x-scheme-handler/quorum;');
  expect(read('build', 'electron-builder.yml')).toContain('syncDesktopName: true');
});

test('the data folder and the keychain entry are named “quorum”, whatever that id is', () => {
  expect(productName).toBe('quorum');
});
