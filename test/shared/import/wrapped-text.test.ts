// A sentence is one line of the review, however its file breaks it.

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
