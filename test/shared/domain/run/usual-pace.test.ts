import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { usualPace } from '../../../../shared/domain/run/usual-pace.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { extend, plain, start } from '../presses.ts';

/** What is known after items of 30 minutes that lasted so many. */
const paceAfter = (...lasted: readonly number[]) => paceOf(lasted, 0);

/** The same when each was given so many minutes more while it ran. */
function paceOf(lasted: readonly number[], given: number) {
  const items = lasted.map((_, i) => item(`i${i}`, { duration: '30' }));
  const presses = lasted.flatMap((length, i) => [
    start(`s${i}`, (i * 1e8) as Instant, `i${i}` as ItemId),
    extend(`x${i}`, (i * 1e8 + 1) as Instant, `i${i}` as ItemId, given),
    plain(`e${i}`, (i * 1e8 + length * 60_000) as Instant, 'end'),
  ]);
  return usualPace([day('d', items)], deriveRun(presses));
}

describe('the usual pace of a group', () => {
  test('is the plan, ten in a hundred either way, while nothing is known', () => {
    expect(paceAfter()).toEqual({ low: 0.9, likely: 1, high: 1.1 });
  });

  test('is learnt from what is over, and one item proves little', () => {
    expect(paceAfter(60)).toEqual({ low: 0.9, likely: 1, high: 1.1 });
    expect(paceAfter(1).likely, 'a quick welcome shortens nothing').toBe(1);
    expect(paceAfter(1, 1).likely).toBe(0.9);
    expect(paceAfter(39, 42, 45, 36, 42)).toEqual({ low: 1, likely: 1.2, high: 1.4 });
  });

  test('is not faster for items that were given less time and kept to it', () => {
    expect(paceOf([15, 15, 15, 15, 15], -15)).toEqual({ low: 1, likely: 1, high: 1 });
    expect(paceOf([45, 45, 45, 45, 45], 15), 'more time is time over').toMatchObject({ likely: 1.5 });
  });

  test('is never absurd, whatever happened', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(600), { maxLength: 12 }), (lasted) => {
        const { low, likely, high } = paceAfter(...lasted);
        expect(low).toBeGreaterThanOrEqual(0.5);
        expect(likely).toBeGreaterThanOrEqual(low);
        expect(high).toBeGreaterThanOrEqual(likely);
        expect(high).toBeLessThanOrEqual(2);
      }),
    );
  });
});
