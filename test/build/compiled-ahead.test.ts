// Chromium takes the hint only where a file begins with it; Vite writes a line of its own before files that fetch others.
import { build, type Rolldown } from 'vite';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';

const FILES: Readonly<Record<string, string>> = {
  '/first.js': "export const later = () => [import('/one.js'), import('/other.js')];",
  '/one.js': "import { word } from '/both.js'; export const one = () => word();",
  '/other.js': "import { word } from '/both.js'; export const other = () => word();",
  '/both.js': 'export const word = () => document.title;',
};

test('files of the page begin with the word that has them compiled ahead', async () => {
  const result = (await build({
    configFile: `${ROOT}build/vite.config.ts`,
    logLevel: 'error',
    plugins: [
      {
        name: 'files',
        enforce: 'pre',
        resolveId: (id) => (id in FILES ? id : null),
        load: (id) => FILES[id],
      },
    ],
    build: {
      write: false,
      manifest: false,
      rolldownOptions: { input: '/first.js', preserveEntrySignatures: 'allow-extension' },
    },
  })) as Rolldown.RolldownOutput;
  const chunks = result.output.filter((part) => part.type === 'chunk');
  expect(chunks.some(({ code }) => code.includes('__vite__mapDeps'))).toBe(true);
  for (const { code } of chunks) expect(code).toMatch(/^\/\/# allFunctionsCalledOnLoad\n/);
});
