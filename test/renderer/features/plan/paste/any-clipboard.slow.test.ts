// @vitest-environment happy-dom
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { clipboardText, LONGEST_HTML } from '../../../../../renderer/features/plan/paste/clipboard-text.ts';
import { readPaste, readProposalPaste } from '../../../../../renderer/features/plan/paste/read-paste.ts';
import { parseQuickEntry } from '../../../../../renderer/session/meeting/agenda/quick-entry.ts';
import { plainText } from '../../../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../../../shared/domain/time.ts';
import { matchPastedPeople } from '../../../../../shared/grammar/pasted-people.ts';
import type { RichBlock } from '../../../../../shared/text/rich-text.ts';
import { newId } from '../../../../shared/doc/peers.ts';
import { person } from '../builders.ts';
import { CLIPBOARDS, flatten, outlines } from './outlines.ts';

const people = [person('Ola Berg')];
const context = { newId, people, date: '2026-03-10' as CalendarDate, aliases: new Map(), items: [] };

function agendaOf(text: string) {
  const read = readPaste(text, context);
  if (!read.ok) throw new Error(read.error);
  const blocks = read.value.days.flatMap((day) => day.blocks);
  return { ...read.value, blocks, items: blocks.flatMap(({ items }) => items) };
}

/** Lists each line of the notes with its depth, its words and its address. */
function linesOf(blocks: readonly RichBlock[], depth = 0): unknown[] {
  return blocks.flatMap((block) => {
    if (block.type === 'bulletList')
      return block.content.flatMap(({ content }) => linesOf(content, depth + 1));
    const href = /"href":"(.*?)"/.exec(JSON.stringify(block))?.[1] ?? null;
    return [[Math.max(depth, 1), plainText([block]).replace(/ ?https:\S+/, ''), href]];
  });
}

test.each(Object.entries(CLIPBOARDS))(
  'an outline from %s gives its items and proposals, with every word, level and address',
  (name, copy) => {
    fc.assert(
      fc.property(outlines(), (outline) => {
        const text = clipboardText(copy(outline)) ?? '';
        const meant = outline.map(({ words, minutes, href, points }) => [
          words,
          minutes ? `${minutes} min` : '',
          [
            ...(href ? [[1, name === 'indented text' ? '' : words, href]] : []),
            ...flatten(points, 1).map(([point, depth]) => [depth, point.words, point.href]),
          ],
        ]);
        const row = (title: string, duration: string, notes: readonly RichBlock[]) => [
          title,
          duration,
          plainText(notes) ? linesOf(notes) : [],
        ];
        expect(
          agendaOf(text).items.map(({ title, duration, prep }) => row(title, duration, prep.content)),
        ).toEqual(meant);
        const read = readProposalPaste(text, context);
        expect(
          read.ok &&
            read.value.proposals.map(({ title, estimate, notes }) => row(title, estimate, notes.content)),
        ).toEqual(meant);
      }),
      { numRuns: 20 },
    );
  },
);

test.each([
  ['[5m] News', 'News', '5m'],
  ['15 min: Roadmap', 'Roadmap', '15 min'],
  ['Risks (Ola, 5 min)', 'Risks', '5 min'],
  ['Risks (5m, @ola)', 'Risks', '5m'],
  ['Risks (5m, optional)', 'Risks (optional)', '5m'],
  ['Risks - 10 min - Ola Berg', 'Risks', '10 min'],
  ['Risks (Ola) 10m', 'Risks', '10m'],
  ['1. Budget - 10 min', 'Budget', '10 min'],
  ['• Phase 2 – 10 Min', 'Phase 2', '10 Min'],
  ['Triage - 15 minutes (hard stop at 20 past)', 'Triage (hard stop at 20 past)', '15 minutes'],
  ['Triage 15 min (hard stop)', 'Triage (hard stop)', '15 min'],
  ['Demo (10 - 15 min)', 'Demo', '10 - 15 min'],
  ['Demo (30 min with questions)', 'Demo (with questions)', '30 min'],
  ['10:00 - Budget', 'Budget', ''],
  ['10:00 - 15 min - Budget', 'Budget', '15 min'],
  ['10:00 3 ways to save', '3 ways to save', ''],
  ['2. 10:00–10:20 | Budget', 'Budget', '20'],
  ['9:30 a.m. - 10:00 a.m. Budget', 'Budget', '30'],
  ['12:30-1:30 Budget', 'Budget', '60'],
  ['Budget (10:00-10:20)', 'Budget', '20'],
  ['1.Budget—10 min', 'Budget', '10 min'],
  ['10:00 - 11 Budget', 'Budget', '60'],
  ['- 4.2 Release', '4.2 Release', ''],
  ['1.5 h Workshop', 'Workshop', '1.5 h'],
  ['2. May Day', 'May Day', ''],
  ...[
    'The 15 minute city',
    'Rust in 5 minutes',
    'Top 10 risks',
    '2.0 Release',
    'Roof (1/2)',
    'Roof (slides)',
    'Update @types/node',
    '.NET update',
    '@media/@import rules',
    'Approve December 12 minutes',
    'Welcome @ola as our new chair',
  ].map((line) => [line, line, '']),
])('"%s" is the item "%s" with the duration "%s", typed or pasted', (line, title, duration) => {
  expect(parseQuickEntry(line, people)).toMatchObject({ title, duration });
  expect(agendaOf(line).items).toMatchObject([{ title, duration }]);
});

test.each([
  ['•\tBudget\no\tQuotes\n•\tRoof\t5 min', 'Budget{Quotes} Roof'],
  ['1.\tBudget\na.\tQuotes\n2.\tRoof', 'Budget{a. Quotes} Roof'],
  ['1. Budget\n   - 500\n2. Roof', 'Budget{- 500} Roof'],
  ['1. Budget\n- Quotes\n2. Roof\n2.1 Tiles', 'Budget{Quotes} Roof{2.1 Tiles}'],
  ['**Budget**\n- Quotes\n\n**Roof**\n- Tiles', 'Budget{Quotes} Roof{Tiles}'],
  ['- Budget:\n  - Chair: Ola Berg\n- 12 May: party', 'Budget{Chair: Ola Berg} 12 May: party'],
  ['## Budget\n- Quotes\n## Roof', 'Budget{Quotes} Roof'],
  [
    '- Budget\n\nTo add a topic, edit [this page](https://example.org)',
    'Budget{To add a topic, edit this page}',
  ],
  ['## Board\nWe start on time.\n- Budget\n- Roof', '#Board Budget{We start on time.} Roof'],
  ['[Budget](https://example.org)\n- Quotes\nRoof\n- Tiles', 'Budget{Budget\nQuotes} Roof{Tiles}'],
  ['- 5 min - Budget - Ola Berg - [slides](https://example.org)', 'Budget{slides}'],
  [
    '# Retreat\n- Chat\n## Day 1\n9:00-10:00 Hall\n### Old\n- 5m Budget\n## Day 2\n- Roof',
    '#Old Budget{Retreat\nChat\n9:00-10:00 Hall} Roof',
  ],
  ['Welcome\nAgenda\n  Changes\nRoof', 'Welcome Agenda{Changes} Roof'],
  ['Reports\n  Clerk (5 min)\nRoof', 'Reports{Clerk (5 min)} Roof'],
  ['10:00 Budget\n- Quotes (5 min)\n10:30 Roof', 'Budget{Quotes (5 min)} Roof'],
  ['Board\n4 January 2027\n1. Budget', 'Budget{Board}'],
  ['- Budget\n  - Decision: approve it', 'Budget{Decision: approve it}'],
  ['- 9:00-10:00 (hall)\n  - [5m] Budget', 'Budget{9:00-10:00 (hall)}'],
  ['- Review the [slides](https://example.org)', 'Review the slides{slides}'],
  [
    '## Roof\n\nBy Sam\n\n- Quotes\n## Dues\n\nPresented by Ola',
    'Roof{By Sam\nQuotes} Dues{Presented by Ola}',
  ],
  ['- `@sharable` is repeated\n- Roof', '@sharable is repeated Roof'],
  ['- Meet on ~~Monday~~ Tuesday\n- Roof', 'Meet on Tuesday{Meet on Monday Tuesday} Roof'],
  ['1 Welcome\n2 Finance\n2.1 Budget\n3 AOB', 'Welcome Finance{2.1 Budget} AOB'],
  ['3 Ways to save\n5 Year plan', '3 Ways to save 5 Year plan'],
  ['## Old\n- Budget\n## New\n- Roof', '#Old Budget #New Roof'],
  ['Board\nAgenda\n1. Budget\n2. Roof', '#Board Budget Roof'],
  [
    'Hi all,\nhere is what we have for Monday:\n- Budget\n- Roof\n\nThanks,\nOla',
    'Budget{Hi all,\nhere is what we have for Monday:} Roof{Thanks,\nOla}',
  ],
  ['- [Budget][b]\n- Roof\n\n[b]: https://example.org', 'Budget{Budget} Roof'],
  [
    '<h2>Agenda</h2><ul><li><p>Budget</p><p>see *a*</p></li><li>Roof<br>Tiles</li></ul>',
    'Budget{see *a*} Roof{Tiles}',
  ],
  [
    '<ul><li data-aria-level="1">Budget</li></ul><ul><li data-aria-level="2">Quotes</li></ul>',
    'Budget{Quotes}',
  ],
  ['<p>Budget</p><p style="margin-left:36pt">Quotes</p><p>Roof</p>', 'Budget{Quotes} Roof'],
])('%j has the sections, items and notes %j', (text, meant) => {
  const { blocks } = agendaOf(clipboardText({ text, html: text.startsWith('<') ? text : '' }) ?? '');
  const parts = blocks.flatMap(({ title, items }) => [
    title && `#${title}`,
    ...items.map((item) => `${item.title}{${plainText(item.prep.content)}}`.replace('{}', '')),
  ]);
  expect(parts.filter(Boolean).join(' ')).toBe(meant);
});

test('an invitation copied as HTML keeps its call out of the agenda', () => {
  const link = 'https://teams.microsoft.com/l/meetup-join/19%3ameeting_x/0';
  const html = `<ul><li>Budget</li></ul><p>${'_'.repeat(40)}</p><p><b>Microsoft Teams</b></p><p><a href="${link}">Join the meeting now</a></p><p>Meeting ID: 123 456 789</p><p><b>Passcode:</b> aB3x</p>`;
  const { items, call } = agendaOf(clipboardText({ text: '', html }) ?? '');
  expect(items.map(({ title, prep }) => title + plainText(prep.content))).toEqual(['Budget']);
  expect(call).toEqual({
    link,
    dialIn: expect.arrayContaining([`Join the meeting now ${link}`, 'Passcode: aB3x']),
  });
});

const rowsOf = (text: string) =>
  agendaOf(text).items.map(({ title, duration, prep }) => [title, duration, linesOf(prep.content)]);
const TABLE_ITEMS = [
  [
    'Budget',
    '10 min',
    [
      [1, 'Budget', 'https://example.org/b'],
      [1, 'Rent | rates', null],
      [2, 'Lease', 'https://example.org/l'],
    ],
  ],
  ['Roof', '10 min', [[1, 'Tiles', null]]],
];

test('a table from a web page keeps its links, sub-points and columns', () => {
  const html = `<table><tr><th>Duration<th>Topic<th>Notes
    <tr><td rowspan="2">10 min<td><a href="https://example.org/b">Budget</a>
      <td><ul><li>Rent | rates<ul><li><a href="https://example.org/l">Lease</a></ul></ul>
    <tr><td>Roof<ul><li>Tiles</ul><td></table>`;
  const [budget, roof] = TABLE_ITEMS;
  expect(rowsOf(clipboardText({ text: 'Budget', html }) ?? '')).toEqual([budget, roof?.with(1, '')]);
});

test('a Markdown table keeps its links and sub-points, and shows no markup', () => {
  const text = `| Duration | Topic | Notes |
|---|---|---|
| 10 min | [Budget](https://example.org/b) | - Rent \\| rates<br>  - [Lease](https://example.org/l) |
| 10 min | **Roof**<br>Tiles | |`;
  expect(rowsOf(text)).toEqual(TABLE_ITEMS);
  const read = readProposalPaste(text, context);
  expect(read.ok && linesOf(read.value.proposals[0]?.notes.content ?? [])).toEqual(TABLE_ITEMS[0]?.[2]);
});

test('a wiki’s list of names means the listed people', () => {
  const names = ['Ola Berg', 'Unknown User (hgarrow)', 'Unknown User (tfenwick)', 'Kai-Wen Sorrel'];
  const list =
    '- [Ola Berg](#)\n- [Unknown User \\(hgarrow\\)](/display/h)\nUnknown User (tfenwick)\nKai-Wen';
  const listed = names.map((name) => person(name));
  expect(matchPastedPeople(list, listed).map(({ name }) => name)).toEqual(names);
});

test('a table without links or lists is read from its plain text, and an unsafe link is reported', () => {
  const html = '<h1>Agenda</h1><table><tr><td>9:00</td><td><b>Budget</b></td></tr></table>';
  expect(clipboardText({ text: '9:00\tBudget', html })).toBe('9:00\tBudget');
  const { items, findings } = agendaOf('- [Budget](javascript:void(0))');
  expect(JSON.stringify(items)).not.toContain('javascript');
  expect(findings).toMatchObject([{ kind: 'link' }]);
});

test('too much HTML is refused, and the limit for text holds after the conversion', () => {
  expect(clipboardText({ text: 'a', html: `<li>${'a'.repeat(LONGEST_HTML)}` })).toBeNull();
  expect(clipboardText({ text: 'a', html: '<li>'.repeat(50_000) })).toBeNull();
  const text = clipboardText({
    text: 'a',
    html: `<a href="https://example.org/${'a'.repeat(200_000)}">a</a>`,
  });
  expect(readPaste(text ?? '', context)).toMatchObject({ error: 'too-long' });
});

test('a sign-in list gives plain names, and a first name means the listed person', () => {
  const list = '## Present\n* [Ana Roth](https://example.org/ana)\n·\t**Mia Holt**\n+ Ola\n*';
  expect(matchPastedPeople(list, people).map(({ name }) => name)).toEqual([
    'Ana Roth',
    'Mia Holt',
    'Ola Berg',
  ]);
});

test('a struck title with a duration beside it is a cancelled item', () => {
  expect(agendaOf('- ~~Talk~~ 10 min\n- Roof').items).toMatchObject([
    { title: 'Talk', duration: '10 min', cancelled: '' },
    { title: 'Roof', cancelled: null },
  ]);
});

test('proposals keep the headings of sections that have no item', () => {
  const read = readProposalPaste(
    '# Part one\n## Old\n- Budget\n## New\n- Roof\n\nAny other business:',
    context,
  );
  const notes = read.ok && read.value.proposals.map(({ notes }) => plainText(notes.content));
  expect(notes).toEqual(['Part one · Old', 'New\nAny other business']);
});

test.each([
  ['Sam Lee, Ola Berg', ['Sam Lee', 'Ola Berg']],
  ['Nina, Josh & Ola', ['Nina', 'Josh', 'Ola Berg']],
  ['Sam Lee, Acme', ['Sam Lee']],
])('the line "%s" names %j where Ola Berg is listed', (line, names) => {
  expect(matchPastedPeople(line, people).map(({ name }) => name)).toEqual(names);
});

test.each([
  [['Budget', 'Top 10 Risks'], 'Budget, Top 10 Risks'],
  [['Top 1 Haushalt', 'Top 2 Dach'], 'Haushalt, Dach'],
  [['Budget', 'Top 2: Roof'], 'Budget, Roof'],
])('the rows %j of a table are the items and proposals "%s"', (topics, meant) => {
  const text = ['Topic\tMinutes', ...topics.map((topic) => `${topic}\t10`)].join('\n');
  const read = readProposalPaste(text, context);
  for (const rows of [agendaOf(text).items, read.ok ? read.value.proposals : []])
    expect(rows.map(({ title }) => title).join(', ')).toBe(meant);
});

test.each([
  ['a hidden row', 'a\t1\nsecret\t2', '<table><tr><td>a<td>1</table>', '| a | 1 |\n| --- |'],
  ['a hidden word', 'a secret', '<p>a <span style="display: none">secret</span></p>', 'a'],
  [
    'a struck cell',
    'a\t1',
    '<style>.x{text-decoration:line-through}</style><table><tr><td class=x>a<td>1</table>',
    '| ~~a~~ | 1 |\n| --- |',
  ],
  ['code in a cell', 'x', '<table><tr><td><pre>a\nb</pre><td>1</table>', '| a<br>b | 1 |\n| --- |'],
  ['a raised figure', '106 t', '<p>10<sup>6</sup> t</p>', '10⁶ t'],
  ['a heading in a cell', '', '<table><tr><td><h2>a</h2><td><ul><li>b</ul></table>', '| a | - b |\n| --- |'],
])('a clipboard whose plain text misleads is read from its HTML: %s', (_, text, html, read) => {
  expect(clipboardText({ text, html })).toBe(read);
});
