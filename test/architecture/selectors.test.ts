// Chromium keeps one set of elements to restyle for all `:has()` rules. One `*` behind a `:has()` puts every element in it.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';

/** The selectors in which a compound without a name, class or attribute follows a `:has()`. */
function widening(css: string): string[] {
  const heads = css.replace(/\/\*.*?\*\//gs, '').match(/[^{};]+(?=\{)/g) ?? [];
  return heads.flatMap((head) => {
    let flat = head.replace(/\[[^\]]*\]/g, '[]');
    // From the inside out, each pair of brackets becomes a mark that says whether it held a `:has()`.
    while (/\([^()]*\)/.test(flat))
      flat = flat.replace(/(:has)?\(([^()]*)\)/g, (_, has, inside) =>
        has || inside.includes('§') ? '§' : '_',
      );
    const isWide = (selector: string) => /§.*[\s>+~](?:\*|:(?!is_|where_|global_))/s.test(selector.trim());
    return flat.split(',').some(isWide) ? head.trim() : [];
  });
}

test.each([
  ['table:has(.chosen) *::selection', true],
  ['tr:not(:has(> :nth-child(5))) > *', true],
  ['.a, .b:has(.c) > :first-child', true],
  ['.a:has(> *), .b *', false],
  ['.a:has(.b) :is(.c, .d)', false],
])('%s restyles every element: %s', (selector, isWide) => {
  expect(widening(`${selector} { color: red; }`)).toHaveLength(Number(isWide));
});

test('no rule for the screen has any element as its subject behind a :has()', () => {
  const sheets = globSync('renderer/**/*.css', { cwd: ROOT }).filter((file) => !file.endsWith('print.css'));
  expect(sheets.length).toBeGreaterThan(50);
  expect(sheets.flatMap((file) => widening(readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});
