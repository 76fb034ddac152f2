import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TokenBucket } from '../../../shared/base/token-bucket.ts';

test('a token bucket gives its capacity at once, and then its rate', () => {
  let now = 0;
  const bucket = new TokenBucket(3, 2, () => now);
  const taken = [0, 0, 0, 0, 400, 500, 501].map((time) => {
    now = time;
    return bucket.take();
  });
  expect(taken).toEqual([true, true, true, false, false, true, false]);
  now = 1_900;
  expect(bucket.isFull()).toBe(false);
  now = 3_000;
  expect([bucket.take(4), bucket.isFull()]).toEqual([false, true]);
});

test('a token bucket never gives more over any time than its capacity and its rate', () => {
  const gaps = fc.array(fc.integer({ min: 0, max: 500 }), { minLength: 1, maxLength: 200 });
  fc.assert(
    fc.property(gaps, (waits) => {
      let now = 0;
      const bucket = new TokenBucket(10, 20, () => now);
      let taken = 0;
      for (const wait of waits) {
        now += wait;
        if (bucket.take()) taken += 1;
        expect(taken).toBeLessThanOrEqual(10 + (now * 20) / 1_000 + 1e-6);
      }
    }),
  );
});
