import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { instantOf, wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { formatClock, parseClock, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { type Replan, type RunningDay, replanDay, type Wish } from '../../../../shared/domain/run/replan.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { replan, start } from '../presses.ts';

const ZONE = 'America/Phoenix' as TimeZone;
const NOTHING: Wish = { extend: 0, shorten: false, without: null };

function running(items: readonly AgendaItem[], since: string, now: string): RunningDay {
  const subject = day('d', items);
  const at = (clock: string) => instantOf(subject.date, parseClock(clock) ?? Number.NaN, ZONE);
  const run = deriveRun([start('s', at(since), items[0]?.id ?? ('' as ItemId))]);
  return { day: subject, plan: planDay(subject, ZONE), run, zone: ZONE, now: at(now) };
}
const timesOf = (plan: Replan | null) =>
  plan?.items.map(({ item: { id }, start: from, minutes }) => {
    return `${id} ${formatClock(wallTime(from, ZONE).minutes)} ${minutes}`;
  });

describe('re-planning the rest of a day', () => {
  // Twenty minutes late: the live item began at 11:20.
  const late = running(
    [
      item('a', { at: '11:00', duration: '30' }),
      item('b', { duration: '30' }),
      item('c', { duration: '60' }),
      item('break', { at: '13:00', duration: '30', kind: 'break' }),
      item('d', { duration: '30' }),
    ],
    '11:20',
    '11:25',
  );

  test('shortens in proportion what stands before the break, and nothing behind it', () => {
    const plan = replanDay(late, { ...NOTHING, shorten: true });
    expect(timesOf(plan)).toEqual(['b 11:50 23', 'c 12:13 47', 'break 13:00 30', 'd 13:30 30']);
    expect(plan?.changes).toEqual([
      { item: 'b', minutes: -7 },
      { item: 'c', minutes: -13 },
    ]);
    expect(plan?.short).toBe(0);
  });

  test.each([0, 15, 45])('saves the minutes that the delay shows, also %i seconds later', (seconds) => {
    const over = { ...late, now: (late.now + 26 * MINUTE + seconds * 1000) as Instant };
    const plan = replanDay(over, { ...NOTHING, shorten: true });
    expect([plan?.changes.reduce((sum, { minutes }) => sum + minutes, 0), plan?.inTime]).toEqual([-21, true]);
  });

  test('says whether shortening brings the day back in time', () => {
    const shorten = { ...NOTHING, shorten: true };
    expect(replanDay(late, shorten)?.inTime).toBe(true);
    expect(replanDay(late, NOTHING)?.inTime).toBe(false);
    const hoursLate = { ...late, now: (late.now + 240 * MINUTE) as Instant };
    expect(replanDay(hoursLate, shorten)?.inTime).toBe(false);
  });

  test('without shortening says how much is missing', () => {
    expect(replanDay(late, NOTHING)).toMatchObject({ short: 20, changes: [] });
  });

  test('what the live item gets, the others give', () => {
    const plan = replanDay(late, { extend: 10, shorten: true, without: null });
    expect(plan?.changes).toEqual([
      { item: 'a', minutes: 10 },
      { item: 'b', minutes: -10 },
      { item: 'c', minutes: -20 },
    ]);
  });

  test('an item that leaves the day gives all its time', () => {
    const plan = replanDay(late, { ...NOTHING, without: 'b' as ItemId });
    expect(timesOf(plan)?.slice(0, 2)).toEqual(['c 11:50 60', 'break 13:00 30']);
    expect(plan?.short).toBe(0);
    expect(plan?.changes).toEqual([{ item: 'b', minutes: -30, after: 'a' }]);
  });

  test('says what is not reached before the break', () => {
    const plan = replanDay({ ...late, now: (late.now + 80 * MINUTE) as Instant }, NOTHING);
    expect(plan?.items.filter(({ reached }) => !reached).map(({ item: { id } }) => id)).toEqual(['c']);
  });

  test('is nothing while nothing runs', () => {
    expect(replanDay({ ...late, run: deriveRun([]) }, NOTHING)).toBeNull();
  });
});

const agenda = fc.array(
  fc.record({
    duration: fc.integer({ min: 0, max: 90 }).map(String),
    kind: fc.constantFrom('topic' as const, 'topic' as const, 'break' as const),
    at: fc.option(fc.integer({ min: 10, max: 18 }), { nil: undefined, freq: 3 }),
  }),
  { minLength: 1, maxLength: 12 },
);

describe('any day that is re-planned', () => {
  test('keeps pins, breaks and the least lengths, and is what its press makes of the run', () => {
    fc.assert(
      fc.property(agenda, fc.nat(120), fc.constantFrom(0, 1, 5, 10), (list, lateBy, extend) => {
        const items = list.map(({ at, ...fields }, i) =>
          item(`i${i}`, { ...fields, ...(at === undefined ? {} : { at: `${at}:00` }) }),
        );
        const first = item('live', { at: '09:00', duration: '30' });
        const subject = running([first, ...items], '09:00', '09:10');
        const scene = { ...subject, now: (subject.now + lateBy * MINUTE) as Instant };
        const before = replanDay(scene, { ...NOTHING, extend });
        const after = replanDay(scene, { ...NOTHING, extend, shorten: true });
        if (!before || !after) throw new Error('nothing is live');
        for (const [i, one] of after.items.entries()) {
          const was = before.items[i];
          expect(one.change).toBeLessThanOrEqual(0);
          expect(one.minutes).toBeGreaterThanOrEqual(Math.min(5, was?.minutes ?? 0));
          if (one.item.kind === 'break') expect(one.change).toBe(0);
          if (one.kept) expect(one.start).toBe(one.planned);
        }
        const given = -after.items.reduce((sum, { change }) => sum + change, 0);
        expect(after.short).toBeLessThanOrEqual(before.short);
        expect(given).toBeGreaterThanOrEqual(before.short - after.short);
        // The press in the log makes of the run what was shown.
        const pressed = deriveRun([
          start('s', (subject.now - 10 * MINUTE) as Instant, first.id),
          replan('r', subject.now, null, ...after.changes),
        ]);
        expect(timesOf(replanDay({ ...scene, run: pressed }, NOTHING))).toEqual(timesOf(after));
      }),
      { numRuns: 100 },
    );
  });
});
