// A short meeting with a long review: nine lines of notes, and sixteen earlier action items of which eleven are finished.

import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { expect, test } from 'vitest';
import { withWrittenReview } from '../../../renderer/features/import/written-review.ts';
import type { ActionId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../shared/domain/registers/registers.ts';
import type { ExportedTask } from '../../../shared/domain/series/from-series.ts';
import { layOut } from '../../../shared/publish/build-printable.ts';
import { extensionOf } from '../../../shared/publish/export-formats.ts';
import { textOf } from '../../../shared/publish/layout/blocks.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { date } from '../doc/peers.ts';
import { importDocument } from '../import/documents.ts';
import { ended, publishedByOldRelease } from './ended-meeting.ts';
import { exported, withMeta } from './export-samples.ts';
import { action, day, decision, doc, ids, item, NOW, para, person, sampleRecord } from './sample-record.ts';
import { FIRST } from './sample-series.ts';

const NAMES = ['Ann Lee', 'Marco Rossi', 'Priya Raman', 'Sam Ortiz', 'Dana Kovac', 'Jonas Weber'];
const OLD = Array.from({ length: 16 }, (_, at) => `Ask the council about berth ${at + 10}`);
const LAST_NOTE = 'The summer fair stays on the quay, if the council agrees.';

/** The first eleven are finished. One of those and one open one have a note. */
function oldTask(text: string, at: number): ExportedTask {
  const between = {
    key: 'old2/2026-02-24/0',
    text: 'The clerk has replied',
    from: 'list',
    by: 'Ann Lee',
  } as const;
  return {
    ...{ id: `old${at}` as ActionId, meeting: FIRST, day: date('2026-02-11'), number: `A${at + 1}`, text },
    assignees: [{ id: `p${at % 6}` as PersonId, name: NAMES[at % 6] ?? '' }],
    ...{ helpers: [], due: date('2026-03-20'), status: 'open', confidential: false },
    ...(at < 11 && { status: at === 4 ? 'cancelled' : 'done', closedOn: date('2026-02-25') }),
    ...(at === 2 && { notes: [{ ...between, date: date('2026-02-24') }] }),
    ...(at === 12 && {
      notes: [{ key: 'old12/2026-03-11/0', text: 'Waiting for the survey', from: 'review' }],
    }),
  };
}

function meeting(tasks = OLD.map(oldTask), confidential = false): MeetingRecord {
  const due = date('2026-04-08');
  const repairs = doc(
    para('The north pontoon has lost two more floats since the storm.'),
    para('Two quotes have come in, and the cheaper one includes the piles.'),
    decision('d1', 'Accept the quote from Seaworks'),
    action('n1', 'Order the floats', { assignees: ids('p1'), due }),
  );
  const budget = doc(
    para('Mooring fees are ahead of last year.'),
    action('n2', 'Send the figures to the auditor', { assignees: ids('p2'), due }),
  );
  const fair = doc(
    decision('d2', 'Hold the fair on 4 July'),
    action('n3', 'Book the band', { assignees: ids('p3'), due }),
    para(LAST_NOTE),
  );
  const items = [
    item('review', { title: 'Review of action items', confidential }),
    item('a', { title: 'Repairs', minutes: repairs }),
    item('budget', { title: 'Budget', minutes: budget }),
    item('fair', { title: 'Summer fair', minutes: fair }),
  ];
  return {
    ...ended(),
    people: NAMES.map((name, at) => person(`p${at}`, name)),
    days: [day('d', '2026-03-11', items)],
    review: { item: 'review' as ItemId, tasks, missing: 0 },
  };
}

const printed = (record: MeetingRecord, options: Partial<PublishOptions> = {}): string =>
  textOf(layOut(redact(record, { ...defaultPublishOptions('minutes', NOW), ...options })).blocks).replaceAll(
    '\u00a0',
    ' ',
  );
const oldIn = (text: string): readonly string[] => text.match(/Ask the council about berth \d+/g) ?? [];

async function pagesOf(record: MeetingRecord): Promise<readonly string[]> {
  const { bytes } = await exported('pdf', record);
  const loading = getDocument({ data: bytes.slice() });
  const pdf = await loading.promise;
  const pages: string[] = [];
  for (let number = 1; number <= pdf.numPages; number += 1) {
    const { items } = await (await pdf.getPage(number)).getTextContent();
    const text = items.map((each) => ('str' in each ? each.str + (each.hasEOL ? '\n' : '') : '')).join('');
    pages.push(text.replace(/[^\S\n]+/g, ' '));
  }
  await loading.destroy();
  return pages;
}

test('the review gives the page of its list only if that is another page', async () => {
  const [long = ''] = await pagesOf(meeting());
  expect(long).toMatch(/see the list after the minutes, page\s2/);
  const few = meeting(OLD.map(oldTask).slice(3, 7));
  const [short = '', second] = await pagesOf({
    ...few,
    days: few.days.map((each) => ({
      ...each,
      blocks: each.blocks.map((block) => ({ ...block, items: block.items.slice(0, 1) })),
    })),
  });
  expect(second).toBeUndefined();
  expect(short).toMatch(/see the list after the minutes\n/);
});

test('the PDF has two pages, with the discussion on the first and a line for each earlier action item', async () => {
  const pages = await pagesOf(meeting());
  expect(pages).toHaveLength(2);
  expect(pages[0]).toMatch(/The north pontoon.*Mooring fees.*Hold the fair.*Book the band/s);
  expect(pages.map((page) => oldIn(page).length)).toEqual([5, 11]);
  expect(pages[1]).toMatch(
    /11 Feb A1 Ann Lee: Ask the council about berth 10 · due 20 Mar 2026 · done 25 Feb 2026\n/,
  );
});

test.each([
  ['without a summary', meeting(), { summary: false }],
  ['of a confidential review', meeting(undefined, true), { confidential: true }],
])(
  'minutes %s list the finished action items under the review, after the open ones',
  (_, record, options) => {
    const [review = '', rest = ''] = printed(record, options).split('The north pontoon');
    expect([oldIn(review), oldIn(rest)]).toEqual([[...OLD.slice(11), ...OLD.slice(0, 11)], []]);
  },
);

test('a finished action item stays under the review if it was discussed, is confidential, or is one of few', () => {
  const tasks = OLD.map(oldTask).map((task, at): ExportedTask => {
    if (at === 0)
      return { ...task, notes: [{ key: 'old0/2026-03-11/0', text: 'Well done', from: 'review' }] };
    return { ...task, confidential: at === 1 };
  });
  const after = (record: MeetingRecord) =>
    oldIn(printed(record, { confidential: true }).split(/^Finished since the last meeting$/m)[1] ?? '');
  expect(after(meeting(tasks))).toEqual(OLD.slice(2, 11));
  expect(after(meeting(tasks.slice(8)))).toEqual([]);
});

/** Five finished ones, and eleven open ones of which one has a note and one is in progress. */
const BACKLOG = OLD.map(oldTask).map((task, at): ExportedTask => {
  const { closedOn: _, ...open } = task;
  return at < 5 ? task : { ...open, status: at === 15 ? 'in-progress' : 'open' };
});

test('of many open action items, those without news follow the minutes', () => {
  const [review = '', after = ''] = printed(meeting(BACKLOG)).split(LAST_NOTE);
  expect(oldIn(review)).toEqual([OLD[12], OLD[15]]);
  expect(review).toContain('Still open from earlier meetings (9): see the list after the minutes');
  expect(oldIn(after)).toEqual([...OLD.slice(5, 12), OLD[13], OLD[14], ...OLD.slice(0, 5)]);
});

test('the list of action items still has every earlier one', () => {
  expect(oldIn(printed(meeting(), { what: 'actions' }))).toEqual(OLD);
});

test('a version of an earlier release keeps who, when and what was noted', () => {
  const text = printed(publishedByOldRelease(meeting()).record);
  expect([...oldIn(text)].sort()).toEqual(OLD);
  expect(text).toContain(
    'Dana Kovac: Ask the council about berth 14 · due 20 Mar 2026 · cancelled 25 Feb 2026',
  );
  expect(text).toContain('The clerk has replied (Ann Lee, 24 February 2026)');
});

test.each([
  ...LANGUAGES.flatMap((language) => [['docx', language, false] as const, ['pdf', language, false] as const]),
  ['readable', 'en', false],
  ['md', 'en', false],
  ['html', 'en', true],
] as const)('imported %s minutes (%s) have the whole review as its text', async (format, language, embed) => {
  const { bytes } = await exported(format, withMeta(meeting(BACKLOG), { language }), { embed });
  const record = withWrittenReview(
    await importDocument(`a.${extensionOf(format)}`, bytes),
    date('2026-03-12'),
  );
  const items = agendaItems(record.days);
  expect(items.map(({ title }) => title)).toEqual(agendaItems(meeting().days).map(({ title }) => title));
  const [review = ''] = items.map(({ minutes }) => plainText(minutes));
  expect([...oldIn(review)].sort()).toEqual(OLD);
  expect(review).toMatch(/The clerk has replied/);
  expect(collectRegisters(record).actions).toHaveLength(3);
});

test('minutes have a table of proposals only if it says more than that all were scheduled', () => {
  const all = sampleRecord();
  const scheduled = { ...all, proposals: all.proposals.filter(({ state }) => state === 'scheduled') };
  const hasTable = (record: MeetingRecord, options = {}) => /^Proposals$/m.test(printed(record, options));
  expect([hasTable(all), hasTable(scheduled)]).toEqual([true, false]);
  expect(hasTable(scheduled, { comments: true })).toBe(true);
  expect(hasTable(scheduled, { what: 'agenda' })).toBe(true);
});
