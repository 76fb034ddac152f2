import { describe, expect, test } from 'vitest';
import { instantOf, wallTime } from '../../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { formatClock, parseClock } from '../../../../shared/domain/plan/plan-times.ts';
import { announcedPlan } from '../../../../shared/domain/run/announced-plan.ts';
import { liveItem, liveLength } from '../../../../shared/domain/run/fixed-starts.ts';
import { nextItem } from '../../../../shared/domain/run/next-item.ts';
import { paceWarning } from '../../../../shared/domain/run/pace-warning.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import { replanDay } from '../../../../shared/domain/run/replan.ts';
import { clockAt } from '../../../../shared/domain/run/run-clock.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { present } from '../../doc/peers.ts';
import { A, B, C, extend, next, plain, skip, start } from '../presses.ts';

const zone = 'America/Phoenix' as TimeZone;
const at = (clock: string) => instantOf(day('d').date, present(parseClock(clock)), zone);
const clockOf = (moment: number) => formatClock(wallTime(moment as Instant, zone).minutes);

const talk = item('a', { at: '09:00', duration: '40' });
const pause = item('b', { kind: 'break', at: '10:00', duration: '30' });
const later = item('c', { at: '10:30', duration: '30' });
const close = item('close', { kind: 'close' });
const BEGUN = start('1', at('09:00'), A);

function look(items: readonly AgendaItem[], clock: string, ...presses: readonly RunEvent[]) {
  const [days, run, now] = [[day('d', items)], deriveRun([BEGUN, ...presses]), at(clock)];
  const live = present(liveItem(days, run, zone));
  const plan = announcedPlan(live.day, run, zone);
  const running = { day: live.day, plan, run, zone, now };
  const projection = projectDay(live.day, plan, run, zone, now);
  const { remaining } = clockAt(run, liveLength(days, run, zone), live.item.kind, now);
  return {
    timer: clockOf(now + present(remaining)),
    agenda: clockOf(present([...projection.items.values()][0]).start.at),
    warning: paceWarning(running, projection),
    running,
  };
}

describe('a break before a fixed start', () => {
  const items = [talk, pause, later, close];
  const late = next('2', at('10:08'), A, B);

  test.for(['09:45', '10:08', '10:29'])(
    'ends then on the timer and the agenda if it begins at %s',
    (clock) => {
      expect(look(items, clock, next('2', at(clock), A, B))).toMatchObject({
        timer: '10:30',
        agenda: '10:30',
        warning: null,
      });
    },
  );

  test.for([
    [5, '10:35'],
    [-5, '10:25'],
  ] as const)('moves that start when it gets %i minutes', ([more, end]) => {
    expect(look(items, '10:10', late, extend('3', at('10:09'), B, more))).toMatchObject({
      timer: end,
      agenda: end,
    });
  });

  test('moves that start in the preview of Adjust schedule too', () => {
    const replan = replanDay(look(items, '10:10', late).running, {
      extend: 5,
      shorten: false,
      without: null,
    });
    expect(replan?.items[0]?.start).toBe(at('10:35'));
  });

  test('keeps its length if that start has passed', () => {
    expect(look(items, '10:35', next('2', at('10:32'), A, B))).toMatchObject({
      timer: '11:02',
      agenda: '11:02',
    });
  });

  test('still ends then after a pause', () => {
    const paused = [plain('3', at('10:10'), 'pause'), plain('4', at('10:20'), 'resume')];
    expect(look(items, '10:21', late, ...paused)).toMatchObject({ timer: '10:30', agenda: '10:30' });
  });

  test('ends then without a duration of its own, and before a round with slots', () => {
    const round = { ...later, kind: 'round', slots: [item('north', { duration: '10' })] } as const;
    expect(look([talk, { ...pause, duration: '' }, round], '10:10', late)).toMatchObject({
      timer: '10:30',
      agenda: '10:30',
    });
  });
});

describe('a pinned break before an item without a fixed start', () => {
  const following = item('c', { duration: '30' });
  const items = [talk, pause, following, close];
  const early = next('2', at('09:25'), A, B);

  test('lasts until its planned end if it begins early', () => {
    expect(look(items, '09:26', early)).toMatchObject({ timer: '10:30', agenda: '10:30', warning: null });
    expect(look(items, '09:30', early, extend('3', at('09:29'), B, -10))).toMatchObject({
      timer: '10:20',
      agenda: '10:20',
    });
  });

  test('keeps its length if it begins late, and so does an early one that is not pinned', () => {
    expect(look(items, '10:08', next('2', at('10:08'), A, B))).toMatchObject({ timer: '10:38' });
    expect(look([talk, { ...pause, start: null }, following], '09:26', early)).toMatchObject({
      timer: '09:55',
    });
  });
});

describe('free time before a fixed start', () => {
  test('is taken off the delay', () => {
    expect(look([talk, pause, later], '10:08').warning).toEqual({
      kind: 'late',
      behind: minutes(8),
      missed: { item: B, at: at('10:00'), hasPassed: true },
    });
    expect(look([talk, pause, later], '09:58').warning).toBeNull();
  });

  test('does not include the time of an item that was skipped and is still open', () => {
    const items = [talk, item('x', { duration: '20' }), pause, later];
    expect(look(items, '10:08', skip('2', at('09:50'), 'x' as ItemId)).warning).toMatchObject({
      behind: minutes(28),
    });
  });
});

describe('Close', () => {
  const following = (items: readonly AgendaItem[], ...presses: readonly RunEvent[]) =>
    nextItem(runOrder([day('d', items)]), deriveRun([BEGUN, ...presses]))?.item.id ?? null;

  test('does not come next without a duration, so a meeting takes one press less', () => {
    expect(following([talk, close])).toBeNull();
  });

  test('comes next with a duration, or before another item', () => {
    expect(following([talk, { ...close, duration: '5' }])).toBe('close');
    expect(following([talk, close, later])).toBe('close');
  });

  test('comes after what was jumped over', () => {
    expect(following([talk, item('b'), later, close], next('2', at('09:30'), A, C))).toBe(B);
  });

  test('is not offered once the meeting has ended, and neither is a break', () => {
    expect(following([talk, pause, { ...close, duration: '5' }], plain('2', at('09:40'), 'end'))).toBeNull();
  });
});
