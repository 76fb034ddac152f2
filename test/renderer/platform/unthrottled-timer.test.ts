import { afterEach, expect, test, vi } from 'vitest';
import type { TimerRequest } from '../../../renderer/platform/timer-worker.ts';
import { testPage } from '../session/test-session.ts';

afterEach(() => void vi.useRealTimers());

/** A fresh page whose workers answer only when the test says so. */
async function startPage() {
  const workers: FakeWorker[] = [];
  class FakeWorker {
    readonly requests: TimerRequest[] = [];
    readonly terminate = vi.fn();
    onmessage = (_: { data: number }): void => {};
    onerror = (): void => {};
    constructor() {
      workers.push(this);
    }
    postMessage(request: TimerRequest): void {
      this.requests.push(request);
    }
    answerAll(): void {
      for (const { id } of this.requests.splice(0)) this.onmessage({ data: id });
    }
  }
  const { hide } = testPage();
  vi.stubGlobal('Worker', FakeWorker);
  vi.resetModules();
  const { setUnthrottledTimer } = await import('../../../renderer/platform/unthrottled-timer.ts');
  vi.useFakeTimers();
  return { hide, workers, setTimer: setUnthrottledTimer, fired: vi.fn() };
}

test('a visible page keeps its timers itself and starts no worker', async () => {
  const { workers, setTimer, fired } = await startPage();
  setTimer(fired, 1_000);
  vi.advanceTimersByTime(1_000);
  expect([fired.mock.calls.length, workers.length]).toEqual([1, 0]);
});

test('a page that is hidden gives the worker what is left of each timer, and all later ones', async () => {
  const { hide, workers, setTimer, fired } = await startPage();
  setTimer(fired, 1_000);
  vi.advanceTimersByTime(400);
  hide();
  setTimer(fired, 5_000);
  expect(workers.map(({ requests }) => requests.map(({ ms }) => ms))).toEqual([[600, 5_000]]);
  workers[0]?.answerAll();
  expect(fired).toHaveBeenCalledTimes(2);
  expect(vi.getTimerCount()).toBe(0);
});

test('a timer fires once although both sides keep it, and never after it is cancelled', async () => {
  const { hide, workers, setTimer, fired } = await startPage();
  hide();
  setTimer(() => fired('kept'), 1_000);
  setTimer(() => fired('cancelled'), 1_000)();
  vi.advanceTimersByTime(1_000);
  workers[0]?.answerAll();
  expect(fired.mock.calls).toEqual([['kept']]);
});

test('timers still fire when the worker does not load, and it is tried again only after a while', async () => {
  const { hide, workers, setTimer, fired } = await startPage();
  hide();
  setTimer(fired, 1_000);
  workers[0]?.onerror();
  setTimer(fired, 1_000);
  setTimer(fired, 90_000);
  vi.advanceTimersByTime(60_000);
  expect([fired.mock.calls.length, workers.length]).toEqual([2, 1]);
  setTimer(fired, 1_000);
  expect(workers[1]?.requests.map(({ ms }) => ms)).toEqual([30_000, 1_000]);
});

test('timers still fire where a worker cannot be created', async () => {
  const { hide, setTimer, fired } = await startPage();
  vi.stubGlobal('Worker', undefined);
  hide();
  setTimer(fired, 1_000);
  vi.advanceTimersByTime(1_000);
  expect(fired).toHaveBeenCalledOnce();
});
