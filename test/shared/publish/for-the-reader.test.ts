// The layout of the first and last parts of the minutes. test/cli/pdf-first-and-last-page.test.ts has what depends on the PDF's pages.

import { describe, expect, test } from 'vitest';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { textOf } from '../../../shared/publish/layout/blocks.ts';
import { paginate } from '../../../shared/publish/layout/pages.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { ended, publishedByOldRelease, tasks } from './ended-meeting.ts';
import { exported, exportedText, unzipped, withMeta } from './export-samples.ts';
import { action, day, decision, doc, item, NOW, para, remark, sampleRecord, table } from './sample-record.ts';
import { buildPrintable } from './whole-meeting.ts';

const laidOut = (record: MeetingRecord, options: Partial<PublishOptions> = {}) =>
  buildPrintable(record, { ...defaultPublishOptions('minutes', NOW), ...options });
const sectionsOf = (record: MeetingRecord, options: Partial<PublishOptions> = {}) =>
  laidOut(record, options).blocks.flatMap((block) =>
    block.type === 'heading' && block.level === 2 ? (block.anchor ?? []) : [],
  );
function rowsUnder(anchor: string, record: MeetingRecord, options: Partial<PublishOptions> = {}) {
  const { blocks } = laidOut(record, options);
  const found = blocks[blocks.findIndex((block) => block.type === 'heading' && block.anchor === anchor) + 1];
  const rows = found?.type === 'table' ? found.rows : [];
  return rows.map(({ cells }) => cells.map((cell) => textOf(cell).replaceAll('\u00a0', ' ')));
}
const many = <T>(count: number, make: (id: string) => T): T[] =>
  Array.from({ length: count }, (_, at) => make(`line-${at}`));

describe('the title', () => {
  test.each([
    ['Harbour board', 'Harbour board', ''],
    ['Harbour board', ' harbour  Board', ''],
    ['Harbour board, 11 March 2026', 'Harbour board', ''],
    ['Budget night', 'Harbour board', 'Harbour board'],
    ['Harbour board elections', 'Harbour board', 'Harbour board'],
  ])('%j in the series %j has %j above it', (title, series, above) => {
    for (const what of ['minutes', 'agenda', 'actions'] as const)
      expect(laidOut(withMeta(ended(), { title, series }), { what }).masthead[0]).toBe(above);
  });

  test('stands once in Word, on the web page and in Markdown, though series and day repeat it', async () => {
    const record = withMeta(ended(), { series: 'Harbour Board' });
    const named = { ...record, days: record.days.map((each) => ({ ...each, title: 'Harbour board' })) };
    const texts = [
      unzipped((await exported('docx', named)).bytes)['word/document.xml'] ?? '',
      (await exportedText('html', named)).split('<body>')[1] ?? '',
      await exportedText('readable', named),
    ];
    expect(texts.map((text) => text.match(/Harbour board/gi)?.length)).toEqual([1, 1, 1]);
    expect(await exportedText('md', named)).toContain('Series: Harbour Board');
  });
});

describe('a summary table', () => {
  test.each([
    ['actions', tasks(40)],
    ['actions', tasks(6, 'paint the door and the gate '.repeat(16))],
    ['decisions', many(40, (id) => decision(id, 'Mend the roof'))],
    ['questions', many(40, (id) => remark(id, 'question', 'Who pays?'))],
  ])('of %s that is longer than a page follows the minutes, and the head links to it', (anchor, lines) => {
    const record = ended(...lines, remark('parked', 'topic', 'The quay'));
    expect(sectionsOf(record)).toEqual(['topics', 'items', 'next-meetings', anchor]);
    const [, , , pointer] = laidOut(record).blocks;
    expect(pointer).toMatchObject({
      spans: [
        { to: anchor, text: expect.stringContaining(`(${lines.length}): see the table after the minutes`) },
      ],
    });
  });

  test('of cancelled items follows the minutes too', () => {
    const items = many(40, (id) => item(id, { cancelled: 'No time' }));
    expect(sectionsOf({ ...ended(), days: [day('d', '2026-03-11', items)] }).at(-1)).toBe('cancelled');
  });

  test('stays at the front while all fit a page, and the longest moves first', () => {
    const decisions = many(15, (id) => decision(id, 'Mend the roof'));
    expect(sectionsOf(ended(...decisions, ...tasks(8)))).toEqual([
      'decisions',
      'actions',
      'items',
      'next-meetings',
    ]);
    expect(sectionsOf(ended(...decisions, ...tasks(25)))).toEqual([
      'decisions',
      'items',
      'next-meetings',
      'actions',
    ]);
  });

  test('of sentences that fit the width stays at the front, though its column is planned narrower', () => {
    const sentence = 'We take the second offer for the harbour wall, and pay for it next year';
    expect(sectionsOf(ended(...many(28, (id) => decision(id, sentence))))[0]).toBe('decisions');
  });

  test('is not pointed to in a copy that has no minutes or no summary', async () => {
    for (const options of [{ what: 'actions' }, { summary: false }] as const)
      expect(textOf(laidOut(ended(...tasks(40)), options).blocks)).not.toContain('see the table');
    expect(await exportedText('readable', ended(...tasks(40)))).not.toContain('see the table');
  });
});

const [scheduled] = sampleRecord().proposals;
const open = {
  ...scheduled,
  title: 'New crane',
  state: 'open',
  requestedBy: [],
  presenters: [],
  item: null,
  notes: doc(para('Soon')),
};
const proposals = [open, { ...open, id: 'no', state: 'declined', reason: 'Too late' }] as never;

test('an open proposal has no outcome, and a declined one keeps its own', async () => {
  const record = { ...ended(), proposals };
  expect(rowsUnder('proposals', record).map((row) => row.at(-1))).toEqual([
    'Outcome',
    '',
    'Declined: Too late',
  ]);
  expect(await exportedText('readable', record)).not.toContain('Open');
});

test('action items have a column for the due date and one for the status', () => {
  const due = '2026-03-01' as never;
  const record = ended(
    ...tasks(1),
    action('b', 'b'),
    action('c', 'c', { due }),
    action('d', 'd', { due, status: 'done' }),
  );
  for (const what of ['minutes', 'actions'] as const)
    expect(rowsUnder('actions', record, { what }).map((row) => row.slice(3, 5))).toEqual([
      ['Due', 'Status'],
      ['1 Apr 2026', 'Open'],
      ['', 'Open'],
      ['1 Mar 2026', 'Overdue'],
      ['1 Mar 2026', 'Done'],
    ]);
});

test('the next date stays on a page that was turned for a wide table', () => {
  const wide = table(...many(2, () => many(12, () => 'Harbourmaster')));
  expect(paginate(laidOut(ended(para('Costs'), wide))).map(({ landscape }) => landscape)).toEqual([
    false,
    true,
  ]);
});

test('a version that 0.8.0 published gets today’s layout', () => {
  const draft = { ...withMeta(ended(...tasks(40)), { series: 'Harbour board' }), proposals };
  const { record, options } = publishedByOldRelease(draft);
  expect([
    laidOut(record, options).masthead[0] === 'Harbour board',
    sectionsOf(record, options)[0] === 'actions',
    rowsUnder('proposals', record, options)[1]?.at(-1) === 'Open',
    rowsUnder('actions', record, options)[0]?.includes('Due, state'),
  ]).toEqual(Array(4).fill(false));
});

test('an item’s number does not run into a title that begins with a digit', () => {
  const items = [
    item('one', { title: '3 new cranes', minutes: doc(decision('d', 'Buy them')) }),
    item('two', { title: 'Berths', minutes: doc(para('All are let')) }),
  ];
  const record = { ...ended(), run: [], days: [day('d', '2026-03-10', items)] };
  const headings = (options: Partial<PublishOptions>) =>
    laidOut(record, options).blocks.flatMap((block) =>
      block.type === 'heading' && block.anchor?.startsWith('item-')
        ? block.spans.map(({ text }) => text).join('')
        : [],
    );
  expect(headings({})).toEqual(['1. 3 new cranes', '2 Berths']);
  expect(rowsUnder('decisions', record).at(-1)?.at(-1)).toBe('1. 3 new cranes');
});
