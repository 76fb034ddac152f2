// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { inertPage } from '../../../../../renderer/editor/paste/inert-page.ts';
import { clipboardText } from '../../../../../renderer/features/plan/paste/clipboard-text.ts';
import { readPaste } from '../../../../../renderer/features/plan/paste/read-paste.ts';
import { takeAgenda } from '../../../../../renderer/session/meeting/agenda/copied.ts';
import type { CalendarDate } from '../../../../../shared/domain/time.ts';
import { runsOfText, type TextNode } from '../../../../e2e/support/seen-words.ts';
import { newId } from '../../../../shared/doc/peers.ts';

/** Each item's title, length, presenters and notes, with struck words in tildes. */
function itemsOf(html: string, text = '') {
  const context = { newId, people: [], date: '2026-03-10' as CalendarDate, aliases: new Map() };
  const read = readPaste(clipboardText({ text, html }) ?? '', context);
  if (!read.ok) throw new Error(read.error);
  const { days, people } = read.value;
  return days
    .flatMap(({ blocks }) => blocks.flatMap(({ items }) => items))
    .map(({ title, duration, presenters, prep }) => [
      title,
      duration,
      presenters.map((id) => people.find((one) => one.id === id)?.name).join(),
      runsOfText(prep as TextNode)
        .map(([words, isStruck]) => (isStruck ? `~${words}~` : words))
        .join('')
        .replace(/ +/g, ' ')
        .trim(),
    ]);
}

const table = (...rows: string[]) =>
  `<table>${['<td>Topic|<td>Duration|<td>Presenter', ...rows].map((row) => `<tr>${row.replaceAll('|', '</td>')}</td></tr>`).join('')}</table>`;

test.each([
  [
    '<td>Fee <s>500</s> 600|<td>5|<td><s>Dana</s> Lee',
    ['Fee 600', '5', 'Lee', 'Fee ~500~ 600 Presenter: ~Dana~ Lee'],
  ],
  [
    '<td>Fee|<td><s>10</s> 20|<td><s>Dana Roy</s>',
    ['Fee', '20', '', 'Duration: ~10~ 20 Presenter: ~Dana Roy~'],
  ],
  ['<td><s>500</s> 600 chairs|<td>5|<td>', ['600 chairs', '5', '', '~500~ 600 chairs']],
  ['<td><s>Fee</s>|<td><s>5</s>|<td><s>Dana Roy</s>', ['Fee', '5', 'Dana Roy', '']],
])('struck words in a row are only in the notes, unless the item is cancelled: %s', (row, item) => {
  expect(itemsOf(table(row))).toEqual([item]);
});

test.each([
  ['Fee <s>500</s> 600 for 10<sup>3</sup> units', true],
  ['5 <span style="font-family:Symbol">m</span>g', true],
  ['<span style="background-color:transparent">Fee</span>', false],
])('an empty entry field hands over one line whose plain text says something else: %s', (html, isTaken) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/plain', 'Fee');
  clipboardData.setData('text/html', html);
  const target = document.createElement('input');
  expect(takeAgenda({ clipboardData, target, preventDefault: () => {} }) !== null).toBe(isTaken);
});

test.each([
  ['<span style="font-family:Symbol">£</span> 5 <span style="font-family:\n Symbol">m</span>g', '≤ 5 μg'],
  [`<span style='font-family:"Wingdings"'><span>à ü û</span></span>`, '→ ✓ ✗'],
  [`<span style='font-family:"Wingdings 2"'>P O R</span>`, '✓ ✗ ☑'],
  ['5 <span style="text-transform:uppercase">mw</span>', '5 MW'],
  ['<font face="Symbol, serif">\uf0b3 \uf057 ≤</font> <font face=Wingdings>\uf0fc</font>', '≥ Ω ≤ ✓'],
  ['<style>.font5 {font-family:Symbol}</style><font class=font5>D</font>T', 'ΔT'],
  [`<span style="font-family:Symbol">a<span style='font:7pt "Arial"'>b</span></span>`, 'αb'],
  ['<span style="font-family:Segoe UI Symbol">£</span> <i style="font-family:Arial,Symbol">m</i>', '£ m'],
  ['<details><summary>a</summary> b <p>c</p></details>', 'a'],
  ['<details open><summary>a</summary> b</details>', 'a b'],
  ['a <span style="color:transparent">b <i style="color:red">c</i></span>', 'a c'],
  ['<style>.x {color:rgba(0, 0, 0, 0)}</style>a <i class=x>b</i> <i style="color:rgb(9,0,0)">c</i>', 'a c'],
  ['a <span style="color:transparent;-webkit-background-clip:text"><b>b</b></span>', 'a b'],
  // The text layer over a picture of a PDF's page.
  ['<span style="color:transparent">a</span>', 'a'],
])('the minutes and Plan get the signs that were seen: %s', (html, seen) => {
  expect(inertPage(html).body.textContent.replace(/\s+/g, ' ').trim()).toBe(seen);
  const text = new DOMParser().parseFromString(html.replace(/<style.*style>/, ''), 'text/html').body
    .textContent;
  expect(clipboardText({ text, html })).toBe(seen);
});

test('what a picture is called goes to the notes, not the title', () => {
  const picture = '<a href="https://a.example/c"><img src="https://a.example/c.png" alt="chart"></a>';
  expect(itemsOf(`<ul><li>-5% cut ${picture}</li><li>Roof <img alt="👍"></li></ul>`)).toEqual([
    ['-5% cut', '', '', '[chart]'],
    ['Roof 👍', '', '', ''],
  ]);
  expect(itemsOf(table('<td>Cut <img alt="chart">|<td>5|<td>'))[0]?.[0]).toBe('Cut');
});

test('a presenter who is merged over rows presents in each, and a merged length counts once', () => {
  const html = table('<td>Fee|<td rowspan=2>20|<td rowspan=2>Dana Roy', '<td>Roof');
  expect(itemsOf(html, 'Topic\tDuration\tPresenter\nFee\t20\tDana Roy\nRoof\t\t')).toEqual([
    ['Fee', '20', 'Dana Roy', ''],
    ['Roof', '', 'Dana Roy', ''],
  ]);
});

test.each(['#_ftn1', `${location.origin}/#_edn1`])('a link to the footnote %s is text', (href) => {
  const html = `<p>Fee<a href="${href}">[1]</a></p>`;
  expect(inertPage(html).querySelector('a')).toBeNull();
  expect(clipboardText({ text: '', html })).toBe('Fee[1]');
});
