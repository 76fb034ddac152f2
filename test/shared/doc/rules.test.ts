import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../../', import.meta.url));

test('every rule of the document is named by a test, and every rule a test names exists', () => {
  const rules = readFileSync(`${root}shared/doc/RULES.md`, 'utf8').matchAll(/\*\*(D\d+)\*\*/g);
  const files = globSync(
    'test/{shared/doc,shared/publish,convergence,renderer/editor,renderer/session/series,renderer/session/library,renderer/session/closed}/**/*.test.ts',
    {
      cwd: root,
    },
  );
  const titles = files.flatMap((file) => readFileSync(root + file, 'utf8').match(/'(?:D\d+[ :])+/g) ?? []);
  const named = new Set(titles.flatMap((title) => title.match(/D\d+/g) ?? []));
  expect([...named].toSorted()).toEqual([...rules].map(([, id]) => id).toSorted());
});
