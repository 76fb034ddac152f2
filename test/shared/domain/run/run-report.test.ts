import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { timesRows, timesWord } from '../../../../renderer/features/run/times/times-rows.ts';
import { endWord } from '../../../../renderer/session/meeting/run/pace-words.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { minutesOf, type Rounding, reportRun } from '../../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { next, plain, shift, start } from '../presses.ts';

const ZONE = 'UTC' as TimeZone;
const nine = Date.UTC(2026, 2, 10, 9);
const at = (min: number) => (nine + min * 60_000) as Instant;
const id = (text: string) => text as ItemId;
const times = timeFormat({ ownZone: 'UTC' as TimeZone, zoneChoice: 'own' });

test('a moved day gives the announced times as planned, as the minutes do, and is late against the moved ones', () => {
  const one = day('d', [item('a', { at: '09:00', duration: '30' }), item('b', { duration: '20' })]);
  const reportOf = (by: number) =>
    reportRun(
      [one],
      deriveRun([
        start('1', at(120), id('a')),
        shift('2', at(121), 'd', by),
        next('3', at(150), id('a'), id('b')),
        plain('4', at(173), 'end'),
      ]),
      ZONE,
    );
  const summary = (by: number) => reportOf(by).map((each) => [timesWord(each, times), each.late]);
  expect(summary(120)).toEqual([
    ['Planned 09:00–09:50 · Moved to 11:00–11:50 · Actual 11:00–11:53', minutes(3)],
  ]);
  expect(summary(0)).toEqual([['Planned 09:00–09:50 · Actual 11:00–11:53', minutes(123)]]);
  expect(
    timesRows(reportOf(120), ZONE)
      .slice(1, 3)
      .map((row) => row.slice(3, 5)),
  ).toEqual([
    ['09:00', '11:00'],
    ['09:30', '11:30'],
  ]);
});

describe('planned against actual', () => {
  const one = day(
    'd',
    [item('a', { at: '09:00', duration: '30' }), item('b', { duration: '20' })],
    [item('talk'), item('open', { duration: '10' })],
  );
  const run = deriveRun([
    start('1', at(5), id('a')),
    next('2', at(47), id('a'), id('b')),
    next('3', at(60), id('b'), id('talk')),
    plain('4', at(70), 'end'),
  ]);

  test('says for each item and block what was planned, taken and over', () => {
    const [report] = reportRun([one], run, ZONE);
    expect(report?.blocks.flatMap(({ lines }) => lines)).toMatchObject([
      {
        item: 'a',
        plannedStart: at(0),
        start: at(5),
        planned: minutes(30),
        spent: minutes(42),
        over: minutes(12),
      },
      { item: 'b', plannedStart: at(30), start: at(47), over: -minutes(7) },
      { item: 'talk', planned: null, spent: minutes(10), over: minutes(10) },
      { item: 'open', planned: minutes(10), start: null, spent: null, over: -minutes(10) },
    ]);
    expect(report?.blocks.map(({ over }) => over)).toEqual([minutes(5), 0]);
    expect(report?.sums).toEqual([
      { kind: 'total', planned: minutes(60), spent: minutes(65), over: minutes(5) },
    ]);
  });

  test('a day that began late and had a pause says when it ended, and where the time went', () => {
    const short = day('d', [item('a', { at: '10:00', duration: '60' }), item('b', { duration: '30' })]);
    const presses = [
      start('1', at(80), id('a')),
      plain('2', at(100), 'pause'),
      plain('3', at(160), 'resume'),
      next('4', at(180), id('a'), id('b')),
      plain('5', at(200), 'end'),
    ];
    const [report] = reportRun([short], deriveRun(presses), ZONE);
    expect(report && timesWord(report, times)).toBe('Planned 10:00–11:30 · Actual 10:20–12:20');
    expect(report?.late && endWord(report.late).text).toBe('50 min late');
    const postponed = report && { ...report, date: '2031-01-01' as typeof report.date };
    expect(postponed && timesWord(postponed, times)).toMatch(/^Planned \w+ \d+ \w+, 10:00–11:30/);
    expect(report?.sums).toEqual([
      { kind: 'unused', planned: 0, spent: minutes(60), over: minutes(60) },
      { kind: 'total', planned: minutes(90), spent: minutes(120), over: minutes(30) },
    ]);
    const [running] = reportRun([short], deriveRun(presses.slice(0, 4)), ZONE);
    expect(running && timesWord(running, times)).toBe('Planned 10:00–11:30 · Started 10:20');
    expect(running?.late).toBeNull();
    expect(running?.sums.at(-1), 'what is to come is neither won nor lost').toEqual({
      kind: 'soFar',
      planned: minutes(60),
      spent: minutes(100),
      over: minutes(40),
    });
  });

  test('time that the plan left free counts as planned, so that the sums are those of the clock', () => {
    const gap = day('d', [
      item('a', { at: '09:00', duration: '30' }),
      item('b', { at: '10:00', duration: '30' }),
    ]);
    const [report] = reportRun(
      [gap],
      deriveRun([start('1', at(0), id('a')), next('2', at(30), id('a'), id('b')), plain('3', at(60), 'end')]),
      ZONE,
    );
    expect(report?.sums).toEqual([
      { kind: 'unused', planned: minutes(30), spent: 0, over: -minutes(30) },
      { kind: 'total', planned: minutes(90), spent: minutes(60), over: -minutes(30) },
    ]);
    expect(report?.late).toBe(-minutes(30));
  });

  test('a round whose slots have no lengths of their own was planned as a whole', () => {
    const slots = [item('x', { duration: '15' }), item('y')];
    const report = (duration: string) =>
      reportRun(
        [day('d', [item('round', { kind: 'round', at: '09:00', duration, slots })])],
        deriveRun([
          start('1', at(0), id('x')),
          next('2', at(18), id('x'), id('y')),
          plain('3', at(41), 'end'),
        ]),
        ZONE,
      )[0];
    expect(report('30')?.blocks[0]?.lines).toMatchObject([
      { item: 'round', planned: minutes(30), start: at(0), spent: minutes(41), over: minutes(11) },
    ]);
    expect(report('')?.blocks[0]?.lines).toMatchObject([
      { item: 'x', over: minutes(3) },
      { item: 'y', planned: null, over: minutes(23) },
    ]);
  });

  test('the night is no pause when an item is carried over to the next day', () => {
    const tomorrow = 24 * 60;
    const [report] = reportRun(
      [one],
      deriveRun([
        start('1', at(0), id('a')),
        plain('2', at(30), 'end'),
        start('3', at(tomorrow), id('b')),
        plain('4', at(tomorrow + 20), 'end'),
      ]),
      ZONE,
    );
    expect(report?.sums.map(({ kind }) => kind)).toEqual(['total']);
  });

  test('the running item shows its actual start', () => {
    const live = deriveRun([start('1', at(5), id('a')), next('2', at(47), id('a'), id('b'))]);
    const lines = reportRun([one], live, ZONE)[0]?.blocks[0]?.lines;
    expect(lines?.[1]).toMatchObject({ item: 'b', start: at(47), spent: null, over: null });
  });

  test('the total is the time that was spent, although every row is rounded', () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    const brief = day(
      'd',
      names.map((name) => item(name, { duration: '1' })),
    );
    const presses = deriveRun([
      start('s', at(0), id('a')),
      ...names.slice(1).map((name, i) => next(name, at((i + 1) * 1.4), id(names[i] ?? ''), id(name))),
      plain('z', at(7), 'end'),
    ]);
    const spent = (rounding: Rounding): number[] =>
      reportRun([brief], presses, ZONE, undefined, false, rounding)
        .flatMap(({ blocks, sums }) => [...blocks.flatMap(({ lines }) => lines), ...sums])
        .map((row) => minutesOf(row.spent ?? minutes(0)));
    expect(spent('clock')).toEqual([1, 1, 2, 1, 2, 7]);
    expect(spent('carried')).toEqual([1, 2, 1, 2, 1, 7]);
    expect(spent('alone'), 'versions that were published earlier keep their numbers').toEqual([
      1, 1, 1, 1, 1, 5,
    ]);
  });

  test('all that is shown adds up, whatever the seconds', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(90), fc.integer({ min: 1, max: 5400 }), fc.integer({ min: 0, max: 600 })), {
          minLength: 1,
          maxLength: 10,
        }),
        (lengths) => {
          const items = lengths.map(([planned], i) =>
            item(`i${i}`, planned ? { duration: `${planned} min` } : {}),
          );
          const half = Math.ceil(items.length / 2);
          let now = 0;
          const presses = lengths.flatMap(([, spent, idle], i) => {
            const began = now + idle;
            now = began + spent;
            return [start(`s${i}`, at(began / 60), id(`i${i}`)), plain(`e${i}`, at(now / 60), 'end')];
          });
          const [report] = reportRun(
            [day('d', items.slice(0, half), items.slice(half))],
            deriveRun(presses),
            ZONE,
          );
          const lines = report?.blocks.flatMap((block) => block.lines) ?? [];
          const pauses = report?.sums.slice(0, -1) ?? [];
          const sum = (key: 'planned' | 'spent' | 'over') =>
            [...lines, ...pauses].reduce((all, line) => all + minutesOf(line[key] ?? minutes(0)), 0);
          const all = report?.sums.at(-1);
          const [planned, spent, over] = [sum('planned'), sum('spent'), sum('over')];
          expect(all).toEqual({
            kind: 'total',
            planned: minutes(planned),
            spent: minutes(spent),
            over: minutes(over),
          });
          expect(over).toBe(spent - planned);
        },
      ),
      { numRuns: 50 },
    );
  });
});

test('the table of a meeting without a time limit has no minutes over', () => {
  const run = deriveRun([start('1', at(0), id('talk')), plain('2', at(25), 'end')]);
  const over = (duration: string) =>
    timesRows(reportRun([day('d', [item('talk', { at: '09:00', duration })])], run, ZONE), ZONE)
      .slice(1)
      .map((row) => row.at(-1));
  expect([over(''), over('20')]).toEqual([
    [null, null],
    [5, 5],
  ]);
});

test('an item took as many minutes as lie between its start and the next one on the clock', () => {
  const one = day(
    'd',
    ['a', 'b', 'c'].map((each) => item(each, { duration: '10' })),
  );
  const presses = [
    start('1', at(0.1), id('a')),
    next('2', at(7.9), id('a'), id('b')),
    next('3', at(20.1), id('b'), id('c')),
    plain('4', at(30.9), 'end'),
  ];
  const [report] = reportRun([one], deriveRun(presses), ZONE);
  const lengths = [...(report?.blocks[0]?.lines ?? []), ...(report?.sums ?? [])].map(({ spent }) => spent);
  expect(lengths).toEqual([7, 13, 10, 30].map(minutes));
});
