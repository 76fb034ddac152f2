// A series on one device, and on two that are apart.
import fc from 'fast-check';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { makeMeeting } from '../../../../renderer/features/import/make-meeting.ts';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { registerStoreOf } from '../../../../renderer/session/library/register-store.ts';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import {
  addTopic,
  changeRule,
  deleteSeries,
  dismissTopic,
  renameSeries,
  scheduleTopic,
  skipMeeting,
} from '../../../../renderer/session/series/edit-series.ts';
import { keepMarks } from '../../../../renderer/session/series/keep-marks.ts';
import { mergeSeries } from '../../../../renderer/session/series/merge-series.ts';
import { defaultChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { addMeeting } from '../../../../renderer/session/series/occurrences.ts';
import { planNext } from '../../../../renderer/session/series/plan-next.ts';
import { startReminders } from '../../../../renderer/session/series/reminders.ts';
import {
  leaveSeries,
  nameSeries,
  setRepeat,
  setStanding,
} from '../../../../renderer/session/series/repeat.ts';
import { listSeries } from '../../../../renderer/session/series/series-list.ts';
import { addTask, moveTasksToSeries } from '../../../../renderer/session/series/task-list.ts';
import type { Services } from '../../../../renderer/session/services.tsx';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { addItem, editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { ActionId, BlockId, DayId, ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { referenceOf } from '../../../../shared/domain/registers/references.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { usualDuration } from '../../../../shared/domain/series/inbox.ts';
import { confidentialStanding } from '../../../../shared/domain/series/late-marks.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { REVIEW_ID } from '../../../../shared/domain/series/standing.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import type { OpenedFile } from '../../../../shared/import/open-file.ts';
import { latestPublished, publicationOf } from '../../../../shared/publish/published.ts';
import { action, ids, para, person, remark } from '../../../shared/publish/sample-record.ts';
import { ME, newId, testPage } from '../test-session.ts';
import { date, NEWS, retype, rewrite, startDesk, weekly, ZONE } from './desk.ts';

const FIRST = 'first' as MeetingId;
const BUDGET = 'budget' as ItemId;
const REVIEW = 'Review of action items';
const PAY = action('pay', 'pay $500', { assignees: ids('marco') });
const LEASE = action('lease', 'Renew the lease');

beforeEach(() => void testPage());

const titles = (doc: Y.Doc) => agendaItems(readRecord(doc).days).map(({ title }) => title);
const locked = (doc: Y.Doc) =>
  agendaItems(readRecord(doc).days).flatMap((item) => (item.confidential ? item.title : []));

/** Tuesday 27 October has been held, and repeats weekly. */
async function team(
  record: MeetingRecord = weekly('2026-10-27', {}, [PAY, LEASE]),
  standing = [NEWS, BUDGET],
) {
  const desk = await startDesk('2026-10-27');
  await desk.library.create((doc) => writeRecord(doc, record), { id: FIRST });
  const first = await desk.open(FIRST);
  const id = await setRepeat(desk.services, first, parseRecurrence('2026-10-27/weekly/1'), new Set(standing));
  desk.start(first);
  desk.end(first);
  await first.dispose();
  const on = (day: string) => {
    desk.clock.today = day;
    return desk.open(occurrenceId(id, date(day)));
  };
  const coming = async (today: string) => {
    const next = await desk.next(id, today);
    return next && (next.meeting?.firstDay ?? next.date);
  };
  return { ...desk, id, on, coming };
}

test('a correction, a deletion and a confidential mark after the meeting hold in the next one', async () => {
  const { on, edit, review } = await team(
    weekly('2026-10-27', {}, [PAY, LEASE, action('call', 'Call the bank')]),
  );
  const second = await on('2026-11-03');
  const shown = async () =>
    (await review(second)).tasks.map(({ text, assignees, confidential }) =>
      [text, ...assignees, Boolean(confidential)].join(' '),
    );
  expect(await shown()).toEqual(['pay $500 marco false', 'Renew the lease false', 'Call the bank false']);
  await edit(FIRST, (doc) => retype(doc, { item: NEWS, id: 'pay' }, 'pay $5000', { assignees: ['dana'] }));
  await edit(FIRST, (doc) => retype(doc, { item: NEWS, id: 'lease' }, null));
  await edit(FIRST, (doc) => editItem(doc, NEWS, { confidential: true }));
  expect(await shown()).toEqual(['pay $5000 dana true', 'Call the bank true']);
  expect(Buffer.from(Y.encodeStateAsUpdate(second.doc)).toString('latin1')).not.toMatch(/pay \$|bank/);
});

test('a meeting that is over keeps the tasks that it reviewed, with their status then', async () => {
  const { on, edit, review, start, end, library } = await team();
  const tick = (id: string) =>
    edit(FIRST, (doc) => editAction(doc, NEWS, id as ActionId, { status: 'done' }));
  const second = await on('2026-11-03');
  const shown = async () =>
    (await review(second)).tasks.map(({ id, reviewed }) => `${id} ${reviewed.left.status}`);
  start(second);
  await tick('pay');
  expect(await shown()).toEqual(['pay done', 'lease open']);
  await expect
    .poll(
      () =>
        registerStoreOf(library)
          .getState()
          .all?.registers.flatMap(({ actions }) => actions)[0]?.status,
    )
    .toBe('done');
  end(second);
  await tick('lease');
  await edit(FIRST, (doc) => rewrite(doc, BUDGET, () => [action('late', 'Written late')]));
  expect(await shown()).toEqual(['pay done', 'lease open']);
  await second.dispose();
  const third = await on('2026-11-10');
  expect((await review(third)).tasks.map(({ id }) => id)).toEqual(['late']);
  await library.remove(FIRST);
  expect(await review(await on('2026-11-03'))).toEqual({ tasks: [], missing: 2, unrecorded: [] });
});

test('a weekly meeting keeps its local time across daylight saving, and its weekday after a move or a skip', async () => {
  const { id, on, coming, services } = await team();
  expect(await coming('2026-10-27')).toBe('2026-11-03');
  const second = await on('2026-11-03');
  const [day] = readRecord(second.doc).days;
  const start = day && instantOf(day.date, planDay(day, ZONE).start ?? 0, ZONE);
  expect(new Date(start ?? 0).toISOString()).toBe('2026-11-03T14:00:00.000Z');
  editDay(second.doc, 'd' as DayId, { date: date('2026-11-02') });
  await second.dispose();
  expect([await coming('2026-10-28'), await coming('2026-11-03')]).toEqual(['2026-11-02', '2026-11-10']);
  await skipMeeting(services, id, date('2026-11-10'));
  expect(await coming('2026-11-03')).toBe('2026-11-17');
  await skipMeeting(services, id, date('2026-11-10'), false);
  expect([await coming('2026-11-03'), await coming('2027-03-01')]).toEqual(['2026-11-10', '2027-03-02']);
});

test('a new rule drops the meetings that were only looked at, and keeps those that were changed', async () => {
  const { id, on, coming, services, library } = await team();
  await (await on('2026-11-03')).dispose();
  const third = await on('2026-11-10');
  rewrite(third.doc, NEWS, () => [para('Prepared')]);
  await third.dispose();
  await changeRule(services, id, date('2026-10-28'), parseRecurrence('2026-11-05/weekly/2'));
  const dates = [await coming('2026-10-28'), await coming('2026-11-06'), await coming('2026-11-11')];
  expect(dates).toEqual(['2026-11-05', '2026-11-10', '2026-11-19']);
  expect((await readRegisters(library)).registers.map(({ firstDay }) => firstDay)).toEqual([
    '2026-11-10',
    '2026-10-27',
  ]);
  await changeRule(services, id, date('2026-11-11'), null);
  expect(await coming('2026-11-11')).toBeNull();
});

test('only standing items repeat, and a meeting follows them until somebody changes it', async () => {
  const { id, on, open, services, edit, series } = await team(weekly('2026-10-27'), [NEWS]);
  const agendaOn = async (day: string) => {
    const meeting = await on(day);
    await meeting.dispose();
    return titles(meeting.doc);
  };
  expect(await agendaOn('2026-11-03')).toEqual([REVIEW, 'news']);
  const third = await on('2026-11-10');
  addItem(third.doc, newId, 'd-block' as BlockId, { title: 'Once' });
  await third.dispose();
  const first = await open(FIRST);
  await setStanding(services, id, first, BUDGET, true);
  await setStanding(services, id, first, NEWS, false);
  await edit(id, (doc) => editItem(doc, BUDGET, { title: 'Money' }));
  expect(await agendaOn('2026-11-03')).toEqual([REVIEW, 'Money']);
  expect(await agendaOn('2026-11-10')).toEqual([REVIEW, 'news', 'Once']);
  expect(
    agendaItems(readRecord((await on('2026-11-17')).doc).days)[0]?.start,
    'it begins as early as before',
  ).toBe(540);
  expect(usualDuration(await series(id), NEWS)).toBeCloseTo(10 * MINUTE, -3);
});

test('what was not reached returns to the inbox, until it is dealt with or dismissed', async () => {
  const parked = remark('office', 'topic', 'The new office');
  const { id, on, services, inbox, start, end, library } = await team(weekly('2026-10-27', {}, [parked]), [
    NEWS,
  ]);
  const waiting = async (today: string) => (await inbox(id, today)).map(({ title }) => title).sort();
  await addTopic(services, id, { title: 'Hiring', confidential: true });
  expect(await waiting('2026-10-28')).toEqual(['Hiring', 'The new office', 'budget']);

  const second = occurrenceId(id, date('2026-11-03'));
  for (const topic of await inbox(id, '2026-10-28'))
    await scheduleTopic(services, id, topic, second, editStored(services));
  expect(await waiting('2026-10-28')).toEqual([]);
  await skipMeeting(services, id, date('2026-11-03'));
  expect(await waiting('2026-10-28')).toHaveLength(3);
  await skipMeeting(services, id, date('2026-11-03'), false);
  await library.remove(second);
  expect(await waiting('2026-10-28')).toHaveLength(3);
  await library.restore(second);

  const open = await on('2026-11-03');
  expect(locked(open.doc)).toEqual(['Hiring']);
  start(open, agendaItems(readRecord(open.doc).days).find(({ title }) => title === 'budget')?.id);
  end(open);
  await open.dispose();
  expect(await waiting('2026-11-03')).toEqual(['Hiring', 'The new office']);
  await dismissTopic(services, id, 'office');
  expect(await waiting('2026-11-03')).toEqual(['Hiring']);
});

test('D130: a mark reaches the later meetings, also from an item that was then deleted; taking it off holds', async () => {
  const { on, edit } = await team();
  const second = await on('2026-11-03');
  await edit(FIRST, (doc) => editItem(doc, BUDGET, { confidential: true }) && removeItem(doc, BUDGET));
  await expect.poll(() => locked(second.doc)).toEqual(['budget']);
  expect(second.marked.getState().count).toBe(1);
  editItem(second.doc, BUDGET, { confidential: false });
  await second.dispose();
  await edit(FIRST, (doc) => editItem(doc, NEWS, { confidential: true }));
  for (const day of ['2026-11-03', '2026-11-10']) {
    const later = await on(day);
    await expect.poll(() => locked(later.doc)).toEqual(['news']);
    await later.dispose();
  }
});

test('the series page shows a standing item as confidential for as long as the next meeting would', async () => {
  const { id, on, edit, series } = await team();
  await edit(FIRST, (doc) => editItem(doc, BUDGET, { confidential: true }));
  expect([...confidentialStanding(await series(id))]).toEqual([BUDGET]);
  const second = await on('2026-11-03');
  await expect.poll(() => locked(second.doc)).toEqual(['budget']);
  editItem(second.doc, BUDGET, { confidential: false });
  await second.dispose();
  expect([...confidentialStanding(await series(id))]).toEqual([]);
});

test('D130: a meeting that is written up late takes the marks; one that was held before the mark does not', async () => {
  const { id, on, open, edit, services, clock } = await team();
  const held = await on('2026-11-03');
  rewrite(held.doc, BUDGET, () => [para('Public')]);
  await held.dispose();
  clock.today = '2026-11-25';
  await edit(FIRST, (doc) => editItem(doc, BUDGET, { confidential: true }));
  const second = await open(held.id);
  const late = await open(await addMeeting(services, id, date('2026-11-17')));
  await expect.poll(() => locked(late.doc)).toEqual(['budget']);
  expect(locked(second.doc)).toEqual([]);
});

test.each(['deleted', 'taken out'])('D130: a mark outlasts its meeting when that is %s', async (how) => {
  const { id, on, open, edit, services } = await team();
  await edit(FIRST, (doc) => editItem(doc, BUDGET, { confidential: true }));
  if (how === 'deleted') await keepMarks(services, FIRST).then(() => services.library.remove(FIRST));
  else await leaveSeries(services, id, await open(FIRST));
  expect(locked((await on('2026-11-03')).doc)).toEqual(['budget']);
});

test('a viewer keeps a meeting until a later one has taken over its confidential mark', async () => {
  const { id, on, edit, services, library } = await team();
  const second = await on('2026-11-03');
  editItem(second.doc, NEWS, { title: 'Updates' });
  await second.dispose();
  await edit(FIRST, (doc) => editItem(doc, BUDGET, { confidential: true }));
  const key = new Uint8Array(32).fill(7);
  const invite = {
    secret: key,
    writeKey: key,
    owner: key,
    meeting: id,
    title: '',
    relays: ['ws://relay.test/signal'],
  };
  await updateMemory(library, id, () => ({ room: { invite, joinedAt: services.now(), offline: true } }));
  expect(await keepMarks(services, FIRST)).toBe(false);
  await edit(second.id, (doc) => editItem(doc, BUDGET, { confidential: true }));
  expect(await keepMarks(services, FIRST)).toBe(true);
});

test('a task of the series does not have the number of a meeting’s own', async () => {
  const { id, on, services, review } = await team();
  await addTask(services, id, { text: 'Order chairs', assignees: [], due: null });
  const { tasks } = await review(await on('2026-11-03'));
  expect(tasks.map((task) => referenceOf(task, 'en-GB'))).toEqual(['27 Oct A1', '27 Oct A2', 'S1']);
});

test('a second copy of a meeting stays out of its series', async () => {
  const { on, services, review, library } = await team();
  const record = await library.read(FIRST);
  const meta = { ...record.meta, repeat: '2026-10-27/weekly/1' };
  const file = { record: { ...record, meta }, attachments: new Map() } as unknown as OpenedFile;
  await makeMeeting(services as Services, file, null, true);
  await makeMeeting(services as Services, { ...file, history: { meeting: FIRST } } as OpenedFile, null);
  await adoptMeetings(services);
  expect(listSeries(await listMeetings(library)).map(({ meetings }) => meetings.length)).toEqual([1]);
  expect((await review(await on('2026-11-03'))).tasks).toHaveLength(2);
});

test('an item’s usual duration lies between those of its two earlier meetings', async () => {
  const { id, on, start, end, series } = await team();
  const second = await on('2026-11-03');
  start(second);
  end(second, 20);
  await second.dispose();
  expect(usualDuration(await series(id), NEWS)).toBeCloseTo(15 * MINUTE, -3);
});

test('two people who open a date apart, under different standing agendas, get one meeting with the edits of both', async () => {
  const side = fc.record({
    duration: fc.constantFrom('30', '5', '45'),
    extra: fc.subarray(['hiring', 'travel']),
    looksFirst: fc.boolean(),
  });
  await fc.assert(
    fc.asyncProperty(fc.tuple(side, side), async (sides) => {
      const merged = new Y.Doc();
      for (const [index, { duration, extra, looksFirst }] of sides.entries()) {
        const { id, on, edit } = await team();
        if (looksFirst) await (await on('2026-11-03')).dispose();
        await edit(id, (doc) => {
          for (const title of extra) addItem(doc, () => title, 'd-block' as BlockId, { title });
          return editItem(doc, BUDGET, { duration });
        });
        const { doc, dispose } = await on('2026-11-03');
        rewrite(doc, NEWS, () => [para(`Note ${index}`)]);
        if (index === 0) editItem(doc, BUDGET, { title: 'money', confidential: true });
        await dispose();
        Y.applyUpdate(merged, Y.encodeStateAsUpdate(doc));
      }
      const { days, people } = readRecord(merged);
      expect([checkDocument(merged), days.length, people.length, locked(merged)]).toEqual([
        [],
        1,
        2,
        ['money'],
      ]);
      expect(titles(merged).sort()).toEqual(
        [...new Set(['news', REVIEW, 'money', ...sides.flatMap(({ extra }) => extra)])].sort(),
      );
      expect(
        plainText(agendaItems(days).map(({ minutes }) => minutes))
          .split('\n')
          .sort(),
      ).toEqual(['Note 0', 'Note 1']);
    }),
    { seed: Number(process.env.QUORUM_SEED ?? 1), numRuns: 8, endOnFailure: true },
  );
});

test('planning by hand leaves published minutes as they are, and a deleted meeting alone', async () => {
  const desk = await startDesk('2026-10-28');
  const german = [action('plan', 'Wir prüfen den Plan mit der Bank und dem Team')];
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, german)), { id: FIRST });
  const first = await desk.open(FIRST);
  publishMinutes(first.doc, newId, {
    at: desk.services.now(),
    by: '',
    ...publicationOf(readRecord(first.doc)),
  });
  const plan = () =>
    planNext(desk.services, first, defaultChoices(readRecord(first.doc), null, [], date('2026-10-28')));
  const id = await plan();
  expect(await plan()).toBe(id);
  const record = readRecord(first.doc);
  expect([record.meta.series, record.next, latestPublished(record)?.isAmended]).toEqual(['', [], false]);
  const second = await desk.open(id);
  expect(titles(second.doc)).toEqual(['Stand der Aufgaben', 'news', 'budget']);
  expect((await desk.review(second)).tasks.map((task) => task.id)).toEqual(['plan']);
  await second.dispose();
  await desk.library.remove(id);
  expect(await plan()).not.toBe(id);
});

test('tasks that are added between meetings, or moved from a deleted one, are reviewed once', async () => {
  const { id, on, services, review, library, edit } = await team();
  await edit(
    FIRST,
    (doc) =>
      rewrite(doc, BUDGET, () => [action('pay-rise', 'Offer a rise')]) &&
      editItem(doc, BUDGET, { confidential: true }),
  );
  await addTask(services, id, { text: 'Order chairs', assignees: [person('dana', 'Dana')], due: null });
  await addTask(services, null, { text: 'Private errand', assignees: [], due: null });
  await moveTasksToSeries(services, FIRST);
  const second = await on('2026-11-03');
  const shown = async () =>
    (await review(second)).tasks
      .map(({ text, confidential }) => `${text}${confidential ? ' (locked)' : ''}`)
      .sort();
  const all = ['Offer a rise (locked)', 'Order chairs', 'Renew the lease', 'pay $500'];
  expect(await shown()).toEqual(all);
  await library.remove(FIRST);
  expect(await shown()).toEqual(all);
});

test('a meeting without the timer does not review an action item that was added to the series days later', async () => {
  const { id, on, clock, services, review } = await team(weekly('2026-10-27'));
  const second = await on('2026-11-03');
  for (const text of ['2026-11-03', '2026-11-04']) {
    clock.today = text;
    await addTask(services, id, { text, assignees: [], due: null });
  }
  expect((await review(second)).tasks.map(({ text }) => text)).toEqual(['2026-11-03']);
  expect((await review(await on('2026-11-10'))).tasks).toHaveLength(2);
});

test('an action item that is added after the planned end is reviewed only if the timer shows a late meeting', async () => {
  const { id, on, clock, services, review, start } = await team(weekly('2026-10-27'));
  const second = await on('2026-11-03');
  editItem(second.doc, REVIEW_ID, { start: (7 * 60) as never, duration: '10' });
  clock.today = '2026-11-03';
  await addTask(services, id, { text: 'At nine', assignees: [], due: null });
  expect((await review(second)).tasks).toEqual([]);
  editItem(second.doc, REVIEW_ID, { start: null });
  expect((await review(second)).tasks).toEqual([]);
  start(second);
  expect((await review(second)).tasks).toHaveLength(1);
});

test('series with one name stay apart until they are merged; renaming, leaving and deleting can be taken back', async () => {
  const { id, on, open, services, review, library } = await team();
  const otherFirst = await library.create((doc) =>
    writeRecord(doc, weekly('2026-10-29', {}, [action('other', 'Other team')])),
  );
  const meeting = await open(otherFirst);
  const other = await setRepeat(services, meeting, parseRecurrence('2026-10-29/weekly/1'), new Set());
  await meeting.dispose();
  const second = await on('2026-11-03');
  const reviewed = async () => (await review(second)).tasks.map((task) => task.id);
  const listed = async () =>
    listSeries(await listMeetings(library)).map(({ name, meetings }) => `${name} ${meetings.length}`);
  expect([await listed(), await reviewed()]).toEqual([
    ['Weekly 1', 'Weekly 1'],
    ['pay', 'lease'],
  ]);
  await mergeSeries(services, id, other);
  await renameSeries(services, id, 'Board');
  await addMeeting(services, id, date('2026-11-20'));
  expect([await listed(), await reviewed()]).toEqual([['Board 3'], ['pay', 'lease', 'other']]);
  const leaving = await open(otherFirst);
  const back = await leaveSeries(services, id, leaving);
  expect(await reviewed()).toEqual(['pay', 'lease']);
  await back();
  await leaving.dispose();
  const restore = await deleteSeries(services, id);
  expect(await listed()).toEqual([]);
  await restore();
  expect(await listed()).toEqual(['Board 3']);
});

test('of two meetings on one date, each is skipped and restored by itself', async () => {
  const { id, on, open, services, library, coming } = await team();
  const first = await open(await library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, []))));
  const other = await setRepeat(services, first, parseRecurrence('2026-10-27/weekly/1'), new Set([NEWS]));
  await first.dispose();
  const [day, later] = [date('2026-11-03'), date('2026-11-10')];
  const [ours, theirs, dropped] = [
    occurrenceId(id, day),
    occurrenceId(other, day),
    occurrenceId(other, later),
  ];
  for (const opening of [() => on(day), () => open(theirs), () => open(dropped)]) {
    const meeting = await opening();
    editItem(meeting.doc, NEWS, { title: 'Prepared' });
    await meeting.dispose();
  }
  await skipMeeting(services, other, later);
  await mergeSeries(services, id, other);
  const skipped = async () => {
    const all = await listMeetings(library);
    return [ours, theirs, dropped].map((one) => all.find((each) => each.id === one)?.isSkipped === true);
  };
  expect(await skipped()).toEqual([false, false, true]);
  await skipMeeting(services, id, day, true, theirs);
  expect([await skipped(), await coming(day)]).toEqual([[false, true, true], day]);
  await skipMeeting(services, id, day, true, ours);
  expect([await skipped(), await coming(day)]).toEqual([[true, true, true], later]);
  await skipMeeting(services, id, day, false, theirs);
  expect(await skipped()).toEqual([true, false, true]);
  await skipMeeting(services, id, day, false, ours);
  await skipMeeting(services, id, later, false, dropped);
  expect(await skipped()).toEqual([false, false, false]);
});

test('a meeting joins a series by its name in any case', async () => {
  const { id, open, services, library } = await team();
  const loose = await open(await library.create((doc) => writeRecord(doc, weekly('2026-10-29', {}, []))));
  await nameSeries(services, loose, 'weekLY');
  expect(readRecord(loose.doc).meta.series).toBe('Weekly');
  await loose.dispose();
  expect((await listMeetings(library)).find((each) => each.id === loose.id)?.seriesId).toBe(id);
});

test('due tasks are reminded of once a day, also when more become due', async () => {
  const record = weekly('2026-10-27', {}, [
    action('chart', 'Fix the chart', { assignees: ids('mara'), due: date('2026-10-30') }),
  ]);
  const { services, clock, on } = await team({ ...record, people: [person('mara', ME.name)] });
  await (await on('2026-11-03')).dispose();
  const told: string[] = [];
  clock.today = '2026-10-30';
  const reminders = startReminders(
    () => services,
    (tasks) => told.push(`${clock.today} ${tasks.length}`),
  );
  onTestFinished(reminders.dispose);
  await expect.poll(() => told).toHaveLength(1);
  await addTask(services, null, { text: 'Call', assignees: [], due: date('2026-10-30') });
  await expect
    .poll(() =>
      registerStoreOf(services.library)
        .getState()
        .all?.registers.some(({ kind, actions }) => kind === 'tasks' && actions.length > 0),
    )
    .toBe(true);
  await reminders.check();
  clock.today = '2026-10-31';
  await reminders.check();
  expect(told).toEqual(['2026-10-30 1', '2026-10-31 2']);
});

test('a guest without the series runs the meeting: a colleague who is there records the review', async () => {
  const { on, review, start, end, library, services } = await team();
  const second = await on('2026-11-03');
  const guest = new Y.Doc();
  Y.applyUpdate(guest, Y.encodeStateAsUpdate(second.doc));
  const alone = await startDesk('2026-11-03');
  await alone.library.create((doc) => Y.applyUpdate(doc, Y.encodeStateAsUpdate(guest)), { id: second.id });
  expect((await readRegisters(alone.library)).registers, 'the guest sees it listed').toHaveLength(1);
  guest.on('update', (update) => Y.applyUpdate(second.doc, update));
  start({ ...second, doc: guest });
  end({ ...second, doc: guest }, 2);
  expect((await review(second)).tasks.map(({ id }) => id)).toEqual(['pay', 'lease']);

  const copy = await library.duplicate(FIRST);
  await adoptMeetings(services);
  expect(
    (await listMeetings(library)).find(({ id }) => id === copy)?.seriesId,
    'a copy is in no series',
  ).toBeUndefined();
});

test('a meeting that is not open lists what background sync has just written to it', async () => {
  const { open, library, tasks } = await team(weekly('2026-10-27'));
  const meeting = await open(FIRST);
  const background = await library.open(FIRST);
  if (!background.ok) throw new Error(background.error.code);
  // The news of it is still on its way.
  const post = vi.spyOn(BroadcastChannel.prototype, 'postMessage').mockImplementation(() => {});
  onTestFinished(() => post.mockRestore());
  rewrite(background.value.doc, NEWS, () => [PAY]);
  await background.value.close();
  rewrite(meeting.doc, BUDGET, () => [LEASE]);
  await meeting.dispose();
  expect((await tasks()).map(({ id }) => id).sort()).toEqual(['lease', 'pay']);
});
