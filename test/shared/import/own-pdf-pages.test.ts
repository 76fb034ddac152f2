import { expect, test } from 'vitest';
import { readOwnPdf } from '../../../shared/import/formats/quorum/own-pdf.ts';
import { importPages } from '../../../shared/import/import-page.ts';
import { allItems, importOptions, outline } from './import-fixture.ts';

test.each([
  ['<ul><li><p>One</p></li></ul>', ['- One', '  - Two', '- Three']],
  ['<ul><li><p>One</p></li><ul><li><p>Half</p></li></ul></ul>', ['- One', '  - Half', '  - Two', '- Three']],
])('a nested list that goes on over the page after %s gains no empty bullet', (end, lines) => {
  const pages = [
    `<h1>Board</h1><h2>Minutes</h2><h3>1 Roof</h3>${end}`,
    '<ul><ul><li><p>Two</p></li></ul><li><p>Three</p></li></ul>',
  ];
  const read = importPages(
    [readOwnPdf(pages.map((html) => ({ html, margin: '' })))],
    'a.pdf',
    importOptions(),
  );
  expect(read.ok && outline(allItems(read.value.record)[0]?.minutes.content ?? [])).toEqual(lines);
});
