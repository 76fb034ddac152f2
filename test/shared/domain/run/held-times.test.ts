import { expect, test } from 'vitest';
import { minuteOf } from '../../../../shared/domain/run/held-times.ts';
import type { Instant } from '../../../../shared/domain/time.ts';

test.each([0, 1, 59])('second %i belongs to the minute that a clock shows', (second) => {
  expect(minuteOf(Date.UTC(2026, 2, 12, 14, 20, second) as Instant)).toBe(Date.UTC(2026, 2, 12, 14, 20));
});
