import { expect, onTestFinished, test, vi } from 'vitest';
import { scheduleCopies } from '../../../../renderer/storage/safety/copy-schedule.ts';

function start() {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const seconds: number[] = [];
  const schedule = scheduleCopies(() => seconds.push(Date.now() / 1_000));
  const wait = (time: number) => vi.advanceTimersByTime(time * 1_000);
  const type = (time: number) => {
    for (let second = 0; second < time; second++) {
      schedule.changed();
      wait(1);
    }
  };
  return { schedule, seconds, wait, type };
}

test('typing without a pause is copied often at first, and then once a minute', () => {
  const { seconds, type } = start();
  type(240);
  expect(seconds).toEqual([2, 6, 14, 30, 60, 92, 120, 180, 240]);
});

test('late in a visit, a pause brings one copy', () => {
  const { seconds, type, wait } = start();
  type(191);
  wait(40);
  expect(seconds.slice(-2)).toEqual([180, 193]);
});

test('late in a visit, a new meeting is copied as early as the first', () => {
  const { schedule, seconds, type } = start();
  type(190);
  schedule.added();
  type(10);
  expect(seconds.slice(-3)).toEqual([180, 192, 196]);
});

test('a series that arrives meeting by meeting is copied once', () => {
  const { schedule, seconds, wait } = start();
  for (let meeting = 0; meeting < 20; meeting++) {
    schedule.added();
    wait(1);
  }
  wait(10);
  expect(seconds).toEqual([21]);
});

test('nothing is copied after the library has closed', () => {
  const { schedule, seconds, wait } = start();
  schedule.changed();
  schedule.stop();
  wait(120);
  expect(seconds).toEqual([]);
});
