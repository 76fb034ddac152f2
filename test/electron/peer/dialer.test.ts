import { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createDialer } from '../../../electron/peer/dialer.ts';
import { PUNCH_DEFERRED } from '../../../electron/peer/random-punches.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Two sockets wait for a computer that is switched off. */
function waitForAbsent() {
  const world = { isOn: false, dials: 0, searches: 0, served: [] as string[] };
  const dialer = createDialer(() => {});
  dialer.use({
    dial(_, search) {
      world.dials += 1;
      world.searches += Number(search);
      const stream = Object.assign(new EventEmitter(), { destroy: () => {} });
      setTimeout(() => stream.emit(world.isOn ? 'open' : 'close'), 100);
      return stream as unknown as Duplex;
    },
  });
  const cancels = ['signal', 'sync'].map((route) =>
    dialer.request('ab', route === 'sync', () => world.served.push(route)),
  );
  return { world, cancels };
}

test('a computer that is away for an hour is rarely searched for, and is found within seconds of its return', () => {
  const { world } = waitForAbsent();
  vi.advanceTimersByTime(3_600_000);
  expect(world.searches).toBeLessThan(40);
  expect(world.dials).toBeLessThan(1_200);
  world.isOn = true;
  vi.advanceTimersByTime(4_000);
  expect(world.served).toEqual(['sync', 'signal']);
});

test('dialling ends when nobody waits', () => {
  for (const cancel of waitForAbsent().cancels) cancel();
  vi.advanceTimersByTime(10_000);
  expect(vi.getTimerCount()).toBe(0);
});

const deferrals = (count: number): string[] => Array(count).fill(PUNCH_DEFERRED);

test.each([
  ['a wait for a turn to punch', null, ['PEER_NOT_FOUND', ...deferrals(20)]],
  ['one failed punch between waits', null, [...deferrals(3), 'HOLEPUNCH_ABORTED', ...deferrals(3)]],
  ['a second failed punch', 'no-route', [1, 2].flatMap(() => ['HOLEPUNCH_ABORTED', ...deferrals(3)])],
  ['a turn that never comes', 'no-route', deferrals(310)],
])('after %s the reported failure is %s', (_, expected, codes) => {
  const onFailure = vi.fn();
  const dialer = createDialer(onFailure);
  dialer.use({
    dial() {
      const [stream, code] = [new EventEmitter(), codes.shift()];
      if (code) setTimeout(() => stream.emit('error', { code }) && stream.emit('close'));
      return stream as Duplex;
    },
  });
  dialer.request('ab', true, () => {});
  vi.runAllTimers();
  expect(codes).toEqual([]);
  expect(onFailure).toHaveBeenLastCalledWith('ab', expected);
});
