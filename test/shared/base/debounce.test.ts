import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { debounce, throttle } from '../../../shared/base/debounce.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

test.each([
  ['debounce', debounce, [220]],
  ['throttle', throttle, [100, 220]],
])('%s joins calls that are 60 ms apart', (_name, create, expected) => {
  const runs: number[] = [];
  const call = create(() => runs.push(Date.now()), 100);
  for (let count = 0; count < 3; count += 1) {
    call();
    vi.advanceTimersByTime(60);
  }
  vi.runAllTimers();
  expect(runs).toEqual(expected);
});

test.each([debounce, throttle])(
  'a run can be cancelled, and scheduled again with another delay',
  (create) => {
    const runs: [number, boolean][] = [];
    const call = create(() => runs.push([Date.now(), call.isPending()]), 100);
    call();
    expect(call.isPending()).toBe(true);
    call.cancel();
    expect(call.isPending()).toBe(false);
    call.after(300);
    vi.runAllTimers();
    expect(runs).toEqual([[300, false]]);
  },
);
