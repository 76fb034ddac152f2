// Minutes of 2020 are imported in 2027, and somebody starts the timer in them.

import { expect, test } from 'vitest';
import { datesOfItems, datesOfMeeting, keepsDateIfTimed } from '../../../shared/domain/run/held-dates.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { A, B, plain, start } from '../domain/presses.ts';
import { withMeta } from './export-samples.ts';
import { day, emptyRecord, instant, item } from './sample-record.ts';
import { ofRevision, renderWebPage } from './whole-meeting.ts';

const NOW = instant('2027-01-01T10:00Z');
const days = [day('d1', '2020-02-25', [item('a')]), day('d2', '2020-02-26', [item('b')])];
const first = [start('1', NOW, A), plain('2', instant('2027-01-01T10:10Z'), 'end')];
const second = [start('3', instant('2027-01-02T10:00Z'), B), plain('4', instant('2027-01-02T10:10Z'), 'end')];
const meeting = (run: typeof first, createdAt = NOW) =>
  withMeta(emptyRecord({ days, run }), { timeZone: 'UTC', createdAt } as never);
const textOf = (record = meeting(first)) =>
  renderWebPage(record, { ...defaultPublishOptions('minutes', NOW), embed: false });

test.each([
  ['its first day', first, '2020-02-25', '2020-02-26'],
  ['its last day', second, '2020-02-25', '2020-02-26'],
  ['both days', [...first, ...second], '2027-01-01', '2027-01-02'],
])('a past meeting has the dates of one year after %s was timed', (_, run, firstDay, lastDay) => {
  expect(datesOfMeeting(meeting(run))).toMatchObject({ firstDay, lastDay });
});

test('a meeting that was planned ahead and is held late takes the new date at once', () => {
  expect(datesOfMeeting(meeting(first, instant('2020-02-01T10:00Z'))).lastDay).toBe('2027-01-01');
});

test('it is known before the start whether a day will keep its date', () => {
  const keeps = (of: ReturnType<typeof meeting>) =>
    days.map((each) => keepsDateIfTimed(of, each, 'UTC' as never));
  expect(keeps(meeting([]))).toEqual([true, true]);
  expect(keeps(meeting(first))).toEqual([true, false]);
  expect(keeps(meeting([], instant('2020-02-01T10:00Z')))).toEqual([false, false]);
});

test('an imported line keeps its date, and one that is written under the timer has today’s', () => {
  const dateIn = datesOfItems(meeting(first)).get(A);
  expect(['imported', timedId('new', NOW)].map((line) => dateIn?.(line))).toEqual([
    '2020-02-25',
    '2027-01-01',
  ]);
});

test('the minutes give the year of the timer beside the old dates, except in a version from 0.6.0', () => {
  expect(textOf()).toMatch(/25–26 Feb(ruary)? 2020.*1 January 2027 10:00–10:10/s);
  expect(textOf(ofRevision(meeting(first), 4))).toMatch(/26 Feb(ruary)? 2020\s?–\s?1 Jan(uary)? 2027/);
});

test('the minutes say that the meeting closed only once its last day has', () => {
  const whole = renderWebPage(meeting([...first, ...second]), defaultPublishOptions('minutes', NOW));
  expect([textOf(), whole].map((text) => text.includes('The meeting closed'))).toEqual([false, true]);
});
