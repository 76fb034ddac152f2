// Next meetings in real libraries: planned by hand, by two people apart, and by a recurrence rule.
import fc from 'fast-check';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import * as Y from 'yjs';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { readRegisters } from '../../../../renderer/session/library/read-registers.ts';
import { startFollowUp } from '../../../../renderer/session/series/follow-up.ts';
import { defaultChoices, type NextChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { listMeetings, planNext, planNextStored } from '../../../../renderer/session/series/plan-next.ts';
import { prepareUpcoming } from '../../../../renderer/session/series/prepare-upcoming.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editDay } from '../../../../shared/doc/commands/days.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { skipOccurrence } from '../../../../shared/doc/commands/recurrence.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type {
  ActionId,
  DayId,
  ItemId,
  MeetingId,
  PersonId,
  PublicationId,
} from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../shared/domain/people/blank-person.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { REVIEW_TITLE } from '../../../../shared/domain/series/carry-over.ts';
import { nextMeetingId } from '../../../../shared/domain/series/next-id.ts';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';
import { publicationOf } from '../../../../shared/publish/published.ts';
import type { ActionItemNode, RichDoc } from '../../../../shared/text/rich-text.ts';
import { action, day, doc, emptyRecord, item, para, remark } from '../../../shared/publish/sample-record.ts';
import { ME, newId, startTestSession, testPage } from '../test-session.ts';

const FIRST = 'weekly' as MeetingId;
const SECOND = nextMeetingId(FIRST);
const NEWS = 'news' as ItemId;
const MARA = 'mara' as PersonId;
const ZONE = 'America/New_York' as TimeZone;
const date = (text: string) => text as CalendarDate;
const CHART = action('chart', 'Fix the chart', { assignees: [MARA], due: date('2026-10-30') });
const LEASE = action('lease', 'Renew the lease');

beforeEach(() => {
  testPage();
});

function weekly(actions: readonly ActionItemNode[], extra: readonly string[] = []): MeetingRecord {
  const minutes = doc(...actions, remark('office', 'topic', 'The new office'));
  const record = emptyRecord({
    people: [{ ...BLANK_PERSON, id: MARA, kind: 'attendee', name: 'Mara' }],
    days: [
      day('d', '2026-10-27', [
        item(NEWS, { start: 540 as TimeOfDay, minutes }),
        ...extra.map((id) => item(id)),
        item('budget'),
      ]),
    ],
  });
  return { ...record, meta: { ...record.meta, timeZone: ZONE, repeat: '2026-10-27/weekly/1' } };
}

async function computer(record: MeetingRecord) {
  const { library } = await startTestSession();
  const clock = { today: '2026-10-27' };
  const services = {
    library,
    newId,
    me: ME,
    ownZone: ZONE,
    now: () => instantOf(date(clock.today), 720, ZONE),
  };
  await library.create((to) => writeRecord(to, record), { id: FIRST });
  const edit = editStored(services);
  return {
    library,
    services,
    clock,
    edit,
    plan: (choices: Partial<NextChoices>) =>
      planNext(
        services,
        { id: FIRST, record, edit, taken: new Set() },
        { ...defaultChoices(record, null, [], date(clock.today)), ...choices },
      ),
    prepareOn: async (today: string) => {
      clock.today = today;
      await prepareUpcoming(services, await readRegisters(library), null);
      return (await listMeetings(library)).flatMap(({ firstDay }) => firstDay ?? []).sort();
    },
    actions: async (id: MeetingId) => collectRegisters(await library.read(id)).actions,
  };
}

function write(to: Y.Doc, id: ItemId, content: RichDoc): boolean {
  const text = itemText(to, id, 'minutes');
  if (text) writeRichText(text, content);
  return text !== null;
}

test('published minutes are untouched, and their actions are open in both meetings, in order', async () => {
  const tasks = [CHART, ...['one', 'two', 'three', 'four', 'five'].map((id) => action(id, `Task ${id}`))];
  const draft = weekly(tasks);
  const { library, services, actions } = await computer({
    ...draft,
    publications: [{ id: 'v1' as PublicationId, at: 1 as Instant, by: '', ...publicationOf(draft) }],
  });
  const before = await library.read(FIRST);
  const next = await planNextStored(services, FIRST);
  expect(await library.read(FIRST)).toEqual(before);
  expect(
    (await actions(next)).map(({ action }) => ({ ...action, attrs: { ...action.attrs, carriedFrom: null } })),
  ).toEqual(tasks);
});

test('two people who plan it apart, from different states, get one meeting with the notes of both', async () => {
  const noted: ActionItemNode = {
    ...CHART,
    attrs: { ...CHART.attrs, status: 'in-progress' },
    content: [
      ...CHART.content,
      {
        type: 'progressNote',
        attrs: { date: null, by: null },
        content: [{ type: 'text', text: 'Half done' }],
      },
    ],
  };
  const person = fc.record({
    chart: fc.constantFrom(CHART, noted),
    others: fc.shuffledSubarray([LEASE, action('call', 'Call the bank')]),
    extra: fc.subarray(['hiring', 'travel']),
    on: fc.constantFrom('2026-11-03', '2026-11-04'),
    title: fc.constantFrom('Weekly', 'Team'),
  });
  await fc.assert(
    fc.asyncProperty(fc.tuple(person, person), async (people) => {
      const merged = new Y.Doc();
      for (const [index, { chart, others, extra, on, title }] of people.entries()) {
        const record = weekly([...others, chart], extra);
        const { plan, edit } = await computer({ ...record, meta: { ...record.meta, title } });
        expect(await plan({ dates: [date(on)] })).toBe(SECOND);
        await edit(SECOND, (own) => {
          write(own, NEWS, doc(para(`Note ${index}`)));
          if (index === 0) editItem(own, 'budget' as ItemId, { title: 'money' });
          Y.applyUpdate(merged, Y.encodeStateAsUpdate(own));
          return true;
        });
      }
      const next = readRecord(merged);
      const items = agendaItems(next.days);
      const once = (list: readonly string[]) => [...new Set(list)].sort();
      expect(checkDocument(merged)).toEqual([]);
      expect([next.days, next.people, next.proposals].map(({ length }) => length)).toEqual([1, 1, 1]);
      expect(items.map(({ title }) => title).sort()).toEqual(
        once([NEWS, REVIEW_TITLE, 'money', ...people.flatMap(({ extra }) => extra)]),
      );
      expect(
        collectRegisters(next)
          .actions.map(({ action }) => action.attrs.id)
          .sort(),
      ).toEqual(once(['chart', ...people.flatMap(({ others }) => others.map(({ attrs }) => attrs.id))]));
      const notes = plainText(items.map(({ minutes }) => minutes)).match(/Note \d|Half done/g);
      expect(notes?.sort()).toEqual([
        ...(people.some(({ chart }) => chart === noted) ? ['Half done'] : []),
        'Note 0',
        'Note 1',
      ]);
    }),
    { seed: 1, numRuns: 20, endOnFailure: true },
  );
});

test('planning again after a deletion leaves the deleted meeting and later ids alone', async () => {
  const { library, services } = await computer(weekly([CHART]));
  await library.remove(await planNextStored(services, FIRST));
  expect([SECOND, nextMeetingId(SECOND)]).not.toContain(await planNextStored(services, FIRST));
});

test('a weekly meeting keeps its local time across daylight saving, and its weekday after a move or a skip', async () => {
  const { library, edit, prepareOn } = await computer(weekly([CHART]));
  expect(await prepareOn('2026-10-27')).toEqual(['2026-10-27']);
  expect(await prepareOn('2026-10-28')).toEqual(['2026-10-27', '2026-11-03']);
  const starts = (await listMeetings(library)).flatMap(({ firstDay, startMinutes, timeZone }) =>
    firstDay && timeZone ? new Date(instantOf(firstDay, startMinutes ?? 0, timeZone)).toISOString() : [],
  );
  expect(starts.sort()).toEqual(['2026-10-27T13:00:00.000Z', '2026-11-03T14:00:00.000Z']);
  await edit(SECOND, (to) => editDay(to, 'd' as DayId, { date: date('2026-11-02') }));
  expect(await prepareOn('2026-11-03')).toEqual(['2026-10-27', '2026-11-02', '2026-11-10']);
  await edit(nextMeetingId(SECOND), skipOccurrence);
  expect(await prepareOn('2026-11-11')).toEqual(['2026-10-27', '2026-11-02', '2026-11-17']);
  await library.purge(nextMeetingId(SECOND));
  expect(await prepareOn('2026-12-01'), 'deleting it ends the series').toHaveLength(2);
});

test.each([[[]], [[CHART]]])(
  'an action written after the next meeting was planned is carried too (%#)',
  async (early) => {
    const { edit, prepareOn, actions } = await computer(weekly(early));
    await prepareOn('2026-10-28');
    await edit(FIRST, (to) => write(to, 'budget' as ItemId, doc(LEASE)));
    await prepareOn('2026-10-28');
    await prepareOn('2026-10-29');
    expect((await actions(SECOND)).map(({ action }) => action.attrs.id).sort()).toEqual(
      [...early, LEASE].map(({ attrs }) => attrs.id),
    );
  },
);

test('a carried task is reminded of once a day, and closed or reopened everywhere at once', async () => {
  const { services, clock, edit, plan, actions } = await computer(weekly([CHART]));
  await plan({});
  const reminders: string[] = [];
  clock.today = '2026-10-30';
  const followUp = startFollowUp(() => ({
    services,
    openMeeting: null,
    onMarked: () => {},
    onDue: (tasks) => reminders.push(`${clock.today} ${tasks.length}`),
  }));
  onTestFinished(followUp.dispose);
  await expect.poll(() => reminders).toHaveLength(1);
  await followUp.check();
  clock.today = '2026-10-31';
  await followUp.check();
  expect(reminders).toEqual(['2026-10-30 1', '2026-10-31 1']);

  for (const [here, there, status] of [
    [SECOND, FIRST, 'done'],
    [FIRST, SECOND, 'open'],
  ] as const) {
    const [found] = await actions(here);
    await edit(here, (to) => editAction(to, found?.item ?? NEWS, 'chart' as ActionId, { status }));
    await expect.poll(async () => (await actions(there))[0]?.action.attrs.status).toBe(status);
    await followUp.check();
    await readRegisters(services.library);
    await followUp.check();
  }
});

test('D130: a late mark reaches the planned meeting; what is unmarked there stays so until the next mark', async () => {
  const record = weekly([CHART]);
  const { library, services, edit, plan } = await computer(record);
  await plan({});
  const mark = (meeting: MeetingId, id: string, confidential: boolean) =>
    edit(meeting, (to) => editItem(to, id as ItemId, { confidential }));
  const locked = async () => {
    const { days, proposals } = await library.read(SECOND);
    return [...agendaItems(days), ...proposals].filter((part) => part.confidential).map(({ title }) => title);
  };
  const told: number[] = [];
  const launch = async () => {
    const followUp = startFollowUp(() => ({
      services,
      openMeeting: null,
      onDue: () => {},
      onMarked: (count) => told.push(count),
    }));
    onTestFinished(followUp.dispose);
    await readRegisters(library);
    await followUp.check();
    return followUp;
  };
  const [news = '', budget = ''] = agendaItems(record.days).map(({ title }) => title);

  // Marked while the app was not looking.
  await mark(FIRST, NEWS, true);
  const first = await launch();
  await expect.poll(() => told).toEqual([3]);
  expect(await locked()).toEqual([news, REVIEW_TITLE, 'The new office']);
  first.dispose();

  await mark(SECOND, NEWS, false);
  const second = await launch();
  await mark(FIRST, 'budget', true);
  await expect.poll(() => told).toEqual([3, 1]);
  expect(await locked()).toEqual([REVIEW_TITLE, budget, 'The new office']);

  await mark(FIRST, NEWS, false);
  await readRegisters(library);
  await second.check();
  await mark(FIRST, NEWS, true);
  await expect.poll(locked).toContain(news);
});

test('the review of action items is named in the language that the minutes are written in', async () => {
  const { library, plan } = await computer(
    weekly([action('plan', 'Wir prüfen den Plan mit der Bank und dem Team')]),
  );
  const { days } = await library.read(await plan({}));
  expect(days[0]?.blocks[0]?.items.map(({ title }) => title)).toContain('Stand der Aufgaben');
});
