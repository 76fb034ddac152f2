import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createTicker } from '../../../../../renderer/session/meeting/run/ticker.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';

const now = () => Date.now() as Instant;

beforeEach(() => {
  vi.useFakeTimers({ now: 10_300 });
});
afterEach(() => {
  vi.useRealTimers();
});

test('looks once a second, just as a second of what is counted begins', () => {
  const ticker = createTicker(now);
  const ticks: number[] = [];
  const off = ticker.subscribe(() => ticks.push(ticker.read()));
  vi.advanceTimersByTime(2_000);
  ticker.countFrom(9_950 as Instant);
  vi.advanceTimersByTime(2_000);
  off();
  vi.advanceTimersByTime(2_000);
  expect(ticks).toEqual([11_000, 12_000, 12_300, 12_950, 13_950]);
});

test('a timer that is early by a moment is followed by one that is on time', () => {
  let early = 0;
  const ticker = createTicker(() => (Date.now() - early) as Instant);
  const ticks: number[] = [];
  ticker.subscribe(() => ticks.push(ticker.read()));
  early = 1;
  vi.advanceTimersByTime(701);
  expect(ticks).toEqual([10_999, 11_000]);
});
