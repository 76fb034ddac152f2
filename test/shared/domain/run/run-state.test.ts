import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { EventId } from '../../../../shared/domain/ids.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { pressTime } from '../../../../shared/domain/run/run-log.ts';
import { deriveRun, elapsedAt, isOpen } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, minutes } from '../../../../shared/domain/time.ts';
import {
  A,
  at,
  B,
  back,
  backdate,
  C,
  extend,
  handOver,
  next,
  type Press,
  plain,
  pressed,
  replan,
  skip,
  start,
  undo,
} from '../presses.ts';

describe('the run of a meeting', () => {
  test('is before its start without presses', () => {
    expect(deriveRun([])).toMatchObject({ phase: 'before', item: null });
    expect(elapsedAt(deriveRun([]), at(5))).toBe(0);
  });

  test('R2: two chairs who start at once start once', () => {
    const state = deriveRun([start('1', at(0), A), start('2', at(0, 1), B)]);
    expect(state).toMatchObject({
      phase: 'running',
      item: A,
      startedAt: at(0),
      startEvent: '1',
    });
  });

  test('R3: two chairs who advance at once advance once', () => {
    const state = deriveRun([start('1', at(0), A), next('2', at(10), A, B), next('3', at(10, 1), A, B)]);
    expect(state).toMatchObject({ item: B, startedAt: at(10), startEvent: '2' });
    expect(state.done.get(A)).toEqual({ start: at(0), end: at(10), spent: minutes(10) });
    expect([...state.done.keys()]).toEqual([A]);
  });

  test('R3: the first of two different ways onward counts', () => {
    const state = deriveRun([start('1', at(0), A), next('3', at(10, 1), A, C), next('2', at(10), A, B)]);
    expect(state.item).toBe(B);
  });

  test('R3: advancing ends a pause, and the pause is not spent', () => {
    const state = deriveRun([start('1', at(0), A), plain('2', at(4), 'pause'), next('3', at(10), A, B)]);
    expect(state).toMatchObject({ phase: 'running', item: B, pausedAt: null, pausedFor: 0 });
    expect(state.done.get(A)?.spent).toBe(minutes(4));
  });

  test('R4: pausing twice pauses once, resuming twice resumes once', () => {
    const state = deriveRun([
      start('1', at(0), A),
      plain('2', at(4), 'pause'),
      plain('3', at(5), 'pause'),
      plain('4', at(7), 'resume'),
      plain('5', at(8), 'resume'),
    ]);
    expect(state).toMatchObject({ phase: 'running', pausedFor: minutes(3), pausedAt: null });
    expect(elapsedAt(state, at(10))).toBe(minutes(7));
  });

  test('R4: who was cut off neither pauses nor ends an item they never saw', () => {
    const together = [start('1', at(0), A), next('2', at(10), A, B)];
    const alone = [
      plain('3', at(12), 'pause', A),
      plain('4', at(13), 'resume', A),
      plain('5', at(14), 'end', A),
    ];
    expect(deriveRun([...together, ...alone])).toEqual(deriveRun(together));
    expect(deriveRun([...together, plain('6', at(15), 'end', B)]).phase).toBe('ended');
  });

  test('R4: a screen that last ticked just before the pause shows the paused time too', () => {
    const state = deriveRun([start('1', at(0), A), plain('2', at(4), 'pause')]);
    expect(elapsedAt(state, at(3, 59))).toBe(minutes(4));
  });

  test('R4: while paused the clock stands', () => {
    const state = deriveRun([start('1', at(0), A), plain('2', at(4), 'pause')]);
    expect(elapsedAt(state, at(60))).toBe(minutes(4));
  });

  test('R4: presses out of season change nothing', () => {
    const idle = deriveRun([plain('1', at(0), 'pause'), plain('2', at(1), 'end'), next('3', at(2), A, B)]);
    expect(idle).toEqual(deriveRun([]));
  });

  test('R5: a day ends, a later start opens the next, and an item goes on where it was', () => {
    const state = deriveRun([
      start('1', at(0), A),
      plain('2', at(20), 'end'),
      start('3', at(1440), A),
      next('4', at(1450), A, B),
    ]);
    expect(state).toMatchObject({ phase: 'running', item: B });
    expect(state.done.get(A)).toEqual({ start: at(0), end: at(1450), spent: minutes(30) });
  });

  test('R5: earlier time of an item counts on its clock', () => {
    const state = deriveRun([start('1', at(0), A), next('2', at(5), A, B), next('3', at(9), B, A)]);
    expect(elapsedAt(state, at(10))).toBe(minutes(6));
  });

  test('R6: an undone press was never made', () => {
    const before = [start('1', at(0), A), plain('2', at(3), 'pause'), plain('3', at(4), 'resume')];
    const state = deriveRun([...before, next('4', at(10), A, B), undo('5', at(10, 4), '4')]);
    expect(state).toEqual(deriveRun(before));
  });

  test('R6: an undo can be undone', () => {
    const on = [start('1', at(0), A), next('2', at(10), A, B)];
    const state = deriveRun([...on, undo('3', at(10, 4), '2'), undo('4', at(10, 6), '3')]);
    expect(state).toEqual(deriveRun(on));
  });

  test('R6: undos that name each other, or themselves, do not hang', () => {
    const state = deriveRun([
      start('1', at(0), A),
      undo('2', at(1), '3'),
      undo('3', at(1), '2'),
      undo('4', at(2), '4'),
    ]);
    expect(state.item).toBe(A);
  });

  test('R6: taking back an advance two chairs pressed at once stays with the item', () => {
    const presses = [start('1', at(0), A), next('2', at(10), A, B), next('3', at(10, 1), A, B)];
    expect(deriveRun([...presses, undo('4', at(10, 5), '2')]).item).toBe(A);
    expect(deriveRun([...presses, undo('4', at(10, 5), '3')]).item).toBe(A);
  });

  test('R6: advancing again after the undo advances', () => {
    const presses = [start('1', at(0), A), next('2', at(10), A, B), undo('3', at(10, 3), '2')];
    expect(deriveRun([...presses, next('4', at(10, 6), A, B)])).toMatchObject({
      item: B,
      startedAt: at(10, 6),
    });
  });

  test('R7: added minutes add up, for their item', () => {
    const state = deriveRun([extend('1', at(0), A, 5), start('2', at(1), A), extend('3', at(2), A, -2)]);
    expect([...state.extended]).toEqual([[A, 3]]);
  });

  test('R7: a day takes with it what it gave to items that had no time, or took from them', () => {
    const cut = replan('2', at(1), null, { item: A, minutes: 5 }, { item: B, minutes: -10 });
    const day = [start('1', at(0), A), cut, plain('3', at(9), 'end')];
    expect([...deriveRun(day).extended]).toEqual([[A, 5]]);
    const goesOn = [...day, undo('4', at(9, 5), '3')];
    expect(deriveRun(goesOn).extended.get(B)).toBe(-10);
  });

  test('R8: presses nobody knows and times that are none change nothing', () => {
    const foreign = { id: 'x', at: at(1), by: '', type: 'vote' } as unknown as RunEvent;
    const broken = start('y', Number.NaN as Instant, B);
    const state = deriveRun([foreign, broken, start('1', at(2), A)]);
    expect(state).toEqual(deriveRun([start('1', at(2), A)]));
  });

  test('R3: a chair who was offline for ten minutes changes no turn that others had taken', () => {
    const together = [start('1', at(0), A), next('2', at(5), A, B), next('3', at(12), B, C)];
    const alone = [next('x', at(6), A, B), next('y', at(14), B, C)];
    expect(deriveRun([...together, ...alone])).toEqual(deriveRun(together));
  });

  test('R6: what two pressed at once is taken back together, whatever it was', () => {
    const running = [start('1', at(0), A), next('2', at(5), A, B)];
    const pairs = [
      [back('x', at(9), B, A), back('y', at(9, 1), B, A)],
      [next('x', at(9), B, C), back('y', at(9, 1), B, A)],
      [plain('x', at(9), 'end'), plain('y', at(9, 1), 'end')],
      [skip('x', at(9), C), skip('y', at(9, 1), C)],
      [
        replan('x', at(9), null, { item: B, minutes: 5 }),
        replan('y', at(9, 1), null, { item: B, minutes: 8 }),
      ],
    ];
    for (const pair of pairs) {
      for (const id of ['x', 'y']) {
        expect(deriveRun([...running, ...pair, undo('z', at(9, 4), id)])).toEqual(deriveRun(running));
      }
    }
  });

  test('R6: who undoes a press that came too late by minutes does not undo the one that counted', () => {
    const running = [start('1', at(0), A)];
    const late = [start('x', at(7), B), undo('y', at(7, 5), 'x')];
    expect(deriveRun([...running, ...late])).toEqual(deriveRun(running));
  });

  test('R6: going on, back and on again within seconds is three presses, undone one by one', () => {
    const presses = [start('1', at(0), A), next('2', at(5), A, B), back('3', at(5, 2), B, A)];
    const again = [...presses, next('4', at(5, 4), A, B)];
    expect(deriveRun([...again, undo('5', at(5, 6), '4')])).toEqual(deriveRun(presses));
  });

  test('R9: going back returns to the item, and the one that is left waits for its turn', () => {
    const state = deriveRun([start('1', at(0), A), next('2', at(10), A, B), back('3', at(12), B, A)]);
    expect(state).toMatchObject({ item: A, startedAt: at(12) });
    expect([A, B, C].map((item) => isOpen(state, item))).toEqual([false, true, true]);
    const on = deriveRun([
      start('1', at(0), A),
      next('2', at(10), A, B),
      back('3', at(12), B, A),
      next('4', at(15), A, B),
    ]);
    expect(on.waiting.size).toBe(0);
    expect(elapsedAt(on, at(16))).toBe(minutes(3));
  });

  test('R9: going back counts only while the item it leaves is live', () => {
    const running = [start('1', at(0), A), next('2', at(10), A, B), next('3', at(12), B, C)];
    expect(deriveRun([...running, back('4', at(13), B, A)])).toEqual(deriveRun(running));
  });

  test('R10: a skipped item stays open until it has its turn', () => {
    const skipped = [start('1', at(0), A), skip('2', at(1), B), skip('3', at(2), B)];
    expect([...deriveRun(skipped).skipped]).toEqual([[B, '2']]);
    expect(isOpen(deriveRun(skipped), B)).toBe(true);
    expect(deriveRun([...skipped, undo('4', at(3), '2')])).toEqual(deriveRun(skipped.slice(0, 1)));
    expect(deriveRun([...skipped, next('4', at(3), A, B)]).skipped.size).toBe(0);
  });

  test('R10: what is live or had time cannot be skipped', () => {
    const running = [start('1', at(0), A), next('2', at(5), A, B)];
    expect(deriveRun([...running, skip('3', at(6), A), skip('4', at(6), B)])).toEqual(deriveRun(running));
  });

  test('R11: two chairs who re-plan at once re-plan once, one after the other twice', () => {
    const first = replan('1', at(0), null, { item: A, minutes: -5 }, { item: B, minutes: 3 });
    const atOnce = replan('2', at(0, 1), null, { item: A, minutes: -5 });
    const after = replan('3', at(4), '1', { item: A, minutes: -2 });
    expect([...deriveRun([first, atOnce]).extended]).toEqual([
      [A, -5],
      [B, 3],
    ]);
    expect(deriveRun([first, atOnce, after])).toMatchObject({ lastReplan: '3' });
    expect(deriveRun([first, atOnce, after]).extended.get(A)).toBe(-7);
  });

  test('R12: chair and note-taker are with whom they were handed to last', () => {
    const first = [handOver('1', at(0), 'chair', 'mara'), handOver('2', at(1), 'note-taker', 'tomo')];
    expect(deriveRun(first)).toMatchObject({ chair: 'mara', noteTaker: 'tomo' });
    const later = [...first, handOver('3', at(2), 'chair', 'jonas')];
    expect(deriveRun(later).chair).toBe('jonas');
    expect(deriveRun([...later, undo('4', at(3), '3')]).chair).toBe('mara');
  });

  test('R13: a day that was ended the next morning ended when somebody says it did', () => {
    const day = [start('1', at(0), A), next('2', at(30), A, B)];
    const night = [plain('3', at(800), 'pause'), plain('4', at(810), 'resume'), plain('5', at(900), 'end')];
    const ended = deriveRun([...day, ...night, backdate('6', at(900), '5', at(90))]);
    expect(ended).toEqual({ ...deriveRun([...day, plain('5', at(90), 'end')]) });
    const again = [
      ...day,
      ...night,
      backdate('6', at(900), '5', at(90)),
      backdate('7', at(901), '5', at(95)),
    ];
    expect(deriveRun(again).done.get(B)?.end).toBe(at(95));
    expect(deriveRun([...again, undo('8', at(902), '7')])).toEqual(ended);
  });

  test('R13: corrected turns never change places, nor count from after the correction', () => {
    const day = [start('1', at(10), A), next('2', at(30), A, B), next('3', at(31), B, C)];
    const dated = (...corrections: RunEvent[]) =>
      deriveRun([...day, ...corrections]).stays.map(({ item, start: from }) => [item, from]);
    expect(dated(backdate('4', at(40), '3', at(5)))).toEqual([
      [A, at(10)],
      [B, at(30)],
      [C, at(30)],
    ]);
    expect(dated(backdate('4', at(40), '2', at(20)), backdate('5', at(41), '3', at(28)))).toEqual([
      [A, at(10)],
      [B, at(20)],
      [C, at(28)],
    ]);
    expect(dated(backdate('4', at(40), '1', at(15)), backdate('5', at(41), '3', at(50)))).toEqual([
      [A, at(15)],
      [B, at(30)],
      [C, at(41)],
    ]);
  });

  test('R13: the second of two presses at once holds up no correction, and takes one for the first', () => {
    const day = [
      start('1', at(0), A),
      next('2', at(30), A, B),
      next('2b', at(30, 1), A, B),
      plain('3', at(40), 'end'),
    ];
    const corrected = [...day, backdate('4', at(50), '2b', at(10)), backdate('5', at(51), '3', at(20))];
    expect(deriveRun(corrected).done.get(B)).toEqual({ start: at(10), end: at(20), spent: minutes(10) });
  });

  test('R15: a reset clears what its author saw, unless a colleague went on from it', () => {
    const reset = (...events: string[]) =>
      events.map((id) => ({ ...undo(`u${id}`, at(5), id), reset: true as const }));
    const running = [start('1', at(0), A), extend('2', at(1), A, 5)];
    const cleared = [...running, ...reset('1', '2')];
    expect(deriveRun(cleared)).toEqual(deriveRun([]));
    const anew = [start('3', at(6), A), next('4', at(9), A, B)];
    expect(deriveRun([...cleared, ...anew])).toEqual(deriveRun(anew));
    for (const unseen of [next('3', at(4), A, B), plain('3', at(30), 'end', A)])
      expect(deriveRun([...cleared, unseen])).toEqual(deriveRun([...running, unseen]));
    expect(pressTime(cleared, at(-60)), 'a clock that was put right since').toBe(at(-60));
  });

  test('keeps every stretch in which an item was live, with its pauses', () => {
    const state = deriveRun([
      start('1', at(0), A),
      plain('2', at(2), 'pause'),
      plain('3', at(5), 'resume'),
      next('4', at(10), A, B),
      back('5', at(12), B, A),
    ]);
    expect(state.stays).toEqual([
      { item: A, start: at(0), end: at(10), paused: minutes(3), begunBy: '1', endedBy: '4' },
      { item: B, start: at(10), end: at(12), paused: 0, begunBy: '4', endedBy: '5' },
      { item: A, start: at(12), end: null, paused: 0, begunBy: '5', endedBy: null },
    ]);
  });

  test('R1: a press is stamped after every press its author had seen', () => {
    const fast = start('1', at(9), A);
    expect(pressTime([fast], at(5))).toBe(at(9) + 1);
    expect(pressTime([fast], at(12))).toBe(at(12));
  });
});

const item = fc.constantFrom(A, B, C);
const minute = fc.integer({ min: -9, max: 9 });
const event = fc.nat(30).map((n) => `e${n}` as EventId);
const press: fc.Arbitrary<Press> = fc.oneof(
  fc.record({ type: fc.constantFrom('start' as const, 'skip' as const), item }),
  fc.record({
    type: fc.constantFrom('pause' as const, 'resume' as const, 'end' as const),
    from: fc.option(item),
  }),
  // Moving on is most of what is pressed.
  {
    weight: 3,
    arbitrary: fc.record({ type: fc.constantFrom('next' as const, 'back' as const), from: item, to: item }),
  },
  fc.record({ type: fc.constant('extend' as const), item, minutes: minute }),
  fc.record({
    type: fc.constant('replan' as const),
    after: fc.option(event),
    changes: fc.array(fc.record({ item, minutes: minute }), { maxLength: 3 }),
  }),
  fc.record({ type: fc.constant('backdate' as const), event, to: fc.nat(40 * 60).map((s) => at(0, s)) }),
  fc.record({ type: fc.constant('undo' as const), event }),
);
const log = fc
  .array(fc.tuple(press, fc.nat(40 * 60)), { maxLength: 30 })
  .map((list) => list.map(([what, second], index) => pressed(`e${index}`, at(0, second), what)));

describe('any log of presses', () => {
  test('gives one state in every order, and with copies', () => {
    fc.assert(
      fc.property(
        log.chain((l) =>
          fc.tuple(fc.constant(l), fc.shuffledSubarray([...l, ...l], { minLength: l.length * 2 })),
        ),
        ([list, mixed]) => {
          expect(deriveRun(mixed)).toEqual(deriveRun(list));
        },
      ),
      { numRuns: 500 },
    );
  });

  test('has stays that follow one another and add up to the time that was spent', () => {
    fc.assert(
      fc.property(log, fc.nat(60 * 60), (list, second) => {
        const state = deriveRun(list);
        const now = Math.max(at(0, second), ...list.map((each) => each.at)) as Instant;
        const spent = new Map([...state.done].map(([id, run]) => [id, run.spent as number]));
        if (state.item) spent.set(state.item, elapsedAt(state, now));
        const sums = new Map<string, number>();
        let last = 0;
        for (const { item: id, start: from, end, paused } of state.stays) {
          const until = end ?? state.pausedAt ?? now;
          expect(from).toBeGreaterThanOrEqual(last);
          expect(paused).toBeGreaterThanOrEqual(0);
          expect(until - from - paused).toBeGreaterThanOrEqual(0);
          sums.set(id, (sums.get(id) ?? 0) + until - from - paused);
          last = until;
        }
        expect(sums).toEqual(spent);
      }),
      { numRuns: 500 },
    );
  });

  test('is as it was before a press that counted and was undone at once', () => {
    fc.assert(
      fc.property(log, press, (list, what) => {
        fc.pre(what.type !== 'undo');
        const when = pressTime(list, at(50));
        const last = pressed('last', when, what);
        const before = deriveRun(list);
        fc.pre(!isDeepStrictEqual(deriveRun([...list, last]), before));
        const taken = undo('undo', (when + 1) as Instant, 'last');
        expect(deriveRun([...list, last, taken])).toEqual(before);
      }),
      { numRuns: 500 },
    );
  });
});
