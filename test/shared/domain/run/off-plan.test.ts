import { describe, expect, test } from 'vitest';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { pressesToReset, turnsOf, typedMoment } from '../../../../shared/domain/run/corrections.ts';
import {
  gapBefore,
  isDueToStart,
  isOtherDate,
  type Move,
  rehearsedDay,
} from '../../../../shared/domain/run/off-plan.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { present } from '../../doc/peers.ts';
import { backdate, handOver, next, plain, start } from '../presses.ts';

const ZONE = 'UTC' as TimeZone;
/** "9:30" of the day, or of a day after it. */
const at = (clock: string, later = 0) => {
  const [hours = 0, minutes = 0] = clock.split(':').map(Number);
  return Date.UTC(2026, 2, 10 + later, hours, minutes) as Instant;
};
const [a, b] = ['a', 'b'] as ItemId[] as [ItemId, ItemId];
const tuesday = day('tuesday', [item('a', { at: '14:00', duration: '60' }), item('b', { duration: '60' })]);

describe('a start', () => {
  const other = (now: Instant, ...log: RunEvent[]) => isOtherDate(tuesday, deriveRun(log), ZONE, now);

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

describe('Plan offers to start a day', () => {
  const due = (now: Instant, ...log: RunEvent[]) => isDueToStart(tuesday, deriveRun(log), ZONE, now);
  const held = (later: number) => [start('1', at('14:00', later), a), plain('2', at('15:00', later), 'end')];

  test('from an hour before it, and after its planned end until midnight', () => {
    const moments = [at('12:59'), at('13:00'), at('15:59'), at('16:00'), at('23:59'), at('0:00', 1)];
    expect(moments.map((now) => due(now))).toEqual([false, true, true, true, true, false]);
  });

  test('after its planned end only if it was not held, which a rehearsal is not', () => {
    expect(due(at('18:00'), ...held(0))).toBe(false);
    expect(due(at('18:00'), ...held(-1))).toBe(true);
  });
});

describe('a rehearsal', () => {
  const tried = [
    start('1', at('15:00', -1), a),
    handOver('2', at('15:01', -1), 'chair', 'mara'),
    plain('3', at('15:02', -1), 'end'),
  ];

  test('is asked about once the day has come, and not when it has met since', () => {
    const rehearsed = (now: Instant, log = tried) => rehearsedDay([tuesday], deriveRun(log), ZONE, now);
    expect([rehearsed(at('16:00', -1)), rehearsed(at('13:55'))]).toEqual([null, tuesday]);
    expect(
      rehearsed(at('15:00'), [...tried, start('4', at('14:00'), b), plain('5', at('14:30'), 'end')]),
    ).toBeNull();
  });

  test('is reset without the roles', () => {
    expect(pressesToReset({ days: [tuesday], run: tried }, ZONE)).toEqual(['1', '3']);
  });
});

describe('a gap', () => {
  const log = [start('1', at('14:00'), a), next('2', at('15:10'), a, b)];
  const [END, BACK]: Move[] = [{ type: 'end' }, { type: 'back', to: a }];
  const suggested = (move: Move | undefined, now: Instant, more: RunEvent[] = [], edits: number[] = []) =>
    gapBefore(present(move), { days: [tuesday], run: [...log, ...more] }, ZONE, now, edits)?.suggested ??
    null;

  test('is asked about at the end when that is more than an hour late, else after two silent hours', () => {
    expect([at('17:00'), at('17:30'), at('9:00', 1)].map((now) => suggested(END, now))).toEqual([
      null,
      at('16:10'),
      at('16:10'),
    ]);
    expect([at('18:00'), at('18:30')].map((now) => suggested(BACK, now))).toEqual([null, at('16:10')]);
  });

  test('is not an overrun in which people write, nor a lunch break on pause', () => {
    expect(suggested(BACK, at('19:00'), [], [at('16:50'), at('17:40')])).toBeNull();
    expect(suggested(BACK, at('19:00'), [plain('3', at('16:00'), 'pause')])).toBeNull();
  });

  test('ends at the pause that began it, and not at one that was pressed after it', () => {
    expect(suggested({ type: 'resume' }, at('9:00', 1), [plain('3', at('15:25'), 'pause')])).toBe(
      at('15:25'),
    );
    expect(suggested(BACK, at('9:01', 1), [plain('3', at('9:00', 1), 'pause')])).toBe(at('16:10'));
  });

  test('ends with the last note before the silence', () => {
    const edits = [at('15:30'), at('16:40'), at('17:25'), at('21:00'), at('8:55', 1)];
    expect(suggested(BACK, at('9:00', 1), [], edits)).toBe(at('17:25'));
  });
});

describe('a correction', () => {
  const turns = (now: Instant, ...run: RunEvent[]) => turnsOf(tuesday, { days: [tuesday], run }, ZONE, now);
  const typed = (hours: number, turn: ReturnType<typeof turns>[number] | undefined) =>
    typedMoment((hours * 60) as TimeOfDay, present(turn), ZONE);

  test('moves a press between its neighbours', () => {
    const log = [start('1', at('14:00'), a), next('2', at('15:10'), a, b), plain('3', at('9:00', 1), 'end')];
    const all = turns(at('9:05', 1), ...log, backdate('4', at('9:01', 1), '3', at('16:10')));
    expect(all).toMatchObject([
      { press: '1', item: a, isEnd: false, at: at('14:00'), from: at('2:00'), until: at('15:10') },
      { press: '2', item: b, isEnd: false, at: at('15:10'), from: at('14:00'), until: at('16:10') },
      { press: '3', item: b, isEnd: true, at: at('16:10'), from: at('15:10'), until: at('9:05', 1) },
    ]);
    expect([typed(16, all[2]), typed(9, all[2])]).toEqual([at('16:00'), at('9:00', 1)]);
  });

  test('of a start to a later time stays on the same day, or is refused', () => {
    const [long] = turns(at('12:00', 3), start('1', at('9:50'), a), plain('2', at('10:30'), 'end'));
    const [short, end] = turns(at('12:00', 3), start('1', at('9:50'), a), plain('2', at('9:55'), 'end'));
    expect([typed(10, long), typed(10, short), typed(9, end)]).toEqual([at('10:00'), null, null]);
  });
});
