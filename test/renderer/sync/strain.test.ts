import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';

let now = 0;
let strain: typeof import('../../../renderer/sync/strain.ts');

beforeEach(async () => {
  strain = await import('../../../renderer/sync/strain.ts');
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks().resetModules());
});

/** Eight keys a second, each of whose tasks runs after so many milliseconds. */
function press(keys: number, waitMs: number): void {
  for (let key = 0; key < keys; key += 1) {
    strain.gaugeKey();
    now += waitMs;
    vi.runAllTimers();
    now += Math.max(0, 125 - waitMs);
  }
}

test('a page whose tasks run within three frames of a key is not strained, even after one long task', () => {
  press(100, 50);
  expect(strain.strainedWait(now)).toBe(0);
  press(10, 5);
  press(1, 2_000);
  expect(strain.strainedWait(now)).toBe(0);
});

test('a page that runs no task at all has batches of 400 ms after a second of typing', () => {
  for (let key = 0; key < 8; key += 1) {
    now += 125;
    strain.gaugeKey();
  }
  expect([now, now - 300, now - 500].map(strain.strainedWait)).toEqual([400, 100, 0]);
});

test('batches grow with the wait, and end when the page keeps up or the typing stops', () => {
  press(80, 80);
  expect(strain.strainedWait(now)).toBeCloseTo(100);
  press(80, 120);
  expect(strain.strainedWait(now)).toBeCloseTo(300);
  press(4, 10);
  expect(strain.strainedWait(now)).toBe(0);
  press(80, 120);
  now += 1_000;
  expect(strain.strainedWait(now)).toBe(0);
});
