// A sentence is one line of the review, however its file breaks it.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { importDocument, summaryOf } from './documents.ts';

const LINES = [
  'We agreed that the roof of the boat house is mended before',
  'the winter. Ann will ask the roofer and the council about a',
  'grant for it.',
];
const HEAD = '<h1>Club minutes</h1><p>Date: 5 May 2025<p>Present: Ann Lee, Bo Ek<h2>Roof</h2>';

test.each([
  ['paragraphs', `${HEAD}<p>${LINES.join('<p>')}`],
  ['line breaks', `${HEAD}<p>${LINES.join('<br>')}`],
  [
    'a preformatted page',
    `<pre>Club minutes\n\nPresent: Ann Lee, Bo Ek\n\nRoof\n----\n\n${LINES.join('\n')}</pre>`,
  ],
])('marks whole sentences across %s', async (_, html) => {
  const corrections = [
    { role: 'decision', by: 'text', values: ['We agreed'] },
    { role: 'action', by: 'text', values: ['Ann will'] },
  ] as const;
  expect(summaryOf(await importDocument('a.html', html, { corrections }))).toMatchObject({
    decisions: ['We agreed that the roof of the boat house is mended before the winter.'],
    actions: ['open Ann Lee: ask the roofer and the council about a grant for it. | null'],
  });
});

test.each(['b) Paint it.', 'todo: Paint it.', 'paint the gate', 'www.example.org has more.'])(
  '%j begins a new line',
  async (next) => {
    const { lines } = await importDocument('a.html', `${HEAD}<p>${LINES[0]} May<p>${next}`, {
      corrections: [],
    });
    expect(lines?.at(-1)?.text).toBe(next);
  },
);

test.each(['a.md', 'a.txt'])('bullets indented with tabs are a list in %s', async (name) => {
  const read = await importDocument(
    name,
    '# Club\n\n## Roof\n\nJobs\n\t- Action: paint\n\t\t- in blue\n\t- Action: mow',
  );
  expect(summaryOf(read).actions).toEqual(['open : paint | null | in blue', 'open : mow | null']);
});

const MINUTES = [
  'Rowing Club minutes',
  'Present: Ann Lee, Bob Marsh, Cara Diaz, Jonathan Smith, Mary Jones, Peter Pan, Zoe Young',
  '1. Boats',
  'The fleet was counted, and two of the boats are beyond repair. The committee took no action: the insurer has yet to reply, and nobody knows when it might. It was a long and windy season for all of the crews on the river.',
  'Action: Ann Lee to write to the harbour master and to Mr. Brown about the moorings in North Street by 30 November 2026.',
  '2. Proposal to rebuild the boathouse and the slipway before the summer season',
  'Decision: The club will pay the entry fees for all juniors. This applies only if the grant is renewed.',
  'RESOLVED that the Treasurer be authorised to spend up to £5,000 on the rebuilding of the slipway.',
].join('\n\n');
const wrap = (text: string, width: number) =>
  text.replace(new RegExp(`(?=.{${width + 1}})(.{1,${width}}) `, 'g'), '$1\n');

test('minutes read the same at any width', () =>
  fc.assert(
    fc.asyncProperty(
      fc.integer({ min: 56, max: 90 }),
      fc.constantFrom('a.txt', 'a.md'),
      async (width, name) => {
        expect(summaryOf(await importDocument(name, wrap(MINUTES, width)))).toEqual(
          summaryOf(await importDocument(name, MINUTES)),
        );
      },
    ),
    { seed: 1, numRuns: 100 },
  ));

test('a line below joined ones keeps its number', async () => {
  const text = `${wrap(MINUTES, 60)}\nAction: sweep`;
  const { report } = await importDocument('a.txt', text);
  expect(report.findings.find((one) => one.text === 'sweep')?.line).toBe(text.split('\n').length);
});

test('jotted lines without full stops stay apart, however long', async () => {
  const notes = [
    'Action: ring the supplier about the Friday deliveries',
    'sales were up',
    'Decision: close at four',
    'new till next week',
  ];
  expect(summaryOf(await importDocument('a.txt', `Cafe\n\n1. Shop\n${notes.join('\n')}`))).toMatchObject({
    actions: ['open : ring the supplier about the Friday deliveries | null'],
    decisions: ['close at four'],
  });
});

test('a task without a full stop goes on under its bullet, and otherwise gets a warning', async () => {
  const task = 'ring the supplier about all of the late';
  const read = await importDocument(
    'a.txt',
    `Cafe\n\n## Shop\n\n- Action: ${task}\n  parcels\n\nAction: ${task}\nletters`,
  );
  expect(summaryOf(read).actions).toEqual([`open : ${task} parcels | null`, `open : ${task} | null`]);
  expect(read.report.findings.filter(({ reason }) => reason.key.endsWith('cutShort'))).toMatchObject([
    { line: 8 },
  ]);
});

test('a word that is broken at its hyphen stays one word', async () => {
  const text = `${wrap(MINUTES, 60)}\n\nDecision: The rent of the boathouse is to be paid half-\nyearly.`;
  expect(summaryOf(await importDocument('a.txt', text)).decisions.at(-1)).toMatch(/half-yearly/);
});

test('warns where a full line of a task may have been its last', async () => {
  const doubts = async (text: string) => {
    const { report } = await importDocument('a.txt', `${wrap(MINUTES, 60)}\n\n${text}`);
    return report.findings.filter(({ reason }) => reason.key.endsWith('joinedLine')).map((one) => one.text);
  };
  expect(
    await doubts('Action: Ann Lee to print notices for both of the big gates\nCara left at eight.'),
  ).toContain('Cara left at eight.');
  expect(
    await doubts('Action: Ann Lee to print the notices and then hand them to\nCara at eight.'),
  ).not.toContain('Cara at eight.');
});

test('a link stays apart from the words that Outlook writes before it', async () => {
  const { record } = await importDocument(
    'a.txt',
    'Club\nDate: 5 May 2025\nLocation: Join now<https://example.org/j>',
  );
  expect(record.logistics[0]?.value).toBe('Join now https://example.org/j');
});

test('numbered lines in a cell are tasks of their own, and further cells go with the minutes', async () => {
  const read = await importDocument(
    'a.csv',
    'Present:,"Ann Lee, Bo Ek"\nTopic,Discussion,Actions,Cost\nRoof,It leaks,"1. Ann to call\n2. Bo to pay",£40\nWall,It leans,3. Mai vormerken,',
  );
  expect(summaryOf(read).actions).toEqual([
    'open Ann Lee: call | null',
    'open Bo Ek: pay | null',
    'open : 3. Mai vormerken | null',
  ]);
  expect(JSON.stringify(read.record.days[0]?.blocks[0]?.items[0]?.minutes)).toContain('Cost: £40');
});

const JOTTED = [
  '1. Concert',
  'church is free on the 12th but not the week after that',
  'action: book the church and the hall and pay the deposit',
  'tickets were too dear',
].join('\n');

test('jotted lines of similar length stay apart, or get a warning among wrapped ones', async () => {
  expect(summaryOf(await importDocument('a.txt', `Choir\n\n${JOTTED}`)).actions).toEqual([
    'open : book the church and the hall and pay the deposit | null',
  ]);
  const { report } = await importDocument('a.txt', `${wrap(MINUTES, 60)}\n\n${JOTTED}`);
  expect(report.findings.map(({ text }) => text)).toContain('tickets were too dear');
});

test('a short marked line does not take the note below it', async () => {
  const corrections = [{ role: 'decision', by: 'id', values: ['2'] }] as const;
  expect(summaryOf(await importDocument('a.txt', `Choir\n\n${JOTTED}`, { corrections })).decisions).toEqual([
    'Concert',
  ]);
});

test.each([
  ['Club\n\n## Bar\n\naction: find out who the licence should go to', 'takings down'],
  [
    `${wrap(MINUTES, 60)}\n\nAction: Ann to renew the bar licence with the town council.`,
    'Takings were down.',
  ],
])('warns where a task that may be complete takes a line (%#)', async (text, next) => {
  const { report } = await importDocument('a.txt', `${text}\n${next}`);
  expect(report.findings.filter(({ reason }) => reason.key.endsWith('joinedLine')).at(-1)?.text).toBe(next);
});
