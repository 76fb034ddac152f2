// Calendar files, expanded by ical.js.

import ICAL from 'ical.js';
import { expect, test } from 'vitest';
import { editDay } from '../../../shared/doc/commands/days.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { setRule, setSkipped } from '../../../shared/doc/series/plan.ts';
import { instantOf } from '../../../shared/domain/calendar/zones.ts';
import type { DayId, ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { occurrences } from '../../../shared/domain/series/schedule.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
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
