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

test('a page whose tasks run well before the next key is not strained, even after one long task', () => {
  press(100, 90);
  expect(strain.isStrained()).toBe(false);
  press(10, 50);
  press(1, 2_000);
  expect([strain.isStrained(), strain.strainedWait(now)]).toEqual([false, 0]);
});

test('a page that runs no task at all is strained after five keys', () => {
  for (let key = 0; key < 5; key += 1) {
    now += 125;
    strain.gaugeKey();
  }
  expect([now, now - 300, now - 500].map(strain.strainedWait)).toEqual([400, 100, 0]);
});

test('the strain outlasts the relief that batches bring, and ends when the page keeps up or the typing stops', () => {
  press(12, 120);
  press(80, 60);
  expect(strain.isStrained()).toBe(true);
  press(32, 10);
  expect(strain.isStrained()).toBe(false);
  press(12, 120);
  expect(strain.isStrained()).toBe(true);
  now += 3_000;
  expect(strain.isStrained()).toBe(false);
});
