import { describe, expect, test } from 'vitest';
import { viewOfDay } from '../../../../renderer/app/routes/view-of-day.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../shared/publish/sample-record.ts';

const ZONE = 'Europe/Berlin' as TimeZone;
const meeting = (
  dates: readonly string[],
  run: readonly unknown[] = [],
  publications: readonly unknown[] = [],
) =>
  ({
    days: dates.map((date) => day(date, date, [item(date)])),
    meta: { timeZone: ZONE, createdAt: 0 },
    run,
    publications,
  }) as unknown as Meeting;
const START = Date.parse('2026-03-10T09:00:00Z');
const started = { id: 'a', type: 'start', at: START, by: '', item: '2026-03-10' };
const on = (date: string, what: Meeting) => viewOfDay(what, Date.parse(`${date}T12:00:00Z`) as Instant, ZONE);

describe('a meeting that was joined opens', () => {
  test('where its day asks for: before, on and after its days', () => {
    const days = meeting(['2026-03-10', '2026-03-11']);
    expect(on('2026-03-09', days)).toBe('plan');
    expect(on('2026-03-10', days)).toBe('run');
    expect(on('2026-03-11', days)).toBe('run');
    expect(on('2026-03-12', days)).toBe('notes');
  });

  test('in the plan while it has no day, and in the run once it was started, until the last day is ended', () => {
    expect(on('2026-03-10', meeting([]))).toBe('plan');
    expect(on('2026-03-09', meeting(['2026-03-10'], [started]))).toBe('run');
    const ended = { ...started, id: 'b', type: 'end', at: START + 1, from: '2026-03-10' };
    expect(on('2026-03-10', meeting(['2026-03-10'], [started, ended]))).toBe('notes');
    expect(on('2026-03-10', meeting(['2026-03-10', '2026-03-11'], [started, ended]))).toBe('run');
  });

  test('at its record once it is published, unless its timer runs or a day is still to come', () => {
    const ended = { ...started, id: 'b', type: 'end', at: START + 1, from: '2026-03-10' };
    const [one, two] = [['2026-03-10'], ['2026-03-10', '2026-03-11']];
    expect(on('2026-03-10', meeting(one, [], [{}]))).toBe('notes');
    expect(on('2026-03-10', meeting(one, [started], [{}]))).toBe('run');
    expect(on('2026-03-10', meeting(two, [], [{}]))).toBe('run');
    expect(on('2026-03-11', meeting(two, [started, ended], [{}]))).toBe('run');
    expect(on('2026-03-11', meeting(two, [], [{}]))).toBe('notes');
  });
});
