// What makes long minutes readable, in every format. pdf-heads-and-notes.test.ts has what depends on the PDF's pages.

import { describe, expect, test } from 'vitest';
import type { JoinWay, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { redactLines } from '../../../shared/publish/gate/rows.ts';
import { descendants, textOf, textOfSpans } from '../../../shared/publish/layout/blocks.ts';
import { resultsOf } from '../../../shared/publish/layout/results.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { importDocument } from '../import/documents.ts';
import { allItems, outline } from '../import/import-fixture.ts';
import { ended } from './ended-meeting.ts';
import { exported, exportedText, unzipped } from './export-samples.ts';
import {
  action,
  bullets,
  day,
  decision,
  doc,
  item,
  link,
  NOW,
  para,
  person,
  point,
  text,
} from './sample-record.ts';
import { buildPrintable, ofRevision } from './whole-meeting.ts';

const MINUTES = defaultPublishOptions('minutes', NOW);
const blocksOf = (record: MeetingRecord, options: Partial<PublishOptions> = {}) =>
  buildPrintable(record, { ...MINUTES, ...options }).blocks;
const mailOf = (record: MeetingRecord) => summarize(redact(record, MINUTES));

describe('a speaker', () => {
  const said = (...minutes: RichBlock[]): MeetingRecord => ({
    ...ended(...minutes),
    people: [person('ann', 'Ann Lee', { shortName: 'AL' }), person('bo', 'Bo Ek'), person('bo2', 'Bo Lind')],
  });

  test.each<[string, RichBlock, string[]]>([
    ['a whole name', para('Ann Lee: It leaks.'), ['Ann Lee']],
    ['a first name', para('Ann: It leaks. Bo Ek: Yes.'), ['Ann']],
    ['a short name', para('AL: It leaks.'), ['AL']],
    ['a name in a list', bullets(point('Bo Ek: It leaks.')), ['Bo Ek']],
    ['a name before a link', para('Ann: ', text('Plan', link('https://example.org/'))), ['Ann']],
    ['a first name that two people have', para('Bo: It leaks.'), []],
    ['an unknown name', para('Note: It leaks.'), []],
    ['a name with more words', para('Ann said: It leaks.'), []],
    ['a name with a format of its own', para(text('Ann: It leaks.', { type: 'italic' })), []],
  ])('with %s is bold only if the editor marks it', (_, block, names) => {
    const spans = descendants(blocksOf(said(block))).flatMap((each) => ('spans' in each ? each.spans : []));
    expect(spans.filter(({ bold }) => bold).map((span) => span.text)).toEqual(names);
  });

  test('is bold in Word, on the web page and in Markdown, but not in Quorum Markdown', async () => {
    const record = said(para('Ann: It leaks.'));
    expect(unzipped((await exported('docx', record)).bytes)['word/document.xml']).toMatch(
      /<w:b\/><w:bCs\/><\/w:rPr><w:t[^>]*>Ann</,
    );
    expect(await exportedText('html', record)).toMatch(/<(b|strong)>Ann<\/\1>: It leaks/);
    expect(await exportedText('readable', record)).toContain('**Ann**: It leaks.');
    expect(await exportedText('md', record)).toContain('\nAnn: It leaks.');
  });

  test.for([
    ['docx', 'a.docx'],
    ['pdf', 'a.pdf'],
    ['readable', 'a.md'],
  ] as const)('and a link come back from %s as they were written', async ([format, name]) => {
    const minutes = [
      para('Ann: It leaks.'),
      para('Bo Ek:'),
      bullets(point('Since May')),
      para('Ann Lee: See ', text('the plan', link('https://example.org/plan')), '.'),
    ];
    const { bytes } = await exported(format, { ...said(...minutes), run: [] }, { embed: false });
    const items = allItems((await importDocument(name, bytes)).record).filter(({ kind }) => kind === 'topic');
    expect(
      items.map((each) => outline([...each.prep.content, ...each.minutes.content]).filter(Boolean)),
    ).toEqual([outline(minutes)]);
  });
});

test('Word has a footnote for each link that does not show its address', async () => {
  const plan = text('the plan', link('https://example.org/plan'));
  const bare = text('example.org/bare', link('https://example.org/bare'));
  const parts = unzipped((await exported('docx', ended(para(plan), para(bare), para(plan)))).bytes);
  expect(parts['word/document.xml']?.match(/<w:footnoteReference /g)).toHaveLength(2);
  expect(parts['word/document.xml']).not.toContain('example.org/plan');
  expect(parts['word/footnotes.xml']?.match(/https:\/\/example\.org\/\w+/g)).toEqual(
    Array(2).fill('https://example.org/plan'),
  );
});

describe('the row "To join"', () => {
  const joining = (...ways: readonly (readonly [JoinWay['kind'], string])[]): MeetingRecord => ({
    ...ended(),
    logistics: ways.map(([kind, value], at) => ({
      id: `w${at}` as never,
      kind,
      label: '',
      value,
      details: '',
    })),
  });
  const zoom = ['link', 'https://zoom.us/j/81112223334'] as const;
  const rowOf = (record: MeetingRecord, dialIn = false) =>
    /To join\n(.*)/.exec(textOf(blocksOf(record, { dialIn })))?.[1];

  test.each([
    [joining(zoom), false, undefined],
    [joining(['link', 'https://meet.example.org/board']), false, undefined],
    [joining(['link', 'Teams call']), true, undefined],
    [
      joining(['place', 'Microsoft Teams Meeting'], ['link', 'https://teams.live.com/meet/93']),
      false,
      undefined,
    ],
    [joining(zoom), true, zoom[1]],
    [joining(['link', 'meet.example.org']), true, 'meet.example.org'],
    [joining(['link', 'Ask Ann for the link']), false, 'Ask Ann for the link'],
    [joining(['place', 'Room 2'], zoom), false, 'Room 2'],
    [ofRevision(joining(zoom), 8), false, 'Zoom'],
  ])('is left out where it only names a service (%#)', (record, dialIn, row) => {
    expect(rowOf(record, dialIn)).toBe(row);
  });
});

describe('a decision', () => {
  const list = bullets(point('Gutters', bullets(point('Zinc'))), point('A ladder'));
  const approved = ended(decision('d', 'We approve the following:'), list, para('Tea was served.'));
  const cellOf = (record: MeetingRecord): string => {
    const table = blocksOf(record).find((block) => block.type === 'table' && block.style === 'register');
    return table?.type === 'table' ? textOf(table.rows[1]?.cells[1] ?? []) : '';
  };

  test('that ends in a colon has its list in the table, the email, the CSV file and the register', async () => {
    expect(cellOf(approved)).toBe('We approve the following:\nGutters\nZinc\nA ladder');
    expect(mailOf(approved).text).toContain(
      '- D1 We approve the following:\n  • Gutters\n  \u00a0\u00a0• Zinc\n  • A ladder\n\n',
    );
    expect(await exportedText('csv', approved, { what: 'decisions' })).toMatch(
      /"We approve the following:\s+• Gutters\s+• Zinc\s+• A ladder"/,
    );
    expect(resultsOf(redact(approved, MINUTES)).decisions[0]?.text).toMatch(/following:\n• Gutters\n/);
    expect(registerLines(approved).decisions[0]?.points).toEqual([
      { depth: 0, marker: '•', text: 'Gutters' },
      { depth: 1, marker: '•', text: 'Zinc' },
      { depth: 0, marker: '•', text: 'A ladder' },
    ]);
  });

  test.each<[string, RichBlock[], string]>([
    ['has no colon', [decision('d', 'Agreed.'), list], 'Agreed.'],
    ['has a paragraph above the list', [decision('d', 'Agreed:'), para('Also:'), list], 'Agreed:'],
    [
      'has an empty line above the list',
      [decision('d', 'Agreed: '), para(), bullets(point('Tea'))],
      'Agreed: \nTea',
    ],
    [
      'is in a list itself',
      [bullets(point('Roof', decision('d', '同意：'), bullets(point('Tea'))), point('No'))],
      '同意：\nTea',
    ],
  ])('that %s takes only a list that continues it', (_, minutes, cell) => {
    expect(cellOf(ended(...minutes))).toBe(cell);
  });

  test('keeps the numbers of its list, and repeats no anchor of a line in it', async () => {
    const steps: RichBlock = {
      type: 'orderedList',
      attrs: { start: 3 },
      content: [point('Roof', action('a', 'Call'))],
    };
    const record = ended(decision('d', 'Agreed:'), steps);
    expect(mailOf(record).text).toContain('- D1 Agreed:\n  3. Roof\n  A1 Call\n');
    expect((await exportedText('html', record)).match(/id="action-1"/g)).toHaveLength(1);
  });

  test('has no list in a version that an earlier release published', async () => {
    expect(cellOf(ofRevision(approved, 8))).toBe('We approve the following:');
    expect(await exportedText('csv', ofRevision(approved, 8), { what: 'decisions' })).not.toContain(
      'Gutters',
    );
  });

  test('loses the passcodes in its list when the register is exported', () => {
    const { decisions } = registerLines(
      ended(decision('d', 'We meet here:'), bullets(point('Passcode: 447109'))),
    );
    expect(redactLines(decisions, [])[0]?.points?.[0]?.text).toBe('Passcode: […]');
  });

  test('with its list is not reported as cut short by an import', async () => {
    const { report } = await importDocument('a.md', (await exported('readable', approved)).bytes);
    expect(report.findings.map(({ reason }) => reason.key)).not.toContain('import.finding.cutShort');
  });
});

describe('an item', () => {
  const titled = (...titles: string[]): MeetingRecord => ({
    ...ended(),
    run: [],
    days: [
      day(
        'd',
        '2026-03-11',
        titles.map((title, at) => item(`i${at}`, { title, minutes: doc(action(`a${at}`, 'Call')) })),
      ),
    ],
  });
  const headingsOf = (record: MeetingRecord) =>
    blocksOf(record).flatMap((block) =>
      block.type === 'heading' && block.level === 3 ? textOfSpans(block.spans) : [],
    );

  test.each([
    '1a) Gutters',
    '(b) Gutters',
    'iv) Gutters',
    '4(b) Gutters',
    '1a. Gutters',
    'TOP 7 Gutters',
    '2. Gutters',
  ])('that was typed as %j has no second number', (title) =>
    expect(headingsOf(titled('Welcome', title))).toEqual(['1 Welcome', title]),
  );

  test.each(['3 new hires', '1.2 release', '3. Quartal', '3d printing', '2026) odd'])(
    'named %j keeps its number',
    (title) => expect(headingsOf(titled('Welcome', title))).toEqual(['1 Welcome', `2. ${title}`]),
  );

  test('keeps a doubtful typed number where most items have one', () => {
    expect(headingsOf(titled('Welcome', '4. Roof', '4.1 Slates'))).toEqual([
      '1 Welcome',
      '4. Roof',
      '4.1 Slates',
    ]);
  });

  test('goes by its typed number in tables and other formats, and keeps its title in Quorum Markdown', async () => {
    const record = titled('Welcome', '1a) Gutters');
    expect(textOf(blocksOf(record))).toMatch(/A2\nCall\nOpen\n1a\n/);
    expect(textOf(blocksOf(record, { what: 'agenda' }))).toContain('1a\nGutters');
    expect(await exportedText('readable', record)).toContain('## 1a) Gutters\n');
    const again = await importDocument('a.md', (await exported('md', record)).bytes);
    expect(allItems(again.record).map(({ title }) => title)).toEqual(['Welcome', '1a) Gutters']);
  });

  test('is named in the table of action items where another has the same number', () => {
    expect(textOf(blocksOf(titled('Welcome', '1) Gutters')))).toMatch(/A2\nCall\nOpen\n1\) Gutters\n/);
  });

  test('has both numbers in a version that an earlier release published', () => {
    expect(headingsOf(ofRevision(titled('1a) Gutters'), 8))).toEqual(['1. 1a) Gutters']);
  });

  test.for([
    ['docx', 'a.docx'],
    ['pdf', 'a.pdf'],
    ['readable', 'a.md'],
  ] as const)('with a typed number comes back from %s', async ([format, name]) => {
    const { bytes } = await exported(format, titled('Welcome', '1a) Gutters', '1b) Roof', 'Budget'), {
      embed: false,
    });
    const titles = allItems((await importDocument(name, bytes)).record).map(({ title }) => title);
    expect(titles).toEqual(['Welcome', '1a) Gutters', '1b) Roof', 'Budget']);
  });
});
