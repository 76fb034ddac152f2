// From an event of a feed to its meeting, on a real library.

import { beforeEach, expect, test } from 'vitest';
import { type FeedJob, listEvents } from '../../../../electron/calendar/list-events.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { changeRule } from '../../../../renderer/session/series/edit-series.ts';
import { followEvents } from '../../../../renderer/session/series/event-changes.ts';
import { eventOfLink } from '../../../../renderer/session/series/event-links.ts';
import { openEvent } from '../../../../renderer/session/series/event-meeting.ts';
import {
  datesOfEvent,
  startsWithEvent,
  takeEventTime,
} from '../../../../renderer/session/series/event-time.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editDocument } from '../../../../renderer/session/series/series-services.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editJoinWay } from '../../../../shared/doc/commands/join-ways.ts';
import { addPerson, editPerson } from '../../../../shared/doc/commands/people.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { hoursOf, scheduleOf } from '../../../../shared/domain/series/series-schedule.ts';
import { inviteLink } from '../../../../shared/invite/find-invite.ts';
import type { CalendarStatus, FeedListing } from '../../../../shared/ipc/calendar.ts';
import { feedOf, vevent } from '../../../electron/support/feed-server.ts';
import { testPage } from '../test-session.ts';
import { date, startDesk, weekly, ZONE } from './desk.ts';

beforeEach(() => void testPage());

const BUDGET = [
  'SUMMARY:Budget <b>2027</b>',
  'ORGANIZER;CN=Ana Ruiz:mailto:ana@example.org',
  'ATTENDEE;CN=Bo Chen:mailto:bo@example.org',
  'DESCRIPTION:Agenda\\n1. Reserves (20 min)\\n2. Grants (10 min)\\n\\nJoin Zoom Meeting\\nhttps://example.org/j/1',
];
const at = (start: string, end = start) => [`DTSTART:${start}00Z`, `DTEND:${end}00Z`];
const WEEKLY = vevent('w', ...at('20270316T1400'), 'RRULE:FREQ=WEEKLY', ...BUDGET);

async function setUp() {
  const desk = await startDesk('2027-03-15');
  let continued = {};
  const read = (parts: readonly string[], only: FeedJob['only'] = null) => {
    const job = { zone: ZONE, today: date(desk.clock.today), only, continued };
    const listing = listEvents(Buffer.from(feedOf(...parts)), job) as FeedListing;
    continued = listing.continues;
    return listing;
  };
  const target = (...parts: string[]) =>
    openEvent(desk.services, read(parts).events[0] ?? expect.unreachable(), 'mine');
  const click = async (...parts: string[]): Promise<MeetingId> => {
    const found = await target(...parts);
    return 'meeting' in found ? found.meeting : expect.unreachable();
  };
  const linkOf = async (id: MeetingId) =>
    (await desk.library.settings.get('calendar.links'))[id] ?? expect.unreachable();
  const fate = async (id: MeetingId, parts: readonly string[], calendar = 'mine') => {
    const link = await linkOf(id);
    const status: CalendarStatus = { id: calendar, fetchedAt: desk.services.now(), problem: null };
    return eventOfLink(link, read(parts, link), status);
  };
  const meetings = async () => (await listMeetings(desk.library)).filter(({ kind }) => !kind);
  return { ...desk, read, target, click, fate, meetings };
}

test('an event has one meeting, with its title, time, people, call link and agenda', async () => {
  const { click, library, meetings } = await setUp();
  const event = vevent('a', ...at('20270316T1400', '20270316T1430'), ...BUDGET);
  const [id, twice] = await Promise.all([click(event), click(event)]);
  const record = await library.read(id);
  expect(record.meta).toMatchObject({ title: 'Budget <b>2027</b>', timeZone: ZONE, series: '' });
  expect(hoursOf(record)).toMatchObject([{ date: '2027-03-16', start: 600, end: 630 }]);
  expect(record.people.map(({ name }) => name)).toEqual(['Ana Ruiz', 'Bo Chen']);
  expect(record.logistics).toContainEqual(
    expect.objectContaining({ kind: 'link', value: 'https://example.org/j/1' }),
  );
  expect(agendaItems(record.days).map(({ title }) => title)).toEqual(['Reserves', 'Grants']);
  // After a restore, or on another device of this person, there are no links.
  await library.settings.put('calendar.links', 'lost' as never);
  expect([twice, await click(vevent('a', ...at('20270318T0900')))]).toEqual([id, id]);
  expect(await meetings()).toHaveLength(1);
  await library.remove(id);
  expect(await click(event)).not.toBe(id);
});

test('the meetings of a repeating event are one series, and a rule of its own gives no twins', async () => {
  const { click, clock, library, services, meetings, next } = await setUp();
  const first = await click(WEEKLY);
  clock.today = '2027-03-22';
  const moved = vevent('w', 'RECURRENCE-ID:20270323T140000Z', ...at('20270324T1500'), ...BUDGET.toReversed());
  const second = await click(WEEKLY, moved);
  expect(await click(WEEKLY)).toBe(second);
  const [one, two] = [await library.read(first), await library.read(second)];
  const series = one.meta.seriesId ?? expect.unreachable();
  expect(two.meta).toMatchObject({ seriesId: series, occurrence: '2027-03-23' });
  expect(hoursOf(two)).toMatchObject([{ date: '2027-03-24', start: 660 }]);
  expect(two.people.map(({ id }) => id)).toEqual(one.people.map(({ id }) => id));
  expect(agendaItems(two.days).map(({ title }) => title)).toContain('Review of action items');

  await changeRule(services, series, date('2027-03-16'), parseRecurrence('2027-03-16/weekly/1'));
  expect((await next(series, '2027-03-22'))?.id).toBe(second);
  clock.today = '2027-03-29';
  const coming = await next(series, clock.today);
  expect(await click(WEEKLY)).toBe(coming?.id);
  expect((await meetings()).map(({ seriesId }) => seriesId)).toEqual([series, series, series]);
});

const ruled = (uid: string, start: string, end = '', ...more: string[]) =>
  vevent(uid, ...at(start), `RRULE:FREQ=WEEKLY${end}`, ...more, ...BUDGET);

test.each([
  ['w_R20270323T140000', ';UNTIL=20270323T035959Z', '0323', ['SUMMARY:Renamed']],
  ['fresh', ';COUNT=1', '0326', ['SUMMARY:Renamed', 'RELATED-TO:w']],
  ['fresh', ';UNTIL=20270323T035959Z', '0322', []],
  ['fresh', ';UNTIL=20270316T140000Z', '0328', []],
])(
  '“this and following” keeps the series and its prepared meeting: %s%s, from %s',
  async (uid, end, day, more) => {
    const { click, clock, fate, meetings } = await setUp();
    await click(WEEKLY);
    clock.today = '2027-03-22';
    const prepared = await click(WEEKLY);
    const [old, next] = [ruled('w', '20270316T1400', end), ruled(uid, `2027${day}T1600`, '', ...more)];
    const start = Date.parse(`2027-03-${day.slice(2)}T16:00Z`);
    for (const feed of [[old, next], [next]]) {
      expect(await fate(prepared, feed)).toMatchObject({ start });
      expect(await click(...feed)).toBe(prepared);
    }
    clock.today = '2027-03-29';
    await click(next);
    const all = await meetings();
    expect([all.length, new Set(all.map(({ seriesId }) => seriesId)).size]).toEqual([3, 1]);
  },
);

test('several splits are one series; events that overlap, pause or have another organiser are not', async () => {
  const series = async (...parts: string[]) => (await setUp()).read(parts).events.map(({ uid }) => uid);
  const [a, b] = [ruled('a', '20270202T1400', ';COUNT=2'), ruled('b', '20270217T1400', ';COUNT=3')];
  const c = ruled('c', '20270309T1400');
  expect(await series(c, a, b)).toEqual(['a']);
  expect(await series(a, ruled('broken', '20271345T1400'), c)).toEqual(['c']);
  expect(await series(b, c.replace('mailto:ana', 'mailto:eve'))).toEqual(['c']);
  expect(await series(ruled('d', '20270201T1400', ';COUNT=7'), c)).toEqual(['d', 'c']);
  expect(await series(b, c, ruled('e', '20270310T1400'))).toEqual(['c', 'b']);
  expect(await series(b, c.replace('mailto:bo', 'mailto:dora')), 'with somebody else').toEqual(['c']);
  const unlisted = (event: string) => event.replace('ATTENDEE', 'X-NOBODY');
  expect(await series(unlisted(b), unlisted(c))).toEqual(['b']);
  expect(await series(unlisted(b), unlisted(c).replace('Grants', 'Pay')), 'another agenda').toEqual(['c']);
  const brief = [
    ruled('x', '20270201T1400', ';BYDAY=MO,WE,TH;UNTIL=20270309T000000Z'),
    ruled('y', '20270311T1400', ';BYDAY=MO,TH;UNTIL=20270314T000000Z'),
    ruled('z', '20270315T1600', ';BYDAY=MO,TH'),
  ];
  const { events } = (await setUp()).read(brief);
  expect(events[0]?.uids, 'a part of one date').toEqual(['z', 'y', 'x']);
});

test('an invite, or an event that Quorum exported, leads to that meeting or to its series’ date', async () => {
  const { target, click, clock, library, services, open, next, meetings } = await setUp();
  const holding = (meeting: string, ...more: string[]) => {
    const invite = {
      secret: new Uint8Array(32),
      meeting: meeting as MeetingId,
      title: '',
      relays: ['ws://127.0.0.1/signal'],
    };
    const link = inviteLink(invite, 'https://example.org/');
    return vevent('i', ...at('20270316T1300'), `DESCRIPTION:<a href="${link}">Notes</a>`, ...more);
  };
  expect(await target(holding('elsewhere'))).toEqual({ invite: expect.stringMatching(/^v1\./) });
  expect(await meetings()).toEqual([]);
  const record = weekly('2027-03-16');
  const id = await library.create((doc) => writeRecord(doc, record));
  const exported = (...more: string[]) =>
    vevent(`${scheduleOf(record).days[0]?.id}@quorum`, ...at('20270316T1300'), ...more);
  expect([await click(holding(id)), await click(exported())]).toEqual([id, id]);

  const series = await setRepeat(services, await open(id), parseRecurrence('2027-03-16/weekly/1'), new Set());
  clock.today = '2027-03-22';
  const coming = (await next(series, clock.today))?.id;
  expect(await click(holding(id, 'RRULE:FREQ=WEEKLY'))).toBe(coming);
  expect(await click(exported('RRULE:FREQ=WEEKLY'))).toBe(coming);
  expect(await meetings()).toHaveLength(2);
});

test('a weekly event with an invite to one meeting gives its editors a series, and tells others its date', async () => {
  const { target, click, clock, library, services, meetings } = await setUp();
  const id = await library.create((doc) => {
    writeRecord(doc, weekly('2027-03-16'));
    addPerson(doc, () => 'typed', { name: 'Bo Chen' });
  });
  const invite = { secret: new Uint8Array(32), meeting: id, title: '', relays: ['ws://127.0.0.1/signal'] };
  const event = ruled('i', '20270316T1300', '', `URL:${inviteLink(invite, 'https://example.org/')}`);
  clock.today = '2027-03-22';
  const join = (keys: object) =>
    updateMemory(library, id, () => ({
      room: { invite: { ...invite, ...keys }, joinedAt: services.now(), offline: true },
    }));
  await join({ writeKey: invite.secret, owner: invite.secret });
  expect(await target(event)).toEqual({ meeting: id, invitedTo: '2027-03-16' });
  await join({});
  const second = await click(event);
  expect(await click(event)).toBe(second);
  expect(hoursOf(await library.read(second))).toMatchObject([{ date: '2027-03-23' }]);
  const { people } = await library.read(second);
  expect(people.filter(({ name }) => name === 'Bo Chen')).toMatchObject([{ id: 'typed' }]);
  clock.today = '2027-03-29';
  await click(event);
  const series = (await library.read(second)).meta.seriesId ?? expect.unreachable();
  expect((await meetings()).map(({ seriesId }) => seriesId)).toEqual([series, series, series]);
});

test('a later date that is opened first has a review', async () => {
  const { read, clock, library, services } = await setUp();
  clock.today = '2027-03-16';
  const found = await openEvent(services, read([WEEKLY]).events[1] ?? expect.unreachable(), 'mine');
  const { days } = await library.read('meeting' in found ? found.meeting : expect.unreachable());
  expect(agendaItems(days).map(({ title }) => title)).toContain('Review of action items');
});

test.each(['1. Budget 10m\\n2. Plan 2028 1h', '<ol><li>Budget 10m</li><li>Plan 2028 1h</li></ol>'])(
  'the lengths in %s are read, and the end of the event is no note',
  async (agenda) => {
    const { click, library } = await setUp();
    const id = await click(vevent('a', ...at('20270316T1400', '20270316T1600'), `DESCRIPTION:${agenda}`));
    const { days, logistics } = await library.read(id);
    expect(agendaItems(days)).toMatchObject([
      { title: 'Budget', duration: '10m' },
      { title: 'Plan 2028', duration: '1h' },
    ]);
    expect(logistics).toEqual([]);
  },
);

test('an event of several days is listed on each, and its meeting has them all', async () => {
  const { click, read, library } = await setUp();
  const retreat = vevent('a', 'DTSTART;VALUE=DATE:20270314', 'DTEND;VALUE=DATE:20270317');
  const night = vevent('b', ...at('20270317T0200', '20270317T0600'));
  expect(read([retreat, night]).events.map((each) => datesOfEvent(each, ZONE, date('2027-03-15')))).toEqual([
    ['2027-03-15', '2027-03-16'],
    ['2027-03-16'],
  ]);
  const { days } = await library.read(await click(retreat));
  expect(days.map((day) => day.date)).toEqual(['2027-03-14', '2027-03-15', '2027-03-16']);
});

test('an event that is missing counts as removed only where the feed would still have it', async () => {
  const { click, fate, clock } = await setUp();
  const [single, weeklyOne] = [await click(vevent('a', ...at('20270316T1400'))), await click(WEEKLY)];
  const other = (day: string) => vevent('b', ...at(`${day}T1400`));
  expect(await fate(single, [vevent('a', ...at('20270316T1400'), 'STATUS:CANCELLED')])).toBe('cancelled');
  expect(await fate(weeklyOne, [WEEKLY.replace('RRULE', 'EXDATE:20270316T140000Z\r\nRRULE')])).toBe(
    'cancelled',
  );
  expect(await fate(single, [other('20270401')])).toBe('removed');
  expect(await fate(single, [other('20270401')], 'another calendar')).toBe('unknown');
  expect(await fate(single, [vevent('a', 'DTSTART:broken')])).toBe('unknown');
  clock.today = '2027-07-01';
  expect(await fate(single, [other('20270401')])).toBe('unknown');
  expect(await fate(weeklyOne, [WEEKLY.replaceAll('20270316', '20270406')])).toBe('unknown');
  expect(await fate(single, [other('20270301')])).toBe('removed');
});

test.each([
  [
    at('20270316T1400', '20270316T1500'),
    at('20270602T1830', '20270602T1900'),
    { date: '2027-06-02', start: 870, end: 900 },
  ],
  [['DTSTART;VALUE=DATE:20270316'], ['DTSTART;VALUE=DATE:20270318'], { date: '2027-03-18', start: null }],
])('a meeting takes the new time of its event', async (before, after, hours) => {
  const { click, fate, library, edit } = await setUp();
  const id = await click(vevent('a', 'SUMMARY:Budget', ...before));
  const [same, moved] = [await fate(id, [vevent('a', ...before)]), await fate(id, [vevent('a', ...after)])];
  if (typeof same === 'string' || typeof moved === 'string') return expect.unreachable();
  const record = await library.read(id);
  expect([same, moved].map((event) => startsWithEvent(record, event, ZONE))).toEqual([true, false]);
  await edit(id, (doc) => {
    takeEventTime(doc, record, moved, same, ZONE);
    return true;
  });
  expect(hoursOf(await library.read(id))).toMatchObject([hours]);
});

const single = (lines: readonly string[]) => vevent('a', ...at('20270316T1400', '20270316T1430'), ...lines);
const CHANGED = BUDGET.map((line) =>
  line
    .replace('Bo Chen:mailto:bo', 'Cy Diaz:mailto:cy')
    .replace('Reserves', 'Audit')
    .replace('10 min', '15 min')
    .replace('j/1', 'j/2'),
);
const detailsOf = ({ logistics, people, days }: MeetingRecord) => [
  logistics.flatMap(({ kind, value }) => (kind === 'link' ? value : [])).join(),
  people.map(({ name }) => name).join(),
  agendaItems(days)
    .map(({ title, duration }) => `${title} ${Number.parseInt(duration, 10)}`)
    .join(),
];

test('an event’s new call link, people and agenda reach its meeting, which keeps its start', async () => {
  const { click, read, library, services } = await setUp();
  const id = await click(single(BUDGET));
  await followEvents(services, read([single(CHANGED)]).events);
  const record = await library.read(id);
  expect(detailsOf(record)).toEqual(['https://example.org/j/2', 'Ana Ruiz,Cy Diaz', 'Audit 20,Grants 15']);
  expect(hoursOf(record)).toMatchObject([{ start: 600 }]);
  await click(single(BUDGET));
  expect(detailsOf(await library.read(id))).toEqual([
    'https://example.org/j/1',
    'Ana Ruiz,Bo Chen',
    'Reserves 20,Grants 10',
  ]);
});

test('what somebody changed in a meeting stays when its event changes', async () => {
  const { click, library, services } = await setUp();
  const id = await click(single(BUDGET));
  const { logistics, people, days } = await library.read(id);
  await editDocument(services, id, (doc) => {
    for (const way of logistics) editJoinWay(doc, way.id, { value: 'https://example.org/ours' });
    for (const person of people) editPerson(doc, person.id, { role: 'Trustee' });
    for (const item of agendaItems(days)) editItem(doc, item.id, { duration: '5' });
    return true;
  });
  await click(single(CHANGED));
  expect(detailsOf(await library.read(id))).toEqual([
    'https://example.org/ours',
    'Ana Ruiz,Bo Chen,Cy Diaz',
    'Audit 20,Reserves 5,Grants 5',
  ]);
});

test('minutes on record stay as they are when their event changes', async () => {
  const { click, read, clock, library, services } = await setUp();
  const id = await click(single(BUDGET));
  const [before, { events }] = [await library.read(id), read([single(CHANGED)])];
  clock.today = '2027-03-17';
  await followEvents(services, events);
  expect(await library.read(id)).toEqual(before);
});

test('a meeting from a standing agenda gets the call link that its event has by then', async () => {
  const { click, clock, library, services } = await setUp();
  const series = (await library.read(await click(WEEKLY))).meta.seriesId ?? expect.unreachable();
  await changeRule(services, series, date('2027-03-16'), parseRecurrence('2027-03-16/weekly/1'));
  clock.today = '2027-03-22';
  const [link] = detailsOf(await library.read(await click(WEEKLY.replace('j/1', 'j/2'))));
  expect(link).toBe('https://example.org/j/2');
});

test('an invite that is put into an event is not written into its meeting', async () => {
  const { click, library } = await setUp();
  const id = await click(single(BUDGET));
  const invite = { secret: new Uint8Array(32), meeting: id, title: '', relays: ['ws://127.0.0.1/signal'] };
  const link = inviteLink(invite, 'https://example.org/');
  await click(single([...CHANGED, `URL:${link}`, `LOCATION:${link}`]));
  const record = await library.read(id);
  expect(detailsOf(record)[0]).toBe('https://example.org/j/2');
  expect(JSON.stringify(record)).not.toContain(link.slice(-30));
});
