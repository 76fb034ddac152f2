import { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createDialer } from '../../../electron/peer/dialer.ts';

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
