import { readFileSync } from 'node:fs';
import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { withWrittenReview } from '../../../renderer/features/import/written-review.ts';
import { findQuestions } from '../../../renderer/features/publish/questions/find-questions.ts';
import { editAction } from '../../../shared/doc/commands/actions.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { addPerson, editPerson, removePerson } from '../../../shared/doc/commands/people.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { copyMeeting } from '../../../shared/doc/copy-meeting.ts';
import { recordReview } from '../../../shared/doc/follow-up/review.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { markRemoved } from '../../../shared/doc/removal.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { fixNumbers } from '../../../shared/doc/sent-numbers.ts';
import { addTopicItem } from '../../../shared/doc/series/agenda.ts';
import { readPlan, setRecipients, setSkipped } from '../../../shared/doc/series/plan.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { setRule } from '../../../shared/doc/series/rules.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { isChangeNote, publicNotes } from '../../../shared/domain/follow-up/old-notes.ts';
import type { BlockId, ItemId } from '../../../shared/domain/ids.ts';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { collectRegisters, numbersOfLines } from '../../../shared/domain/registers/registers.ts';
import { inboxOf } from '../../../shared/domain/series/inbox.ts';
import { reviewOf } from '../../../shared/domain/series/review.ts';
import { REVIEW_ID } from '../../../shared/domain/series/standing.ts';
import { embeddedRecord } from '../../../shared/publish/embedded-record.ts';
import { extensionOf } from '../../../shared/publish/export-formats.ts';
import { seriesInputs } from '../../../shared/publish/folder/series-inputs.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished, publicationOf, sealRecord } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { STATUSES } from '../../../shared/text/rich-text-attrs.ts';
import { addOldNote, makeOldChange, recordOldReview } from '../doc/old-reviews.ts';
import { date, newId, present } from '../doc/peers.ts';
import { importDocument } from '../import/documents.ts';
import { addBlocks } from '../text/edit.ts';
import { exported, exportedText, reopen, unzipped } from './export-samples.ts';
import { action, day, doc, emptyRecord, ids, instant, item, NOW, person } from './sample-record.ts';
import { docOf, FIRST, weeklySeries } from './sample-series.ts';

const minutes = defaultPublishOptions('minutes', NOW);
const now = { now: NOW };

function twoWeeks() {
  const pay = action('pay', 'Pay the rent', { assignees: ids('marco'), due: date('2026-03-20') });
  const items = [
    item('staff', { title: 'Staff', confidential: true, minutes: doc(action('fire', 'ZZsecret')) }),
    item('money', { title: 'Money', minutes: doc(pay, action('call', 'Call the bank')) }),
  ];
  const first = docOf(
    emptyRecord({ people: [person('marco', 'Marco')], days: [day('d', '2026-02-02', items)] }),
  );
  const series = weeklySeries(first, ({ id }) => id === 'money');
  const [id, second] = series.open('2026-02-09');
  const tasks = () => reviewOf(readRegister(id, second), series.read()).tasks;
  const publish = () =>
    publishMinutes(second, newId, { at: NOW, by: '', ...publicationOf(readRecord(second)) });
  return { series, first, id, second, tasks, publish, record: () => series.exported(id, date('2026-02-09')) };
}

test.each([
  ['html', 'minutes'],
  ['html', 'agenda'],
  ['html', 'actions'],
  ['md', 'minutes'],
  ['md', 'agenda'],
  ['md', 'actions'],
  ['csv', 'actions'],
] as const)('%s %s list the tasks of last week, and the same from a JSON file', async (format, what) => {
  const record = twoWeeks().record();
  const text = await exportedText(format, record, { ...now, what });
  expect(text.replace(/<script.*?<\/script>/s, '')).toMatch(
    /2 Feb A2.*(Marco.*Pay the rent|Pay the rent.*Marco)/s,
  );
  expect(text).not.toMatch(/ZZsecret|"fire"/);
  expect(await exportedText(format, record, { ...now, what, confidential: true })).toContain('ZZsecret');
  const file = reopen('meeting.json', strToU8(writeMeetingJson(record))).record;
  expect(await exportedText(format, file, { ...now, what })).toBe(text);
});

test('no file that holds the review gives a second task', async () => {
  const record = twoWeeks().record();
  const word = (await exported('docx', record, now)).bytes;
  expect(unzipped(word)['word/document.xml']).toContain('Pay the rent');
  const imported = [
    reopen('a.json', strToU8(writeMeetingJson(record))),
    reopen('a.md', (await exported('md', record)).bytes),
    reopen('a.html', (await exported('html', record)).bytes),
    await importDocument('a.docx', word),
  ];
  for (const each of imported) expect(collectRegisters(readRecord(docOf(each.record))).actions).toEqual([]);
});

test.each([
  ['2026-02-09T20:00Z', 3],
  ['2026-06-01T12:00Z', 0],
])('"Matters arising" in a meeting that was added at %s lists %i action items', (at, count) => {
  const { series, id, second, record } = twoWeeks();
  const days = [day('d', '2026-02-09', [item('own', { title: 'Matters arising' })])];
  series.meetings.set(
    id,
    docOf(emptyRecord({ days, meta: { ...readRecord(second).meta, createdAt: instant(at) } })),
  );
  expect(record().review?.tasks ?? []).toHaveLength(count);
});

test.each(
  (['docx', 'pdf', 'html', 'readable', 'md'] as const).flatMap((format) =>
    (['minutes', 'actions'] as const).map((what) => [format, what] as const),
  ),
)('what is confidential in a series’ %s %s stays so when they are imported', async (format, what) => {
  const { bytes } = await exported(format, twoWeeks().series.exported(FIRST), {
    what,
    confidential: true,
    embed: false,
  });
  const { record } = await importDocument(`a.${extensionOf(format)}`, bytes);
  expect(await exportedText('md', record, { confidential: true })).toContain('ZZsecret');
  expect(await exportedText('md', record)).not.toContain('ZZsecret');
});

test('the summary lists what was still open then, and a copy says what it lacks', () => {
  const { series, second, tasks, publish, record } = twoWeeks();
  recordReview(
    second,
    tasks().map((task) =>
      task.id === 'call' ? { ...task, reviewed: { ...task.reviewed, lineStatus: 'done' } } : task,
    ),
  );
  publish();
  const { text } = summarize(redact(record(), minutes));
  expect(text).toContain('2 Feb A2 Marco: Pay the rent');
  expect(text).not.toContain('Call the bank');
  expect(redact(record(), minutes).leftOut).toEqual(['confidential action items in the review (1)']);
  for (const copy of [text, renderMarkdown(record(), minutes)])
    expect(copy).toContain('confidential action items in the review (1)');
  const nextYear = { ...minutes, now: instant('2027-01-04T12:00Z') };
  expect(summarize(redact(record(), nextYear)).text).toBe(text);
  expect(summarize(redact(record(), { ...nextYear, what: 'actions' })).text).toContain('2 Feb 2026 A2');
  series.meetings.delete(FIRST);
  expect(summarize(redact(record(), minutes)).text).toContain('are not listed: 3');
});

test('minutes count a reviewed action item that was deleted afterwards', () => {
  const { first, second, tasks, publish, record } = twoWeeks();
  recordReview(second, tasks());
  publish();
  markRemoved(present(entityOf(first, 'items', 'money')));
  expect(summarize(redact(record(), minutes)).text).toContain('Reviewed action items that are not listed: 2');
});

test('a late mark holds for a viewer, and changes neither the seal nor a number', async () => {
  const { first, second, publish, record } = twoWeeks();
  const notes = itemText(second, 'money' as ItemId, 'minutes');
  if (notes) addBlocks(notes, action('own', 'ZZown'));
  publish();
  editItem(first, 'money' as ItemId, { confidential: true });
  expect(await exportedText('html', record())).not.toMatch(/Money|ZZown|Pay the rent/);
  expect(sealRecord(record())).toBe(sealRecord(readRecord(second)));
  expect(latestPublished(record())?.isAmended).toBe(false);
  expect(numbersOfLines(record())).toEqual(numbersOfLines(readRecord(second)));
});

test('draft minutes name the next date by the rule, and JSON carries the rule', () => {
  const { series, publish, record } = twoWeeks();
  const next = () => redact(record(), minutes).record.next.map(({ dates }) => dates);
  expect(record().meta.repeat).toBe('2026-02-09/weekly/1');
  expect(next()).toEqual(['2026-02-16']);
  setSkipped(series.document, date('2026-02-16'), true);
  expect(next()).toEqual(['2026-02-23']);
  setRule(series.document, date('2026-02-20'), null);
  expect([next(), record().meta.repeat]).toEqual([[], undefined]);
  setRule(series.document, date('2026-02-20'), { anchor: date('2026-02-24'), kind: 'weekly', n: 2 });
  expect(next()).toEqual(['2026-02-24']);
  publish();
  expect(next()).toEqual([]);
});

test('an embedded copy has the numbers of its own lines only', () => {
  const { first } = twoWeeks();
  fixNumbers(first, numbersOfLines(readRecord(first)), date('2026-02-02'), NOW);
  const embedded = embeddedRecord(redact(readRecord(first), minutes));
  expect(embedded.numbers?.map(({ line }) => line)).toEqual(['A-pay', 'A-call']);
  expect(collectRegisters(embedded).actions.map(({ number }) => number)).toEqual([2, 3]);
});

test('a series keeps its recipients, and passes over what is no text', () => {
  const { document } = twoWeeks().series;
  setRecipients(document, ['a@example.org', 'b@example.org']);
  expect(readPlan(document).recipients).toBe('a@example.org, b@example.org');
  document.getMap('meta').set('recipients', 7);
  expect(readPlan(document).recipients).toBeUndefined();
});

test('neither the review nor a topic from the inbox opens a closed session', async () => {
  const closed = (id: string) => ({
    ...{ id: id as BlockId, title: 'ZZclosed', moderators: [] },
    items: [item(`in-${id}`, { confidential: true })],
  });
  const open = day('d', '2026-02-02', [item('left', { title: 'Left over' })]);
  const days = [{ ...open, blocks: [closed('before'), ...open.blocks, closed('after')] }];
  const series = weeklySeries(docOf(emptyRecord({ days })), ({ confidential }) => confidential);
  const [id, second] = series.open('2026-02-09');
  for (const topic of inboxOf(series.read(), date('2026-02-09'), new Set()))
    addTopicItem(second, newId, topic, null);
  const page = await exportedText('html', series.exported(id));
  expect(page).toMatch(/Review of action items.*Left over/s);
  expect(page).not.toContain('ZZclosed');
});

describe('a progress note from a review of release 0.5 or earlier', () => {
  function noted(on: string, isRecorded = true) {
    const weeks = twoWeeks();
    const write = (text: string, meeting: typeof weeks.second | null, id = 'pay'): void => {
      const task = present(weeks.tasks().find((each) => each.id === id));
      const note = {
        date: date(on),
        by: null,
        text,
        ...(meeting &&
          isRecorded && {
            review: present([...weeks.series.meetings].find(([, each]) => each === meeting))[0],
          }),
      };
      const key = addOldNote(weeks.first, task.item, task.id, note);
      if (meeting) recordOldReview(meeting, task, isRecorded ? key : undefined);
    };
    return { ...weeks, write };
  }
  const notesIn = async (record: MeetingRecord, format: 'md' | 'html' = 'md', options = {}) =>
    (await exportedText(format, record, options))
      .replace(/<script.*?<\/script>/s, '')
      .match(/ZZ\w+|Status: \w+/g) ?? [];

  test.each([
    ['on the day', '2026-02-09', true],
    ['by an older release', '2026-02-09', false],
    ['written up later', '2026-03-01', true],
  ])('is in this week’s minutes only, once: %s', async (_, on, isRecorded) => {
    const { series, second, write, record } = noted(on, isRecorded);
    for (const text of ['ZZquote', 'Status: waiting']) write(text, second);
    write('ZZhush', second, 'fire');
    const viaJson = (each: MeetingRecord) => reopen('a.json', strToU8(writeMeetingJson(each))).record;
    for (const format of ['md', 'html'] as const) {
      expect(await notesIn(viaJson(record()), format)).toEqual(['ZZquote', 'Status: waiting']);
      expect(await notesIn(viaJson(series.exported(FIRST)), format)).toEqual([]);
    }
    expect(await notesIn(record(), 'md', { what: 'agenda' })).toEqual([]);
    expect(await notesIn(series.exported(series.open('2026-02-16')[0]))).toEqual([]);
  });

  test('that was typed is printed, even if it reads like an automatic one', async () => {
    const { series, second, write, record } = noted('2026-02-09');
    write('Status: Done', second);
    expect([await notesIn(record()), await notesIn(series.exported(FIRST))]).toEqual([['Status: Done'], []]);
  });

  test('of a confidential review stays out of other exports, also once that review is gone', async () => {
    const { series, id, first, second, write, record, tasks } = noted('2026-02-09');
    write('ZZhush', second);
    const line = present(tasks().find((task) => task.id === 'pay'));
    const review = present(record().review).item;
    expect(publicNotes(line, series.read().all)).toMatchObject([{ text: 'ZZhush' }]);
    for (const step of [
      () => editItem(second, review, { confidential: true }),
      () => markRemoved(present(entityOf(second, 'items', review))),
      () => series.meetings.delete(id),
    ]) {
      step();
      const file = reopen('a.json', strToU8(writeMeetingJson(series.exported(FIRST)))).record;
      const copy = new Y.Doc();
      copyMeeting(first, copy, NOW);
      for (const each of [series.exported(FIRST), readRecord(docOf(file)), readRecord(copy)])
        expect(await notesIn(each)).toEqual([]);
      expect(publicNotes(line, series.read().all)).toEqual([]);
    }
  });

  test.each([0, 1, 2].flatMap((gone) => ['$&', 'Now $&', '$& again'].map((edit) => [gone, edit] as const)))(
    'stays in its minutes when note %i of that day is deleted, and the others become "%s"',
    async (gone, edit) => {
      const { series, id, first, second, write } = noted('2026-03-01');
      const [last, third] = series.open('2026-02-16');
      const words = ['ZZtypedInList', 'ZZsecondMeeting', 'ZZthirdWeek'];
      for (const [i, meeting] of [null, second, third].entries()) write(present(words[i]), meeting);
      const text = present(itemText(first, 'money' as ItemId, 'minutes'));
      const edited = JSON.parse(JSON.stringify(readRichText(text).doc).replace(/ZZ\w+/g, edit));
      edited.content[0].content.splice(gone + 1, 1);
      writeRichText(text, edited);
      const printed = await Promise.all([FIRST, id, last].map((each) => notesIn(series.exported(each))));
      // The list's note has no mark, so it cannot be told from a rewritten note of the review that lost one.
      expect(printed).toEqual(words.map((word, i) => (i === 0 ? [] : [i === gone ? words[0] : word])));
    },
  );

  test.each([
    [true, true],
    [true, false],
    [false, true],
    [false, false],
  ])(
    'that is confidential stays out when the note above it is deleted and it is corrected (marked by 0.5: %s, both in a review: %s)',
    async (isMarked, isInReview) => {
      const { series, id, first, second, write } = noted('2026-02-08');
      const [last, third] = series.open('2026-02-16');
      write('ZZplain', isInReview ? second : null);
      const note = { date: date('2026-02-08'), by: null, text: 'Ola fyred', review: last };
      addOldNote(first, 'money' as never, 'pay' as never, {
        ...note,
        ...(isMarked && { confidential: true }),
      });
      editItem(third, REVIEW_ID, { confidential: true });
      const text = present(itemText(first, 'money' as ItemId, 'minutes'));
      const edited = JSON.parse(JSON.stringify(readRichText(text).doc).replace('fyred', 'fired'));
      edited.content[0].content.splice(1, 1);
      writeRichText(text, edited);
      for (const record of [readRecord(first), ...[FIRST, id, last].map((each) => series.exported(each))])
        expect(await exportedText('html', record)).not.toContain('Ola');
      if (isMarked || isInReview)
        expect(JSON.stringify(findQuestions(series.exported(FIRST), { what: 'minutes' }))).toContain(
          'may be from a confidential review',
        );
      if (isMarked || !isInReview)
        expect(await exportedText('html', series.exported(last), { confidential: true })).toContain(
          'Ola fired',
        );
    },
  );

  test('of a deleted confidential review does not pass to the item that replaces it', async () => {
    const { second, write, record } = noted('2026-02-09');
    write('ZZhush', second);
    editItem(second, REVIEW_ID, { confidential: true });
    markRemoved(present(entityOf(second, 'items', REVIEW_ID)));
    editItem(second, 'money' as ItemId, { title: 'Open actions' });
    expect(record().review?.item).toBe('money');
    expect(await notesIn(record())).toEqual([]);
  });

  describe.each(['md', 'html', 'pdf', 'docx'] as const)('in imported %s minutes', (format) => {
    async function imported(options: object) {
      const { series, id, first, second, write, record } = noted('2026-02-09');
      write('ZZquote', second);
      const { bytes } = await exported(format, record(), { ...now, embed: true, ...options });
      const file = await importDocument(`a.${format}`, bytes);
      const json = writeMeetingJson(withWrittenReview(file, date('2026-02-09')));
      const { meta, ...rest } = reopen('a.json', strToU8(json)).record;
      series.meetings.set(
        id,
        docOf({ ...rest, meta: { ...readRecord(second).meta, createdAt: instant('2026-02-09T12:00Z') } }),
      );
      addBlocks(present(itemText(first, 'money' as ItemId, 'minutes')), action('new', 'ZZunreviewed'));
      return record();
    }

    test('is kept with its action item, and the series adds no other', async () => {
      const record = await imported({});
      expect(await notesIn(record)).toEqual(['ZZquote']);
      expect((await exportedText('md', record)).match(/Pay the rent/g)).toHaveLength(1);
      expect(await exportedText('md', record)).toMatch(/2\sFeb\sA2.*Marco.*Pay the rent.*due/);
      expect(collectRegisters(record).actions).toEqual([]);
    });

    test('stays confidential beside a confidential action item', async () => {
      const record = await imported({ confidential: true });
      expect(await notesIn(record)).toEqual([]);
      expect(await notesIn(record, 'md', { confidential: true })).toEqual(
        expect.arrayContaining(['ZZsecret', 'ZZquote']),
      );
    });

    if (format !== 'docx')
      test('but an agenda takes the review of its series', async () => {
        expect(await notesIn(await imported({ what: 'agenda' }))).toContain('ZZunreviewed');
      });
  });

  test.each([
    ['en', '2026-02-09'],
    ['de', '2026-02-09'],
    ['en', '2027-01-04'],
  ] as const)(
    'in readable Markdown (%s, %s) is imported with its action item as text',
    async (language, on) => {
      const { second, write, record } = noted('2026-02-09');
      write('ZZquote', second);
      addBlocks(present(itemText(second, 'money' as ItemId, 'minutes')), action('own', 'Send the lease'));
      const { meta, days, ...rest } = record();
      const held = {
        ...rest,
        meta: { ...meta, language },
        days: days.map((each) => ({ ...each, date: date(on) })),
      };
      const text = await exportedText('readable', held, { now: instant(`${on}T18:00Z`) });
      const imported = (await importDocument('a.md', text)).record;
      expect(collectRegisters(imported).actions.map((each) => each.text)).toEqual([
        expect.stringContaining('Send the lease'),
      ]);
      expect(await exportedText('md', imported)).toMatch(/Pay the rent.*ZZquote/s);
    },
  );

  describe('that changes the due date or the people', () => {
    function changed() {
      const weeks = twoWeeks();
      const change = (meeting: typeof weeks.second | null, on: string, patch: object): void => {
        const task = present(weeks.tasks().find(({ id }) => id === 'pay'));
        const review = [...weeks.series.meetings].find(([, each]) => each === meeting)?.[0];
        if (!entityOf(weeks.first, 'people', 'sam'))
          addPerson(weeks.first, () => 'sam', { name: 'Lee, Sam', kind: 'named' });
        const key = makeOldChange(weeks.first, task, patch, { date: date(on), ...(review && { review }) });
        if (meeting) recordOldReview(meeting, task, key);
      };
      const printed = (id = FIRST, what: 'minutes' | 'actions' = 'minutes') =>
        exportedText('readable', weeks.series.exported(id), { ...now, what });
      return { ...weeks, change, printed };
    }
    const PATCHES = [
      { due: '2026-04-17' },
      { due: null },
      { status: 'done' },
      { assignees: ['sam'] },
      { assignees: [] },
      { assignees: ['marco', 'sam'], due: '2026-05-01' },
      { assignees: ['marco'], helpers: ['sam'], status: 'in-progress' },
    ];

    test.each(PATCHES)('leaves all earlier minutes as they were: %j, then any other', async (patch) => {
      for (const next of PATCHES) {
        const { series, id, second, change, printed } = changed();
        const [first, list] = [await printed(), await printed(FIRST, 'actions')];
        change(second, '2026-02-09', patch);
        expect(await printed()).toBe(first);
        expect(await printed(FIRST, 'actions')).not.toBe(list);
        const reviewed = await printed(id);
        expect(reviewed).not.toContain('(mara)');
        change(series.open('2026-02-16')[1], '2026-02-16', next);
        change(null, '2026-02-20', { due: '2026-12-01', assignees: [] });
        expect([await printed(), await printed(id)]).toEqual([first, reviewed]);
      }
    });

    test('and a later rewording: earlier minutes show the new words, and when they changed', async () => {
      const { series, id, second, change, printed } = changed();
      const [last, third] = series.open('2026-02-16');
      change(second, '2026-02-09', { due: '2026-04-01' });
      change(third, '2026-02-16', { text: 'Withhold the rent' });
      expect(await printed()).toMatch(/Withhold the rent.*\n.*16.Feb.*Reworded/);
      expect(await printed(id)).toMatch(/Withhold the rent.*\n.*Reworded on 16 February 2026/);
      const viaJson = reopen('a.json', strToU8(writeMeetingJson(series.exported(id)))).record;
      expect(await exportedText('md', viaJson)).toContain('Reworded on 16 February 2026');
      expect(await printed(last)).not.toContain('Reworded');
    });

    test('amends no published version, but a correction of the line does', async () => {
      const { first, second, change, printed } = changed();
      publishMinutes(first, newId, freezeVersion(readRecord(first), { by: '', options: minutes }));
      change(second, '2026-02-09', { assignees: ['sam'] });
      expect(latestPublished(readRecord(first))?.isAmended).toBe(false);
      editAction(first, 'money' as never, 'pay' as never, { due: date('2026-03-25') });
      expect(latestPublished(readRecord(first))?.isAmended).toBe(true);
      expect(await printed()).toMatch(/Marco.*Pay the rent.*25 Mar/);
    });

    test('stands in the review that made it, whatever is changed where afterwards', async () => {
      const { series, id, first, second, change, printed } = changed();
      const [last, third] = series.open('2026-02-16');
      change(second, '2026-02-09', { due: '2026-04-01' });
      change(null, '2026-02-11', { due: '2026-05-01' });
      change(third, '2026-02-16', { due: '2026-06-01' });
      change(second, '2026-02-16', { due: '2026-04-02' });
      editAction(first, 'money' as never, 'pay' as never, { due: date('2026-12-24') });
      const dueIn = async (each: typeof id) =>
        /Pay the rent.*?due (\d+ \w+) 2026/.exec(await printed(each))?.[1];
      expect(await Promise.all([FIRST, id, last].map(dueIn))).toEqual(['20 Mar', '2 Apr', '1 Jun']);
    });

    test('stays with its review when somebody adds words to it', async () => {
      const { id, first, second, change, printed } = changed();
      const before = await printed();
      change(second, '2026-02-09', { assignees: ['sam'] });
      const text = present(itemText(first, 'money' as ItemId, 'minutes'));
      writeRichText(
        text,
        JSON.parse(JSON.stringify(readRichText(text).doc).replace('(mara)', '(mara) ZZwhy')),
      );
      expect(await printed()).toBe(before);
      expect(await printed(id)).toContain('ZZwhy');
    });

    test('names no later assignee in place of one who is removed', async () => {
      const { series, id, first, second, change, printed } = changed();
      change(second, '2026-02-09', { assignees: ['sam'] });
      change(series.open('2026-02-16')[1], '2026-02-16', { assignees: ['sam', 'marco'] });
      removePerson(first, 'sam' as never);
      expect(await printed(id)).toMatch(/^(?!.*Marco).*Pay the rent/m);
    });

    test('keeps the first assignee when people are renamed', async () => {
      const { first, second, change, printed } = changed();
      change(second, '2026-02-09', { assignees: ['sam'] });
      editPerson(first, 'marco' as never, { name: 'Marco Rossi' });
      expect(await printed()).toMatch(/Marco Rossi.*Pay the rent/);
    });

    test.each([1, 2 ** 32 - 1])(
      'is told from a note that client %i typed at the same time',
      async (client) => {
        const { first, id, second, change, printed } = changed();
        const [before, theirs] = [await printed(), new Y.Doc()];
        Y.applyUpdate(theirs, Y.encodeStateAsUpdate(first));
        theirs.clientID = client;
        const note = { date: date('2026-02-09'), by: null, text: 'ZZquote', inReview: true } as const;
        addOldNote(theirs, 'money' as never, 'pay' as never, note);
        change(second, '2026-02-09', { due: '2026-04-17' });
        Y.applyUpdate(first, Y.encodeStateAsUpdate(theirs));
        expect(await printed()).toBe(before);
        expect((await printed(id)).match(/ZZquote|mara/g)).toEqual(['ZZquote']);
      },
    );

    test('stays under the line where an older release did not record the former value', async () => {
      const { series, second, write, record } = noted('2026-02-09', false);
      write('Due date: 2026-03-20 (Mara Lind)', second);
      expect(await exportedText('readable', record())).not.toContain('Mara Lind');
      expect(await exportedText('readable', series.exported(FIRST))).toContain('Due date: 2026-03-20');
    });
  });

  test('makes a Markdown folder write both meetings again', () => {
    const { series, id, first, second, write } = noted('2026-02-09', false);
    const inputs = () =>
      [readRegister(FIRST, first), readRegister(id, second)].map(
        seriesInputs(series.read(), date('2026-03-01')),
      );
    const before = inputs();
    write('ZZtwo', second);
    for (const [index, after] of inputs().entries()) expect(after).not.toEqual(before[index]);
  });

  test('stays with its meeting when three are written up on one day', async () => {
    const { series, id, second, write } = noted('2026-03-01');
    const [last, third] = series.open('2026-02-16');
    write('ZZone', null);
    write('ZZtwo', second);
    write('ZZthree', third);
    series.meetings.set(id, docOf(reopen('a.json', strToU8(writeMeetingJson(series.exported(id)))).record));
    const printed = await Promise.all([FIRST, id, last].map((each) => notesIn(series.exported(each))));
    expect(printed).toEqual([['ZZone'], ['ZZtwo'], ['ZZthree']]);
  });

  test.each(LANGUAGES)('is told apart from automatic change notes in %s', (language) => {
    const read = (name: string) =>
      JSON.parse(
        readFileSync(
          new URL(`../../../shared/i18n/messages/${language}/${name}.json`, import.meta.url),
          'utf8',
        ),
      );
    const words = {
      'actions.nobody': { en: 'nobody', de: 'niemand', fr: 'personne', es: 'nadie' }[language],
      ...read('actions'),
      ...read('common'),
      ...read('history'),
    };
    const values = ['actions.noDate', 'actions.nobody', ...STATUSES.map((each) => `common.status.${each}`)];
    const notes = ['status', 'dueDate', 'assignedTo', 'with'].flatMap((label) =>
      values.map((value) =>
        words['history.labelled']
          .replace('{label}', words[`actions.${label}`])
          .replace('{value}', words[value]),
      ),
    );
    expect([...notes, words['actions.reworded']].filter((note) => !isChangeNote(note, []))).toEqual([]);
  });
});
