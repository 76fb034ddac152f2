// Calendar files, expanded by ical.js.

import fc from 'fast-check';
import { strToU8 } from 'fflate';
import ICAL from 'ical.js';
import { expect, test } from 'vitest';
import { editDay } from '../../../shared/doc/commands/days.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { setSkipped } from '../../../shared/doc/series/plan.ts';
import { setRule } from '../../../shared/doc/series/rules.ts';
import { addDays, instantOf } from '../../../shared/domain/calendar/zones.ts';
import type { DayId, ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import { occurrences } from '../../../shared/domain/series/schedule.ts';
import { regularDates } from '../../../shared/domain/series/series-plan.ts';
import { scheduleOf } from '../../../shared/domain/series/series-schedule.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { readPages } from '../../../shared/import/formats/calendar.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { comingEvents, meetingCancellations } from '../../../shared/publish/calendar/cancellations.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { readSetting } from '../../../shared/settings/settings.ts';
import { date } from '../doc/peers.ts';
import { exportedText, withMeta } from './export-samples.ts';
import { at, day, emptyRecord, item, NOW } from './sample-record.ts';
import { docOf, FIRST, SERIES, weeklySeries } from './sample-series.ts';

const ZONE = 'America/New_York' as TimeZone;
const DAY = 'a-day-with-a-random-id' as DayId;
const TALK = 'talk' as ItemId;
const END = '2026-12-31';

const meeting = (on: string): MeetingRecord =>
  withMeta(
    emptyRecord({ days: [day(DAY, on, [item(TALK, { title: 'Talk', start: at(10), duration: '30' })])] }),
    {
      timeZone: ZONE,
    },
  );

const eventsIn = (text: string) => ICAL.Component.fromString(text).getAllSubcomponents('vevent');
const span = (start: number, end: number): string =>
  `${new Date(start).toISOString()} ${(end - start) / MINUTE}`;

function expand(text: string): readonly string[] {
  const all = eventsIn(text);
  const found: string[] = [];
  for (const master of all.filter((each) => !each.hasProperty('recurrence-id'))) {
    const uid = master.getFirstPropertyValue('uid');
    const exceptions = all.filter((each) => each !== master && each.getFirstPropertyValue('uid') === uid);
    const event = new ICAL.Event(master, { exceptions, strictExceptions: true });
    const dates = event.iterator();
    for (let next = dates.next(); next && next.toString() < END; next = dates.next()) {
      const { startDate, endDate } = event.getOccurrenceDetails(next);
      found.push(span(startDate.toUnixTime() * 1000, endDate.toUnixTime() * 1000));
    }
  }
  return found.sort();
}

test('a series is one calendar entry with its exceptions, from whichever meeting it is exported', async () => {
  const series = weeklySeries(docOf(meeting('2026-02-03')));
  const [moved, second] = series.open('2026-02-10');
  editDay(second, DAY, { date: date('2026-02-11') });
  editItem(second, TALK, { title: 'ZZother' });
  editItem(series.open('2026-03-10')[1], TALK, { duration: '50' });
  editItem(series.open('2026-03-17')[1], TALK, { start: at(14) });
  // Onto the next regular date, which it then stands for.
  editDay(series.open('2026-04-07')[1], DAY, { date: date('2026-04-14') });
  setSkipped(series.document, date('2026-02-24'), true);
  series.meetings.set('extra' as MeetingId, docOf(meeting('2026-03-05')));
  setRule(series.document, date('2026-06-02'), { anchor: date('2026-06-25'), kind: 'monthly', n: 5 });
  setSkipped(series.document, date('2026-07-30'), true);
  setRule(series.document, date('2026-11-26'), null);
  const [untouched] = series.open('2026-05-05');

  const { all, plan } = series.read();
  const held = all
    .filter(({ kind }) => !kind)
    .map((each) => ({ ...each, id: each.meeting, lastDay: each.firstDay, isOver: false }));
  const expected = [
    ...[...occurrences(SERIES, plan, held, date('2026-01-01'))].flatMap((each) =>
      each.meeting || each.isSkipped ? [] : { date: each.date, start: 600, end: 630 },
    ),
    ...held.flatMap(({ hours = [] }) => hours),
  ].map(({ date, start, end }) => span(instantOf(date, start ?? 0, ZONE), instantOf(date, end ?? 0, ZONE)));
  expect(expected).toHaveLength(20);

  let sequence = 0;
  for (const [index, id] of [moved, FIRST, untouched, 'extra' as MeetingId].entries()) {
    const text = await exportedText('ics', series.exported(id), { now: (NOW + index * 1000) as Instant });
    expect(expand(text)).toEqual(expected.toSorted());
    const uids = new Set(eventsIn(text).map((each) => each.getFirstPropertyValue('uid')));
    expect([...uids]).toEqual([`${DAY}@quorum`, `${DAY}-2@quorum`, `${DAY}-extra@quorum`]);
    expect(text.includes('ZZother')).toBe(id === moved);
    const numbers = eventsIn(text).map((each) => Number(each.getFirstPropertyValue('sequence')));
    expect(Math.min(...numbers)).toBeGreaterThan(sequence);
    sequence = Math.max(...numbers);
  }
  const single = await exportedText('ics', series.exported(moved), { recurring: false });
  expect(expand(single)).toEqual(['2026-02-11T15:00:00.000Z 30']);
  expect(single).not.toContain(`UID:${DAY}@`);
});

test('a lone meeting that was moved off its rule is an exception to it, in a zone with yearly rules', async () => {
  const record = withMeta(readRecord(docOf(meeting('2026-12-09'))), { repeat: '2026-12-08/weekly/1' });
  const text = await exportedText('ics', record);
  expect(expand(text)).toEqual(['09', '15', '22', '29'].map((day) => `2026-12-${day}T15:00:00.000Z 30`));
  expect(text.match(/RRULE:FREQ=YEARLY.*/g)).toEqual([
    'RRULE:FREQ=YEARLY;BYMONTH=3;BYDAY=2SU',
    'RRULE:FREQ=YEARLY;BYMONTH=11;BYDAY=1SU',
  ]);
  expect(text.match(/BEGIN:(STANDARD|DAYLIGHT)/g)).toHaveLength(2);
});

test.each([
  '2026-01-29/weekly/1/MO,TU,WE,TH,FR,SA,SU',
  '2026-01-29/weekly/1/MO,TU,WE,TH,FR',
  '2026-01-29/weekly/2/MO,TH,SU',
  '2026-01-29/monthday/29',
  '2026-01-31/monthday/31',
])('%s gives a calendar its dates, is read from one, and needs version 3 in JSON', async (repeat) => {
  const rule = parseRecurrence(repeat);
  const from = rule?.anchor ?? date('');
  const record = withMeta(meeting(from), { repeat, timeZone: 'UTC' as TimeZone });
  const expected: string[] = [];
  for (const on of regularDates({ rules: [{ from, rule }] }, from)) {
    if (on >= END) break;
    expected.push(`${on}T10:00:00.000Z 30`);
  }
  const text = await exportedText('ics', record);
  expect(expand(text)).toEqual(expected);
  const pages = await readPages(strToU8(text), {
    newId: () => '',
    now: Date.parse(from) as Instant,
    timeZone: null,
  });
  expect(pages.map((page) => page.repeat)).toEqual([repeat]);
  const json = writeMeetingJson(record);
  expect(readMeetingJson(json)).toMatchObject({ value: { meta: { repeat } } });
});

/** A device that exports, and a calendar that imports each file: a UID is replaced, or removed if it is cancelled. */
function exporter() {
  let stored: unknown;
  const calendar = new Map<unknown, string>();
  return async (meeting: MeetingId, record: MeetingRecord, recurring = true) => {
    const before = comingEvents(readSetting('calendar.sent.series', stored), date('2026-02-01'));
    const { cancelled, sent } = meetingCancellations(before, scheduleOf(record), { meeting, recurring });
    stored = sent;
    const text = await exportedText('ics', record, { cancelled, recurring });
    const events = eventsIn(text);
    for (const event of events) {
      const uid = event.getFirstPropertyValue('uid');
      const same = events.filter((each) => each.getFirstPropertyValue('uid') === uid);
      if (event.getFirstPropertyValue('status') === 'CANCELLED') calendar.delete(uid);
      else calendar.set(uid, `${same.join('\r\n')}\r\n`);
    }
    const head = text.slice(0, text.indexOf('BEGIN:VEVENT'));
    return { text, shown: expand(`${head}${[...calendar.values()].join('')}END:VCALENDAR\r\n`) };
  };
}

test('after any changes, a calendar that took every file shows what the last one alone would', async () => {
  const step = fc.tuple(fc.constantFrom('extra', 'drop', 'rule', 'end', 'skip', 'single'), fc.nat(3));
  await fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 2, maxLength: 6 }), async (steps) => {
      const series = weeklySeries(docOf(meeting('2026-02-03')));
      const send = exporter();
      for (const [kind, n] of steps) {
        const [tuesday, thursday] = [addDays(date('2026-03-03'), 7 * n), addDays(date('2026-03-05'), 7 * n)];
        const extra = `extra-${n}` as MeetingId;
        if (kind === 'extra') series.meetings.set(extra, docOf(meeting(thursday)));
        if (kind === 'drop') series.meetings.delete(extra);
        if (kind === 'rule') setRule(series.document, thursday, { anchor: thursday, kind: 'weekly', n: 2 });
        if (kind === 'end') setRule(series.document, tuesday, null);
        if (kind === 'skip') setSkipped(series.document, tuesday, true);
        if (kind === 'single') await send(FIRST, series.exported(FIRST), false);
        const { shown } = await send(FIRST, series.exported(FIRST));
        expect(shown).toEqual(expand(await exportedText('ics', series.exported(FIRST))));
      }
    }),
    { seed: Number(process.env.QUORUM_SEED ?? 1), numRuns: 15 },
  );
});

test('a removed day is cancelled; exporting one meeting cancels nothing of its series', async () => {
  const record = meeting('2026-02-03');
  const send = exporter();
  await send(FIRST, {
    ...record,
    days: [...record.days, day('second', '2026-02-04', [item('x', { start: at(9), duration: '30' })])],
  });
  const { text, shown } = await send(FIRST, record);
  expect(shown).toEqual(['2026-02-03T15:00:00.000Z 30']);
  expect(text).toMatch(/^SUMMARY:Cancelled: .+\r\nSTATUS:CANCELLED/m);
  expect(await readPages(strToU8(text), { newId: () => '', now: NOW, timeZone: null })).toHaveLength(1);

  const series = weeklySeries(docOf(record));
  const [other] = series.open('2026-02-10');
  const again = exporter();
  await again(FIRST, series.exported(FIRST));
  expect((await again(other, series.exported(other), false)).text).not.toContain('CANCELLED');
});

test('a monthly meeting of two days is one long event that repeats', async () => {
  const talk = (id: string) => item(id, { title: `Talk ${id}`, start: at(10), duration: '30' });
  const days = [day(DAY, '2026-11-10', [talk('a')]), day('second', '2026-11-11', [talk('b')])];
  const record = withMeta(emptyRecord({ days }), { timeZone: ZONE, repeat: '2026-11-10/monthly/2' });
  const text = await exportedText('ics', record);
  expect(expand(text)).toEqual(['2026-11-10T15:00:00.000Z 1470', '2026-12-08T15:00:00.000Z 1470']);
  expect(eventsIn(text)[0]?.getFirstPropertyValue('description')).toMatch(/Day 1.*Talk a.*Day 2.*Talk b/s);
  expect(expand(await exportedText('ics', record, { days: [DAY] }))).toEqual(['2026-11-10T15:00:00.000Z 30']);
});

test('a series whose first date has the agenda is imported as one meeting', async () => {
  const text = await exportedText('ics', weeklySeries(docOf(meeting('2026-02-03'))).exported(FIRST));
  expect(text).toContain('RECURRENCE-ID');
  const pages = await readPages(strToU8(text), { newId: () => '', now: NOW, timeZone: null });
  expect(pages).toHaveLength(1);
  expect(JSON.stringify(pages)).toContain('Talk');
  expect(pages[0]?.repeat).toBe('2026-02-03/weekly/1');
});

test('a series is imported as the meeting that it was exported from, with its rule unless that gives wrong dates', async () => {
  const place = { id: 'p', kind: 'place', label: '', value: 'Room 4', details: '' };
  const series = weeklySeries(docOf({ ...meeting('2026-02-03'), logistics: [place] } as never));
  editItem(series.open('2026-02-10')[1], TALK, { start: at(14) });
  const [third] = series.open('2026-02-17');
  const read = async () =>
    readPages(strToU8(await exportedText('ics', series.exported(third))), {
      newId: () => '',
      now: Date.parse('2026-02-03') as Instant,
      timeZone: null,
    });
  expect((await read()).map(({ repeat }) => repeat)).toEqual(['2026-02-17/weekly/1']);
  setSkipped(series.document, date('2026-02-24'), true);
  const pages = await read();
  expect(pages.map(({ repeat }) => repeat)).toEqual([undefined]);
  expect(JSON.stringify(pages)).toContain('Next meeting: 2026-03-03');
});
