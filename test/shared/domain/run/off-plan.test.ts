import { describe, expect, test } from 'vitest';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import {
  dueEnd,
  isForgotten,
  isOtherDate,
  momentAfter,
  turnsOf,
} from '../../../../shared/domain/run/off-plan.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { placeOf, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { present } from '../../doc/peers.ts';
import { backdate, next, plain, start } from '../presses.ts';

const ZONE = 'UTC' as TimeZone;
/** "9:30" of the day, or of a day after it. */
const at = (clock: string, later = 0) => {
  const [hours = 0, minutes = 0] = clock.split(':').map(Number);
  return Date.UTC(2026, 2, 10 + later, hours, minutes) as Instant;
};
const [a, b] = ['a', 'b'] as ItemId[] as [ItemId, ItemId];
const tuesday = day('tuesday', [item('a', { at: '14:00', duration: '60' }), item('b', { duration: '60' })]);

describe('a start', () => {
  const other = (now: Instant, ...log: RunEvent[]) => isOtherDate(tuesday, a, deriveRun(log), ZONE, now);

  test('is of another date before and after the day, and not on it', () => {
    expect(other(at('13:50'))).toBe(false);
    expect(other(at('13:33', -1))).toBe(true);
    expect(other(at('13:30', 1))).toBe(true);
  });

  test('after midnight belongs to the evening before, and to a day that was moved and goes on', () => {
    expect(other(at('0:20', 1))).toBe(false);
    const moved = [start('1', at('13:00', 2), a), plain('2', at('13:30', 2), 'end')];
    expect(other(at('15:00', 2), ...moved)).toBe(false);
  });
});

describe('an end', () => {
  const log = [start('1', at('14:00'), a), next('2', at('15:10'), a, b)];
  const run = deriveRun(log);
  const live = present(placeOf(runOrder([tuesday]), b));
  const plan = planDay(tuesday, ZONE);
  const forgotten = (now: Instant) => isForgotten(live, plan, run, ZONE, now);

  test('is due when the day is, or what is live if that is later', () => {
    expect(dueEnd(live, plan, run, ZONE)).toBe(at('16:10'));
  });

  test('was forgotten when it is more than an hour late, or of another date', () => {
    expect(forgotten(at('17:00'))).toBe(false);
    expect(forgotten(at('17:30'))).toBe(true);
    expect(forgotten(at('9:00', 1))).toBe(true);
  });

  test('can be dated back to any time since the live item began, and each start to the one before it', () => {
    const ended = [...log, plain('3', at('9:00', 1), 'end'), backdate('4', at('9:01', 1), '3', at('16:10'))];
    expect(turnsOf(tuesday, deriveRun(ended), ended)).toMatchObject([
      { press: '1', item: a, isEnd: false, at: at('14:00'), from: at('14:00', -1), until: at('14:00') },
      { press: '2', item: b, isEnd: false, at: at('15:10'), from: at('14:00'), until: at('15:10') },
      { press: '3', item: b, isEnd: true, at: at('16:10'), from: at('15:10'), until: at('9:00', 1) },
    ]);
  });

  test('typed as a time of day is the first such time since then', () => {
    const typed = (hours: number) => momentAfter(at('15:10'), (hours * 60) as TimeOfDay, ZONE);
    expect([typed(16), typed(9)]).toEqual([at('16:00'), at('9:00', 1)]);
  });
});
