import { describe, expect, test } from 'vitest';
import { type WallScene, wallScene } from '../../../../renderer/features/timer/wall-scene.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { itemEstimate, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { clockAt } from '../../../../shared/domain/run/run-clock.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { CalendarDate, Duration, Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { A, B, next, plain, start } from '../../../shared/domain/presses.ts';
import { day, item } from '../plan/builders.ts';

const PHOENIX = 'America/Phoenix' as TimeZone;
const BERLIN = 'Europe/Berlin' as TimeZone;
const DAY = day('d', [
  item('a', { title: 'Search trial', at: '11:00', duration: '30', presenters: ['jonas' as PersonId] }),
  item('b', { title: 'Break', kind: 'break', duration: '15' }),
  item('c', { title: 'Rehearsals', duration: '20' }),
]);
const TOMORROW: Day = {
  ...day('e', [item('z', { title: 'Loans', at: '09:00' })]),
  date: '2026-03-11' as CalendarDate,
};

/** By the clocks of Phoenix, on the day of the meeting. */
function at(clock: string): Instant {
  const [hours = 0, minutes = 0, seconds = 0] = clock.split(':').map(Number);
  return (instantOf(DAY.date, hours * 60 + minutes, PHOENIX) + seconds * 1000) as Instant;
}

function scene(
  clock: string,
  log: readonly RunEvent[],
  { days = [DAY], ownZone = PHOENIX }: { days?: readonly Day[]; ownZone?: TimeZone } = {},
): WallScene {
  const now = at(clock);
  const state = deriveRun(log);
  const order = runOrder(days);
  const live = order.find((each) => each.item.id === state.item) ?? null;
  const coming = nextItem(order, state);
  const plans = new Map(days.map((each) => [each.id, planDay(each, PHOENIX)]));
  const shown = (live ?? coming)?.item;
  const planned = (shown && itemEstimate(shown)?.low) ?? null;
  const paused = (state.pausedAt === null ? 0 : now - state.pausedAt) as Duration;
  return wallScene(
    {
      state,
      days,
      plans,
      live,
      limit: live && planned,
      next: coming,
      zone: PHOENIX,
      floating: false,
      times: timeFormat({ ownZone, zoneChoice: 'own' }, PHOENIX),
      meeting: 'Spring review',
      names: (ids) => ids.join(', '),
      projection: live && projectDay(live.day, planDay(live.day, PHOENIX), state, PHOENIX, now),
    },
    { ...clockAt(state, planned, shown?.kind ?? 'topic', now), paused },
    now,
  );
}

const STARTED = [start('1', at('11:04'), A)];

describe('the timer on a wall', () => {
  test('says what runs, who speaks, what is left, the time and what comes next', () => {
    expect(scene('11:29:24', STARTED)).toMatchObject({
      look: 'warn',
      title: 'Search trial',
      presenters: 'jonas',
      numerals: '4:36',
      chip: 'Wrap up',
      time: '11:29',
      next: 'Next about 11:34: Break',
    });
  });

  test.each([
    ['11:10', 'plain', 'Remaining', '24:00'],
    ['11:33:30', 'last', 'Last minute', '0:30'],
    ['11:36:10', 'over', 'Over time', '+2:10'],
  ])('at %s it looks %s and says "%s"', (clock, look, chip, numerals) => {
    expect(scene(clock, STARTED)).toMatchObject({ look, chip, numerals });
  });

  test('who waits is named when time is over', () => {
    expect(scene('11:36', STARTED).next).toBe('Waiting: Break');
  });

  test('a pause counts in words while the numerals stand', () => {
    const paused = [...STARTED, plain('2', at('11:14'), 'pause')];
    expect(scene('11:17:20', paused)).toMatchObject({
      look: 'paused',
      chip: 'Paused 3:20',
      numerals: '20:00',
    });
  });

  test('a break says until when', () => {
    const inBreak = [...STARTED, next('2', at('11:36'), A, B)];
    expect(scene('11:40', inBreak)).toMatchObject({
      look: 'break',
      chip: 'Break until 11:51',
      numerals: '11:00',
    });
  });

  test('every time is by the clocks of the place where it hangs, which is named when the meeting has others', () => {
    expect(scene('11:10', STARTED, { ownZone: BERLIN })).toMatchObject({
      time: '19:10 Berlin',
      next: 'Next about 19:34: Break',
    });
  });

  test('before the start it counts down to it, and does not pretend once that has passed', () => {
    expect(scene('10:40', [])).toMatchObject({
      title: 'Spring review',
      numerals: '20:00',
      chip: 'Starts 11:00',
    });
    expect(scene('11:02', [])).toMatchObject({
      numerals: '',
      message: 'Not started yet',
      next: 'First: Search trial',
    });
  });

  test('after a day it says when it goes on, and after the last that it has ended', () => {
    const ended = [...STARTED, plain('2', at('11:40'), 'end')];
    const late = { days: [DAY, TOMORROW] };
    expect(scene('17:00', ended, late).message).toBe('Continues\nWed 11 Mar, 09:00');
    expect(scene('22:00', ended, late).numerals).toBe('11:00:00');
    expect(scene('17:00', ended).message, 'with items left').toBe('Ended');
    const all = [item('a', { title: 'Only one', duration: '30' })];
    expect(scene('17:00', ended, { days: [day('d', all)] }).message).toBe('Ended');
  });

  test('an agenda without items is no countdown', () => {
    expect(scene('11:00', [], { days: [] })).toMatchObject({ numerals: '', message: 'Nothing planned yet' });
  });

  test('an item without a length leaves the next one an estimated time', () => {
    const days = [day('d', [item('a', { at: '11:00' }), item('b', { title: 'Roof', duration: '10' })])];
    expect(scene('11:06', STARTED, { days }).next).toBe('Next about 11:06: Roof');
  });

  test('an item without a length counts up', () => {
    const untimed = { days: [day('d', [item('a', { title: 'Open floor' })])] };
    expect(scene('11:06', STARTED, untimed)).toMatchObject({
      look: 'plain',
      chip: 'Elapsed',
      numerals: '2:00',
    });
  });
});
