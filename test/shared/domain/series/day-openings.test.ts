import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { formatClock, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { withDayOpenings } from '../../../../shared/domain/series/day-openings.ts';
import { planAgain } from '../../../../shared/domain/series/plan-again.ts';
import {
  occurrenceRecord,
  standingRecord,
  withReviewItem,
} from '../../../../shared/domain/series/standing.ts';
import { namesAnnounced } from '../../../../shared/domain/series/undated-name.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { countingIds, importFixture, NOW } from '../../import/import-fixture.ts';
import { at, day, emptyRecord, item } from '../../publish/sample-record.ts';

function structureOf(source: ReturnType<typeof emptyRecord>) {
  const dates = source.days.map((_, i) => `2026-06-0${i + 1}` as CalendarDate);
  const how = { ...source.meta, dates, prep: false, proposals: false, next: [], createdAt: NOW };
  const frame = planAgain(source, { ...how, agenda: 'frame' }, countingIds('frame'));
  return withDayOpenings(withReviewItem(frame, source, 'de'), source, 'de', countingIds('first'));
}

test.each(['fleet-council.md', 'spring-review.md'])(
  'every day of the structure of %s keeps its start',
  (name) => {
    const { record } = importFixture(name);
    const starts = ({ days }: typeof record) => days.map((each) => planDay(each, null).start);
    expect(starts(record).filter((start) => start !== null).length).toBeGreaterThan(1);
    expect(starts(structureOf(record))).toEqual(starts(record));
  },
);

test('only a day that lost its first line gets a welcome, which fits before the next line', () => {
  const pause = (id: string, start: number) => item(id, { kind: 'break', start: start as never });
  const { days } = structureOf(
    emptyRecord({
      days: [
        day('one', '2026-03-10', [item('news', { start: at(9) }), pause('tea', at(10))]),
        day('two', '2026-03-11', [item('talk', { start: at(9), duration: '2' }), pause('tea 2', at(9, 2))]),
        day('three', '2026-03-12', [pause('breakfast', at(8)), item('plans')]),
        day('four', '2026-03-13', [item('only', { start: at(14) })]),
        day('five', '2026-03-14', [item('whenever')]),
      ],
    }),
  );
  expect(days.map(({ blocks }) => blocks[0]?.items[0])).toMatchObject([
    { title: 'Stand der Aufgaben', start: at(9) },
    { title: 'Begrüßung', start: at(9), duration: '2 min' },
    { title: 'breakfast', start: at(8) },
    { title: 'Begrüßung', start: at(14), duration: '5 min' },
    undefined,
  ]);
});

const SERIES = { seriesId: 's' as MeetingId, name: 'Board', language: 'en', createdAt: NOW } as const;
const fullDay = (id: string, date: string) =>
  day(id, date, [
    item(`${id} talk`, { start: at(9), duration: '90' }),
    item(`${id} tea`, { kind: 'break', title: 'Tea', duration: '30' }),
    item(`${id} plans`, { duration: '90' }),
    item(`${id} close`, { kind: 'close', title: 'Close' }),
  ]);
const standingOf = (...days: ReturnType<typeof day>[]) =>
  standingRecord(emptyRecord({ days }), { ...SERIES, repeats: () => false });
const linesOf = ({ days }: ReturnType<typeof emptyRecord>) =>
  days.map((each) =>
    agendaItems([each]).map(({ start, title }) =>
      start === null ? title : `${formatClock(start)} ${title}`,
    ),
  );

test('the standing agenda of several days keeps each day’s start, breaks and Close', () => {
  const series = standingOf(fullDay('one', '2026-03-10'), fullDay('two', '2026-03-11'));
  const meeting = occurrenceRecord(SERIES.seriesId, series, '2026-06-02' as CalendarDate, NOW);
  expect(linesOf(meeting)).toEqual([
    ['09:00 Review of action items', '10:30 Tea', '12:30 Close'],
    ['09:00 Welcome', '10:30 Tea', '12:30 Close'],
  ]);
  expect(standingOf(fullDay('one', '2026-03-10'), fullDay('two', '2026-03-11'))).toEqual(series);
  expect(linesOf(standingRecord(meeting, { ...SERIES, repeats: () => true }))).toEqual(linesOf(meeting));
});

test('the standing agenda of one day pins only its start', () => {
  expect(linesOf(standingOf(fullDay('one', '2026-03-10')))).toEqual([
    ['09:00 Review of action items', 'Tea', 'Close'],
  ]);
});

test.each([
  ['Seattle', false],
  ['San Francisco, CA', false],
  ['Virtual', false],
  ['Next meeting', false],
  ['', false],
  ['Budget retreat', true],
  ['Annual General Meeting', true],
  ['Q3 kick-off', true],
])('the announced title %j names the next meeting: %s', (title, isName) => {
  expect(namesAnnounced(title)).toBe(isName);
});

test('a welcome that the structure added is not left over for the topic inbox, but another item is', () => {
  const record = structureOf(
    emptyRecord({ days: [fullDay('one', '2026-03-10'), fullDay('two', '2026-03-11')] }),
  );
  const days = [...record.days, day('three', '2026-06-03', [item('Roof')])];
  const doc = new Y.Doc();
  writeRecord(doc, { ...record, days });
  const { topics: items = [] } = readRegister('m' as MeetingId, doc, readRecord(doc));
  expect(items.map(({ title }) => title)).toContain('Begrüßung');
  expect(items.flatMap(({ title, isOpen }) => (isOpen ? title : []))).toEqual(['Roof']);
});
