// Files that end in .txt, or in nothing, are read by their content.

import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import fc from 'fast-check';
import { zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { sniffText } from '../../../shared/import/formats/sniff-text.ts';
import { unpackDocuments } from '../../../shared/import/formats/zip-documents.ts';
import { exportedText, minuted, withMeta } from '../publish/export-samples.ts';
import { documentBytes, importDocument, summaryOf } from './documents.ts';
import { allItems, importText, WIKI_PAGE } from './import-fixture.ts';

const FIXTURES = fileURLToPath(new URL('../../fixtures/', import.meta.url));
const fixture = (name: string) => Buffer.from(documentBytes(name)).toString();
const warningsOf = (name: string, text: string) =>
  importText(name, text).report.findings.map(({ reason }) => reason.key);

/** Fixtures that give another meeting as .txt, each with its reason. */
const DIFFERENT: Record<string, string> = {};

const FILES = [...globSync('**/*.{md,csv}', { cwd: FIXTURES }).map((file) => FIXTURES + file), WIKI_PAGE];

describe.each(['.txt', ''])('with the ending "%s"', (ending) => {
  test('every Markdown and CSV fixture gives the same meeting, except those that are listed', () => {
    const different = FILES.filter((file) => {
      const [name, text] = [basename(file), readFileSync(file, 'utf8')];
      const renamed = importText(name.replace(/\.\w+$/, ending), text);
      return JSON.stringify(renamed.record) !== JSON.stringify(importText(name, text).record);
    });
    expect(FILES.length).toBeGreaterThan(20);
    expect(different.map((file) => basename(file)).sort()).toEqual(Object.keys(DIFFERENT).sort());
  });

  test.each(LANGUAGES)('readable Markdown in %s is still known as an export', async (language) => {
    const text = await exportedText('readable', withMeta(minuted(), { language }));
    expect(importText(`minutes${ending}`, text).record).toEqual(importText('minutes.md', text).record);
  });
});

test('a date at the end of a name is no ending', () => {
  const text = 'Time,Topic\n09:00,Budget\n09:30,Roof\n';
  expect(summaryOf(importText('Agenda 25.02.2026', text)).items).toEqual(['Budget', 'Roof']);
});

test('a file without an ending is skipped in a zip archive', () => {
  const bytes = zipSync({ LICENSE: Buffer.from('MIT'), 'a.txt': Buffer.from('Notes') });
  expect(unpackDocuments({ name: 'all.zip', bytes })).toMatchObject({
    value: { documents: [{ name: 'a.txt' }], skipped: [{ name: 'LICENSE' }] },
  });
});

test.each([
  [
    'semicolons under a title',
    'Board\n9 March 2026\n\nTime;Topic;Presenter\n09:00;Budget;Ann Lee\n09:30;Roof;Bo Ek',
  ],
  ['a short row', 'Time,Topic,Presenter\n09:00,Budget,Ann Lee\n09:40,Break\n10:00,Roof,Bo Ek'],
  ['spaces after the commas', 'Time, Topic\n09:00, Budget\n09:30, Roof'],
  ['a line end in a cell', 'Topic,Notes\r\nBudget,"One,\r\ntwo"\r\nRoof,\r\n'],
  ['tabs', 'Topic\tDuration\nBudget\t10\nRoof\t5'],
  ['no headings', '09:00,Budget,Ann Lee\n09:30,Roof,Bo Ek\n10:00,Close,'],
  ["Excel's first line", 'sep=;\nTopic;Duration\nBudget;10'],
])('a table with %s is CSV', (_, text) => {
  expect(sniffText(text)).toBe('csv');
});

const CHAT = ['<ada> use a <table> there', '<tom> or <b>this</b>, <i>that</i> and <p>text</p>'];
const PLAIN = [
  ...CHAT,
  'Use <b>a</b>, <i>b</i> and <em>c</em>.',
  'We met, talked, and left.',
  'Present: Ann Lee, Bo Ek',
  'Name, role and address are on the form',
  'Budget',
  '\tThe roof leaks.',
  '\t\tAction: Ann Lee to call the roofer',
  '    the <a> element is too small',
  '# of members: 12',
  '# echo `date` > stamp',
  '<!-- Cy objects -->',
  "Ann called it `fine' and Bo `good'.",
  'Saved as C:\\minutes\\_old',
  '```\n<p>One</p><p>Two</p><p>Three</p>\n```',
  '',
];

test('any mix of chat, prose, tabs and fenced code stays plain text', () => {
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...PLAIN), { minLength: 1, maxLength: 30 }), (lines) => {
      expect(sniffText(lines.join('\n'))).toBe('text');
    }),
    { numRuns: 300, seed: Number(process.env.QUORUM_SEED ?? 1) },
  );
});

test.each([
  ['begins with a speaker', CHAT.join('\n')],
  ['has headings and code', `# Call\n\n## Layout\n\nSee \`grid\`.\n${CHAT.join('\n')}`],
])('a chat that %s keeps the tags that it mentions', (_, text) => {
  const words = JSON.stringify(importText('chat.txt', text).record);
  for (const tag of ['<ada>', '<table>', '<p>text</p>']) expect(words).toContain(tag);
});

describe.each(['a.txt', 'a.md'])('a tag that %s only mentions', (name) => {
  const tags = [
    'script',
    'style',
    'textarea',
    'title',
    'select',
    'iframe',
    'svg',
    'template',
    'button',
    'embed',
  ];

  test.each([
    ['in a sentence', (tag: string) => `The <${tag}> tag must go.`],
    ['at the start of a line', (tag: string) => `<${tag}> must go.`],
    ['in a cell', (tag: string) => `Ann\tThe <${tag}> tag must go.\nBo\tYes`],
    ['above an example', (tag: string) => `The <${tag}> must go.\n\n~~~\n<${tag}></${tag}>\n~~~`],
  ])('stays text %s, with all that follows', (_, line) => {
    for (const tag of tags) {
      const text = `# Minutes\n\n## Build\n\nRun \`make\`.\n\n${line(tag)}\n\n## Budget\n\nDecision: Buy it`;
      const result = importText(name, text);
      expect(summaryOf(result), tag).toMatchObject({ items: ['Build', 'Budget'], decisions: ['Buy it'] });
      expect(JSON.stringify(result.record)).toMatch(new RegExp(`<${tag}> (?:tag )?must go`));
    }
  });
});

test('Markdown in a text file keeps its lines, its indented action items and a quoted script', () => {
  const lines = 'ann - in favour\nbob - against\nRent 400';
  const text = `# Minutes\n\n## Build\n\nRun \`make\` now\n${lines}\n\n    Action: Call the bank\n\nDrop <script>x()</script>\n\n## Roof`;
  const result = importText('a.txt', text);
  expect(plainText(allItems(result.record)[0]?.minutes ?? [])).toBe(
    `Run make now\n${lines}\nCall the bank\nDrop <script>x()</script>`,
  );
  expect(summaryOf(result).actions).toHaveLength(1);
});

test.each([
  ['paragraphs', '1. Footer', '<p>Hours</p>\n<p>Prices</p>\n<p>Contact</p>'],
  ['links', '1. Footer', '<a href="/a">One</a>\n<a href="/b">Two</a>\n<a href="/c">Three</a>'],
  ['commands', '1. Backups', '# rm old\n# echo `date`\nShare is \\\\server\\_backup, not <b>here</b>'],
  [
    'a comment among Markdown',
    '## Build\n\nRun `make`.\n\n## Footer',
    '<!-- Cy objects -->\nDrop <!-- key 4471 --> too',
  ],
])('minutes in a text file keep the %s that they quote', (_, heading, quoted) => {
  const { record } = importText('a.txt', `Web group\n\n${heading}\n\n${quoted}\n\nDecision: Go on`);
  const words = allItems(record).map(({ title, minutes }) => `# ${title}\n${plainText(minutes)}`);
  for (const line of quoted.split('\n')) expect(words.join('\n')).toContain(line);
});

test('a comment above the title of Markdown in a text file is not the title', () => {
  const text = '<!-- made by a tool -->\n\n# Board\n\n## Build\n\nDone.\n\n## Fair\n\nSoon.';
  expect(importText('a.txt', text).record).toEqual(importText('a.md', text).record);
});

test('a table of months below the first item is no list of attendees', () => {
  const table = '| Post | April | May | June |\n|---|---|---|---|\n| Income | 1 | 2 | 3 |';
  const text = `# Board, 4 March 2027\n\nChair: Ada Berg\n\n## Figures\n\n${table}\n\nDecision: Noted.`;
  expect(warningsOf('a.txt', text)).not.toContain('import.finding.unreadNames');
});

test('minutes with a table of tabs among their lines stay plain text', () => {
  expect(sniffText('Board\nPresent: Ann Lee\nTime\tTopic\n09:00\tBudget\n09:30\tRoof')).toBe('text');
});

test('Markdown that begins with HTML is not taken for a web page', () => {
  const text = '<p align="center">Club</p>\n\n# Board\n\n## Roof\n\n- [ ] @Ann mend it\n\n## Fair\n\nSoon.';
  expect(importText('a.txt', text).record).toEqual(importText('a.md', text).record);
});

describe('markup that stays in the text', () => {
  const rows = (cell: string) => `Topic,Notes\n${`Roof,${cell}\n`.repeat(8)}`;

  test.each([
    ['a.csv', rows('<b>leaks</b>')],
    ['a.txt', `Board\n\n${'<ac:task>Call</ac:task>\n'.repeat(8)}`],
    ['a.txt', `h1. Board\n\n${'See [[Roof]] and {color:red}this{color}\n'.repeat(4)}`],
  ])('is warned of in %s', (name, text) => {
    expect(warningsOf(name, text)).toContain('import.finding.markup');
  });

  test.each([
    ['in a fence', `Board\n\n\`\`\`\n${'<b>x</b>\n'.repeat(20)}\`\`\``],
    ['in a short chat', CHAT.join('\n')],
    ['that was read', readFileSync(WIKI_PAGE, 'utf8')],
  ])('is no warning %s', (_, text) => {
    expect(warningsOf('a.txt', text)).not.toContain('import.finding.markup');
  });
});

describe('minutes whose items have a length', () => {
  const expected = summaryOf(importText('garden.md', fixture('garden.md')));
  const plain = fixture('garden.md').replace(/^#+ |\*\*|^\|.*\n/gm, '');

  test.each([
    ['boxes in brackets', plain],
    ["Word's boxes", plain.replace('[ ]', '☐').replace('[x]', '☒')],
    ['boxes without bullets', plain.replace(/^- (?=\[|Decision)/gm, '')],
    ['a wrapped action item', plain.replace('print posters', 'print\nposters')],
  ])('give the same as plain text with %s', (_, text) => {
    const result = importText('garden.txt', text);
    expect(expected.actions).toHaveLength(3);
    expect(summaryOf(result)).toEqual(expected);
    expect(allItems(result.record).at(-1)?.minutes).toMatchObject({
      content: [{ content: [{ text: 'Nothing was raised.' }] }],
    });
  });

  test('an agenda with check boxes keeps its items', () => {
    const text = '- [ ] Budget (10 min)\n- [ ] Roof (5 min)\n- [ ] Other business';
    expect(summaryOf(importText('a.txt', text))).toMatchObject({
      items: ['Budget', 'Roof', 'Other business'],
      actions: [],
    });
  });
});

describe("Word's ticked box", () => {
  const minutes = (lines: string) => `<h1>Minutes, 9 February 2026</h1>${lines}`;

  test('finishes an action item, and ticks an attendee', async () => {
    const html = minutes(
      '<h2>Present</h2><p>☒ Mia Holt</p><p>☐ Ola Lind</p><h2>Fair</h2><p>☒ @Mia Holt book the hall</p>',
    );
    expect(summaryOf(await importDocument('a.html', html))).toMatchObject({
      people: ['Mia Holt'],
      absent: ['Ola Lind'],
      actions: ['done Mia Holt: book the hall | null'],
    });
  });

  test('does not finish a cancelled action item that was copied from an export', async () => {
    const html = minutes('<h2>Fair</h2><p>☒ A3 Mia Holt: book the hall · Cancelled</p>');
    expect(summaryOf(await importDocument('a.html', html)).actions).toEqual([]);
  });
});

describe('a roll call among numbered items', () => {
  const text = fixture('roll-call.txt');

  test.each([
    ['as written', text],
    ['indented by tabs', text.replaceAll('    ', '\t')],
    ['indented as a whole', text.replace(/^/gm, '    ')],
    ['not indented', text.replace(/^ +/gm, '')],
    ['without empty lines', text.replaceAll('\n\n', '\n')],
    ['with bullets', text.replaceAll('\n\n', '\n').replace(/^ +(?=\p{Lu})/gmu, '$&- ')],
    ['with names beside their labels', text.replace(/:\n\n +/g, ': ').replace(/Berg\n +/, 'Berg, ')],
  ])('tells the absent from the present, and finds the items, %s', (_, written) => {
    expect(summaryOf(importText('board.txt', written))).toMatchObject({
      date: '2026-03-18',
      people: ['Ada Berg', 'Tom Ek'],
      absent: ['Ola Lind'],
      items: ['Call to order', 'Finance'],
      actions: [expect.stringMatching(/^open Tom Ek: ask the bank .* slipway \| 2026-04-01$/)],
    });
  });

  test('tells the absent from the present where it is the only entry with text', () => {
    const list =
      'Board minutes\n\n1. Welcome\n2. Roll call\n   Present: Ada Berg, Tom Ek\n   Absent: Ola Lind\n3. Roof\n4. Fair';
    const { people, absent, items } = summaryOf(importText('board.txt', list));
    expect({ people, absent }).toEqual({ people: ['Ada Berg', 'Tom Ek'], absent: ['Ola Lind'] });
    expect(items).toEqual(expect.arrayContaining(['Welcome', 'Roof', 'Fair']));
  });
});

test.each([
  'Round the table (2):\nAda Berg\nTom Ek',
  'Round the table [2 of 5]: Ada Berg, Tom Ek',
  'Round the table (2 people) - Ada Berg, Tom Ek',
  "Couldn't make it (2): Ada Berg, Tom Ek",
])('%j is asked about as it is without its count', (list) => {
  const asked = (text: string) =>
    warningsOf('a.md', `Club minutes, 9 February 2026\n\n${text}\n\n## Roof\n\nDecision: We mend it.`);
  expect(asked(list)).toEqual(asked(list.replace(/ [([].*?[)\]]/, '')));
  expect(asked(list).join()).toMatch(/unreadNames|unreadAbsent/);
});
