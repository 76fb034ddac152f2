import { once } from 'node:events';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { MISSED_PINGS, withLock } from '../../../renderer/storage/window-lock.ts';
import { testWithLocks } from '../../support/web-locks.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => void vi.useRealTimers());

testWithLocks.each([undefined, () => 'busy'])(
  'a lock is taken from a window that does not answer (%#)',
  async (ifBusy) => {
    const channel = new BroadcastChannel('frozen');
    const frozen = navigator.locks.request('frozen', () => new Promise(() => {})).catch(({ name }) => name);
    const waiting = withLock('frozen', async () => 'ran', { ifBusy });
    await once(channel, 'message');
    channel.close();
    vi.advanceTimersByTime(MISSED_PINGS * 1_000);
    expect([await waiting, await frozen]).toEqual(['ran', 'AbortError']);
  },
);

testWithLocks('a window that answers keeps its lock however long it works', async () => {
  const work = new EventTarget();
  const first = withLock('busy', (stolen) => once(work, 'done').then(() => stolen.aborted));
  const next = vi.fn(async () => 'ran');
  const second = withLock('busy', next);
  for (let ping = 0; ping < 3 * MISSED_PINGS; ping += 1) {
    expect(await withLock('busy', next, { ifBusy: () => 'busy' })).toBe('busy');
    vi.advanceTimersByTime(1_000);
  }
  expect(next).not.toHaveBeenCalled();
  work.dispatchEvent(new Event('done'));
  expect([await first, await second]).toEqual([false, 'ran']);
});

testWithLocks('a window that wakes finds that its lock was stolen', async () => {
  const held = withLock('stolen', (stolen) => once(stolen, 'abort').then(() => 'told'));
  await withLock('stolen', async () => {}, { ifBusy: () => {} });
  await navigator.locks.request('stolen', { steal: true }, () => {});
  expect(await held).toBe('told');
});
