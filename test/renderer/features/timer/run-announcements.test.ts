import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { announceRun } from '../../../../renderer/features/timer/run-announcements.ts';
import type { Meeting } from '../../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { A, at, B, back, extend, next, plain, skip, start, undo } from '../../../shared/domain/presses.ts';
import { day, item } from '../plan/builders.ts';

beforeEach(() => void vi.useFakeTimers({ now: at(0) }));
afterEach(() => void vi.useRealTimers());

const agenda = (title = 'News') => [
  day('d', [
    item('a', { title, duration: '30' }),
    item('b', { title: 'Budget', duration: '1' }),
    item('c', { title: 'Salaries', duration: '10' }),
  ]),
];

/** `heard` returns what was said since it was last called. */
function listen(...run: readonly RunEvent[]) {
  const meeting = createStore(
    () => ({ meta: { timeZone: 'UTC' }, days: agenda(), run }) as unknown as Meeting,
  );
  const said: string[] = [];
  const stop = announceRun(meeting, {
    now: () => Date.now() as Instant,
    say: (words) => said.push(words),
  });
  const heard = () => said.splice(0);
  const press = (...events: RunEvent[]) => {
    meeting.setState((now) => ({ run: [...now.run, ...events] }));
    return heard();
  };
  const pass = (minutes: number) => {
    vi.advanceTimersByTime(minutes * 60_000);
    return heard();
  };
  return { meeting, heard, press, pass, stop };
}

test('each press that changes the item or the timer is said once', () => {
  const { heard, press, pass } = listen();
  expect(heard()).toEqual([]);
  expect(press(start('1', at(0), A))).toEqual(['Current item: News. 30 minutes left of 30.']);
  expect(pass(10)).toEqual([]);
  expect(press(plain('2', at(10), 'pause'))).toEqual(['Timer paused. 20 minutes left of 30.']);
  pass(1);
  expect(press(plain('3', at(11), 'resume'))).toEqual(['Timer resumed. 20 minutes left of 30.']);
  expect(press(extend('4', at(11), A, 5))).toEqual(['25 minutes left of 35.']);
  expect(press(next('5', at(11), A, B))).toEqual(['Current item: Budget. 1 minute left of 1.']);
  expect(press(back('6', at(11), B, A))).toEqual(['Current item: News. 25 minutes left of 35.']);
  expect(press(plain('7', at(11), 'end'))).toEqual(['Meeting ended.']);
  expect(press(undo('8', at(11), '7'))).toEqual(['Current item: News. 25 minutes left of 35.']);
});

test('undoing the start says that the meeting has not started', () => {
  const { heard, press } = listen(start('1', at(0), A));
  heard();
  expect(press(undo('2', at(0), '1'))).toEqual(['Not started.']);
});

test('opening a meeting says what is running, and nothing if it has ended', () => {
  const begun = start('1', at(0), A);
  expect(listen(begun, plain('2', at(0), 'pause')).heard()).toEqual([
    'Current item: News. Timer paused. 30 minutes left of 30.',
  ]);
  expect(listen(begun, plain('2', at(0), 'end')).heard()).toEqual([]);
});

test('time that runs out is said three times, and again after minutes were added', () => {
  const { heard, press, pass, stop } = listen(start('1', at(0), A));
  heard();
  expect(pass(31)).toEqual(['5 minutes left.', '1 minute left.', 'Over time.']);
  expect(press(extend('2', at(31), A, 2))).toEqual(['1 minute left of 32.']);
  expect(pass(2)).toEqual(['Over time.']);
  stop();
  expect(press(plain('3', at(33), 'end'))).toEqual([]);
});

test('presses that arrive together are said as their result', () => {
  const { press } = listen();
  expect(press(start('1', at(0), B), next('2', at(0), B, A), next('3', at(0), B, A))).toEqual([
    'Current item: News. 30 minutes left of 30.',
  ]);
});

test('a colleague who types a title or skips a later item is not announced', () => {
  const { meeting, heard, press } = listen(start('1', at(0), A));
  heard();
  meeting.setState({ days: agenda('News and') });
  expect(press(skip('2', at(0), B))).toEqual([]);
});
