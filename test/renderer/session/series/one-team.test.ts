// A team's quarterly and its weekly call in one series, whichever comes first.

import { beforeEach, expect, test } from 'vitest';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import {
  addRegularMeeting,
  repeatForTeam,
} from '../../../../renderer/session/meeting/agenda/regular-meeting.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { joinPeople } from '../../../../renderer/session/meeting/people/join-people.ts';
import { addTopic } from '../../../../renderer/session/series/edit-series.ts';
import { mergeSeries } from '../../../../renderer/session/series/merge-series.ts';
import { defaultChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { planExtra, planNext } from '../../../../renderer/session/series/plan-next.ts';
import { ensureSeries, nameSeries, setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { changesSettled } from '../../../../renderer/session/series/repeat-changes.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import type { ItemId, MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { duplicateOf } from '../../../../shared/domain/series/conflicts.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { withOwnAgenda } from '../../../../shared/domain/series/own-agenda.ts';
import { weekdayOf, weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { action, at, day, doc, item, person } from '../../../shared/publish/sample-record.ts';
import { ME, testPage } from '../test-session.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const REVIEW = 'Review of action items';
const every = (on: string) => weeklyOn(date(on), [weekdayOf(date(on))]);
const titles = ({ days }: MeetingRecord) => agendaItems(days).map(({ title }) => title);
const names = ({ people }: MeetingRecord) => people.map(({ name }) => name).sort();

beforeEach(() => void testPage());

/** From Tuesday 27 to Thursday 29 October, with a guest and an open action item. */
const QUARTERLY: MeetingRecord = {
  ...weekly('2026-10-27', { title: 'Quarterly' }),
  people: [person('q-marco', 'Marco'), person('q-me', ME.name), person('q-gus', 'Gus', { kind: 'guest' })],
  days: [
    day('q1', '2026-10-27', [item('talk', { title: 'Talk', minutes: doc(action('pay', 'Pay')) })]),
    day('q2', '2026-10-28', [item('plans', { title: 'Plans' })]),
    day('q3', '2026-10-29', [item('wrap', { title: 'Wrap up' })]),
  ],
};

async function setUp(today: string) {
  const desk = await startDesk(today);
  const create = async (record: MeetingRecord) =>
    desk.open(await desk.library.create((to) => writeRecord(to, record)));
  const quarterly = await create(QUARTERLY);
  const reviewed = async (open: OpenMeeting) => (await desk.review(open)).tasks.map(({ text }) => text);
  const begin = async () =>
    (await ensureSeries(desk.services, quarterly, { name: '', rules: [], repeats: () => true })).seriesId;
  const addWeekly = (series: MeetingId) =>
    addRegularMeeting(desk.services, series, {
      ...{ title: 'Call', date: date('2026-11-03'), start: at(10), rule: every('2026-11-03') },
      agenda: 'News 10m\n\nAny other business',
    });
  return { ...desk, create, quarterly, reviewed, begin, addWeekly };
}

test('a regular meeting has the people of the quarterly but not its guest, its own agenda, and the open action items', async () => {
  const { begin, addWeekly, open, reviewed, library, quarterly, series } = await setUp('2026-10-30');
  const id = await begin();
  const before = await library.read(id);
  const undo = await addWeekly(id);
  const call = await open(occurrenceId(id, date('2026-11-10')));
  const record = readRecord(call.doc);
  expect([record.meta.title, record.days.length, names(record)]).toEqual([
    'Call',
    1,
    [ME.name, 'Marco'].sort(),
  ]);
  expect(agendaItems(record.days).map(({ title, start, duration }) => [title, start, duration])).toEqual([
    [REVIEW, at(10), ''],
    ['News', null, '10m'],
    ['Any other business', null, ''],
  ]);
  expect(await reviewed(call)).toEqual(['Pay']);
  expect(titles(readRecord(quarterly.doc))).toEqual(['Talk', 'Plans', 'Wrap up']);
  await undo();
  const after = await library.read(id);
  expect([titles(after), names(after), (await series(id)).plan.rules]).toEqual([
    titles(before),
    names(before),
    [],
  ]);
});

test('changes to the quarterly and to the regular meetings do not reach each other', async () => {
  const { begin, addWeekly, open, library, quarterly, services } = await setUp('2026-10-20');
  const id = await begin();
  await addWeekly(id);
  editMeta(quarterly.doc, { title: 'Autumn meeting' });
  await changesSettled(services);
  expect([(await library.read(id)).meta.title, quarterly.repeats.offer.getState().parts]).toEqual([
    'Call',
    [],
  ]);

  const next = await planExtra(services, id, {
    title: 'Winter',
    date: date('2027-01-26'),
    like: quarterly.id,
  });
  const call = await open(occurrenceId(id, date('2026-11-03')));
  editMeta(call.doc, { title: 'Short call' });
  await changesSettled(services);
  await call.repeats.applyToFollowing();
  expect([(await library.read(id)).meta.title, (await library.read(next)).meta.title]).toEqual([
    'Short call',
    'Winter',
  ]);
});

test('the next quarterly is planned from the last, also for a day whose regular meeting is prepared', async () => {
  const { begin, addWeekly, open, library, quarterly, services, reviewed, series } =
    await setUp('2026-10-30');
  const id = await begin();
  await addWeekly(id);
  const call = await open(occurrenceId(id, date('2027-01-26')));
  editItem(call.doc, 'review' as ItemId, { duration: '5m' });
  await call.dispose();
  const choices = defaultChoices(readRecord(quarterly.doc), null, [], date('2026-10-30'));
  const dates = ['2027-01-26', '2027-01-27', '2027-01-28'].map(date);
  const next = await open(await planNext(services, quarterly, { ...choices, dates }));
  expect(titles(readRecord(next.doc))).toEqual([REVIEW, 'Talk', 'Plans', 'Wrap up']);
  expect(await reviewed(next)).toEqual(['Pay']);
  const all = await listMeetings(library);
  expect(all.flatMap((each) => duplicateOf(each, all) ?? [])).toEqual([]);
  const empty = await planExtra(services, id, { title: 'Retreat', date: date('2027-03-01'), like: null });
  expect(titles(await library.read(empty))).toEqual([REVIEW]);
  expect(withOwnAgenda(await series(id)).map(({ meeting }) => meeting)).toEqual([
    quarterly.id,
    next.id,
    empty,
  ]);
  expect(titles(await library.read(id))).toEqual([REVIEW, 'News', 'Any other business']);
});

test.each(['has a series', 'has none'])(
  'a new meeting repeats for the team of a quarterly that %s',
  async (state) => {
    const { begin, create, open, library, quarterly, services, reviewed, inbox } = await setUp('2026-10-30');
    const known = state === 'has a series' ? await begin() : quarterly.id;
    const { series, registers } = await readRegisters(library);
    const team = [...series, ...registers].find(({ meeting }) => meeting === known);
    if (!team) throw new Error('Not listed');
    const call = await create(weekly('2026-11-03'));
    await repeatForTeam(services, call, team, every('2026-11-03'), new Set([NEWS]));
    const [id, second] = (await readRegisters(library)).series.map(({ meeting }) => meeting) as [
      MeetingId,
      MeetingId?,
    ];
    const next = await open(occurrenceId(id, date('2026-11-10')));
    expect([second, await reviewed(call), await reviewed(next)]).toEqual([undefined, ['Pay'], ['Pay']]);
    expect(names(readRecord(next.doc))).toEqual(['Dana', 'Marco', ME.name].sort());
    expect(titles(readRecord(call.doc))).toContain(REVIEW);
    expect((await inbox(id, '2026-10-30')).map(({ title }) => title)).toEqual(['Plans', 'Wrap up']);
  },
);

test('a member of the weekly series is listed once in a quarterly that joins it', async () => {
  const { create, library, quarterly, services } = await setUp('2026-10-20');
  const enter = async (open: OpenMeeting) =>
    joinPeople(services, {
      ...open,
      meeting: open.meeting.getState(),
      all: await readRegisters(library),
      role: 'host',
    });
  const call = await create({ ...weekly('2026-10-20'), people: [] });
  const id = await setRepeat(services, call, every('2026-10-20'), new Set([NEWS]));
  await enter(call);
  const standing = await library.read(id);
  await nameSeries(services, quarterly, 'Weekly');
  expect(await enter(quarterly)).toBeNull();
  expect(names(readRecord(quarterly.doc))).toEqual(names(QUARTERLY));
  const after = await library.read(id);
  expect([titles(after), names(after)]).toEqual([titles(standing), names(standing)]);
});

test('a series that is merged into a younger one keeps its topics, and its standing items stay out of the inbox', async () => {
  const { create, quarterly, services, inbox } = await setUp('2026-10-30');
  const older = await setRepeat(services, quarterly, null, new Set(['wrap' as ItemId]));
  await addTopic(services, older, { title: 'Hiring' });
  const younger = await setRepeat(
    services,
    await create(weekly('2026-11-03')),
    every('2026-11-03'),
    new Set(),
  );
  const topics = async (id: MeetingId) => (await inbox(id, '2026-10-30')).map(({ title }) => title);
  const undo = await mergeSeries(services, younger, older);
  expect(await topics(younger)).toEqual(['Hiring', 'Plans']);
  await undo();
  expect([await topics(younger), await topics(older)]).toEqual([[], ['Hiring', 'Plans']]);
});

test.each([
  ['was held', doc(action('pay', 'Pay')), ['Lea']],
  ['is still to come', doc(), ['Gus', 'Lea']],
])(
  'after a meeting that %s, the next has the guests who are expected again',
  async (_, minutes, expected) => {
    const { create, services, library } = await setUp('2026-10-30');
    const talk = 'talk' as ItemId;
    const guests = ['Gus', 'Lea'].map((name) => person(name, name, { kind: 'guest', guestOf: [talk] }));
    const last = await create({
      ...QUARTERLY,
      people: [person('q-marco', 'Marco'), ...guests, person('Ida', 'Ida', { kind: 'guest' })],
      days: [day('q1', '2026-10-30', [item(talk, { presenters: ['Lea' as PersonId], minutes })])],
    });
    const choices = defaultChoices(readRecord(last.doc), null, [], date('2026-10-30'));
    const next = await planNext(services, last, { ...choices, agenda: 'all', dates: [date('2027-01-26')] });
    const series = (await library.read(next)).meta.seriesId as MeetingId;
    const extra = await planExtra(services, series, {
      title: 'Spring',
      date: date('2027-04-27'),
      like: last.id,
    });
    for (const id of [next, extra])
      expect((await library.read(id)).people.map(({ name, kind, guestOf }) => [name, kind, guestOf])).toEqual(
        [['Marco', 'attendee', []], ...expected.map((name) => [name, 'guest', [talk]]), ['Ida', 'guest', []]],
      );
  },
);
