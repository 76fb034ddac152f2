import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { watchPhases } from '../../../../../renderer/session/meeting/run/watch-phases.ts';
import type { Meeting } from '../../../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../../../shared/domain/run/run-event.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';
import { A, at, extend, plain, start } from '../../../../shared/domain/presses.ts';
import { day, item } from '../../../features/plan/builders.ts';

beforeEach(() => {
  vi.useFakeTimers({ now: at(0) });
});
afterEach(() => {
  vi.useRealTimers();
});

/** One item of 30 minutes, begun at minute 0, and what is told of it as "minute phase". */
function watch(...log: readonly RunEvent[]) {
  const days = [day('d', [item('a', { duration: '30' })])];
  const meeting = createStore(
    () => ({ meta: { timeZone: 'UTC' }, days, run: [start('1', at(0), A), ...log] }) as unknown as Meeting,
  );
  const told: string[] = [];
  const now = () => Date.now() as Instant;
  const off = watchPhases(meeting, now, ({ phase }) => told.push(`${Math.floor(now() / 60_000)} ${phase}`));
  const press = (event: RunEvent) => meeting.setState(({ run }) => ({ run: [...run, event] }));
  return { told, press, off, pass: (minutes: number) => vi.advanceTimersByTime(minutes * 60_000) };
}

test('each phase is told as it begins', () => {
  const { told, pass } = watch();
  pass(60);
  expect(told).toEqual(['25 wrap-up', '29 last-minute', '30 over']);
});

test('a pause puts them off, and added minutes bring them again', () => {
  const { told, press, pass } = watch();
  pass(20);
  press(plain('2', at(20), 'pause'));
  pass(10);
  press(plain('3', at(30), 'resume'));
  pass(6);
  press(extend('4', at(36), A, 10));
  pass(10);
  expect(told).toEqual(['35 wrap-up', '36 on-time', '45 wrap-up']);
});

test('nothing is told of what was so before, nor after it is disposed', () => {
  const { told, pass, off } = watch();
  off();
  pass(60);
  expect(told).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
});

test('a phase that began during a sleep is told soon after it', () => {
  const { told } = watch();
  vi.setSystemTime(at(31));
  vi.advanceTimersByTime(10_000);
  expect(told).toEqual(['31 over']);
});
