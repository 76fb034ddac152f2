import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  CALLED_BEFORE,
  type Calls,
  callSpeakers,
  untilNextCall,
} from '../../../../../renderer/session/meeting/run/calls.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';
import { A, at, B } from '../../../../shared/domain/presses.ts';

const NONE: Calls = new Map();
const starts = (...list: readonly (readonly [ItemId, number])[]) =>
  new Map(list.map(([item, minute]) => [item, at(minute)] as const));

describe('speakers', () => {
  test('are called five minutes before their item, and not again while that holds', () => {
    const coming = starts([A, 30], [B, 50]);
    expect(callSpeakers(NONE, coming, at(24))).toBe(NONE);
    const calls = callSpeakers(NONE, coming, at(25));
    expect([...calls]).toEqual([[A, { start: at(30), isPutOff: false }]]);
    expect(callSpeakers(calls, starts([A, 32], [B, 52]), at(26))).toBe(calls);
  });

  test('are due for a call when the first item that is not yet near comes near', () => {
    const coming = starts([A, 30], [B, 50]);
    expect([24, 25, 45].map((minute) => untilNextCall(coming, at(minute)))).toEqual([
      at(1),
      at(20),
      Number.POSITIVE_INFINITY,
    ]);
  });

  test('are told when it comes later than they were told, and called once more', () => {
    const called = callSpeakers(NONE, starts([A, 30]), at(25));
    const putOff = callSpeakers(called, starts([A, 40]), at(26));
    expect(putOff.get(A)).toEqual({ start: at(40), isPutOff: true });
    expect(callSpeakers(putOff, starts([A, 41]), at(30))).toBe(putOff);
    expect(callSpeakers(putOff, starts([A, 41]), at(36)).get(A)).toEqual({ start: at(41), isPutOff: false });
  });

  test('hear nothing new each minute that the item before theirs runs over', () => {
    let calls = callSpeakers(NONE, starts([A, 30]), at(25));
    const first = calls;
    for (let minute = 26; minute < 60; minute += 1) {
      calls = callSpeakers(calls, starts([A, Math.max(30, minute)]), at(minute));
    }
    expect(calls).toBe(first);
  });

  test('have been called when their turn comes, however the day went', () => {
    const moves = fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 30 });
    fc.assert(
      fc.property(moves, (delays) => {
        let [calls, now, start] = [NONE, 0, 10];
        for (const delay of [...delays, ...Array(60).fill(0)]) {
          now += 1;
          start = Math.max(now, start + (delay > 15 ? delay : 0));
          calls = callSpeakers(calls, starts([A, start]), at(now));
        }
        const told = calls.get(A);
        expect(told?.isPutOff === false || start - now > CALLED_BEFORE / 60_000).toBe(true);
      }),
    );
  });
});

test('a start that is there already is called at once', () => {
  expect(callSpeakers(NONE, new Map([[A, 0 as Instant]]), 1 as Instant).get(A)?.isPutOff).toBe(false);
});
