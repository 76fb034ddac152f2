// An imported HTML file is read by the same rules as a paste.

import { expect, test } from 'vitest';
import { readHtmlPage } from '../../../shared/import/formats/html-page.ts';
import { type HtmlNode, MAX_NODES } from '../../../shared/import/tree/html-tree.ts';
import { allItems, importText } from './import-fixture.ts';

const written = (node: HtmlNode): string => {
  if (node.type === 'text') return node.text;
  const inner = node.children.map(written).join('');
  return /^(?:s|del|ins)$/.test(node.tag) ? `${node.tag}(${inner})` : inner;
};

test.each([
  [
    '<p>Budget <del cite="mailto:A">2026</del><ins cite="mailto:A">2027</ins> <del>old</del>',
    'Budget 2027 del(old)',
  ],
  [
    '<p>Staff<a class=msocomanchor>[A1]</a></p><div style="mso-element:\ncomment-list"><p>private</div>',
    'Staff',
  ],
  [
    '<style>td.x {text-decoration:\nline-through}</style><table><tr><td class=x>Sell<td>Keep</table>',
    's(Sell)Keep',
  ],
  ['<table><tr style="text-decoration: line-through"><td>Sell<td><b>9</b></table>', 's(Sell)s(9)'],
  ['<style>.x {text-decoration:line-through}</style><p class=x style="text-decoration:none">Keep', 'Keep'],
  ['<p><span style="font-family:Symbol">£</span> 5 <font face=Symbol>m</font>g', '≤ 5 μg'],
])('%j reads as %j', (html, meant) => {
  const nodes = readHtmlPage(html, { nodes: MAX_NODES }).parts.flatMap((part) =>
    part.kind === 'table'
      ? part.rows.flatMap(({ cells }) => cells.flatMap((cell) => cell.nodes))
      : part.nodes,
  );
  expect(nodes.map(written).join('')).toBe(meant);
});

test.each([
  '<table><tr><th>Topic<th>Presenter<tr><td>Fee <s>500</s> 600<td><s>Dana Roy</s></table>',
  '<ol><li>Fee <s>500</s> 600</ol>',
])('struck words are in the notes of an item, and in no title or name: %s', (agenda) => {
  const { record } = importText('a.html', `<h1>Board</h1><h2>Agenda</h2>${agenda}`);
  const [item] = allItems(record);
  expect([item?.title, record.people]).toEqual(['Fee 600', []]);
  expect(JSON.stringify(item)).toContain('"text":"500","marks":[{"type":"strike"}]');
});
