import { afterEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { preventFreezing } from '../../../../../renderer/session/meeting/run/prevent-freezing.ts';
import type { Meeting } from '../../../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../../../shared/domain/run/run-event.ts';
import { A, at, plain, start } from '../../../../shared/domain/presses.ts';
import { testWithLocks } from '../../../../support/web-locks.ts';

afterEach(() => void vi.unstubAllGlobals());

function openWindow(...run: readonly RunEvent[]) {
  const meeting = createStore(() => ({ run }) as Meeting);
  const press = (event: RunEvent) => meeting.setState(({ run }) => ({ run: [...run, event] }));
  return { press, close: preventFreezing(meeting) };
}

const holders = async (): Promise<number | undefined> => (await navigator.locks.query()).held?.length;

testWithLocks(
  'a window holds a lock from the start of a meeting, through its pauses, to its end',
  async () => {
    const { press } = openWindow();
    expect(await holders()).toBe(0);
    press(start('1', at(0), A));
    await expect.poll(holders).toBe(1);
    press(plain('2', at(1), 'pause'));
    await navigator.locks.query();
    expect(await holders()).toBe(1);
    press(plain('3', at(2), 'end'));
    await expect.poll(holders).toBe(0);
  },
);

testWithLocks('two windows hold the lock at once, and each gives it up when its meeting closes', async () => {
  const windows = [1, 2].map(() => openWindow(start('1', at(0), A)));
  await expect.poll(holders).toBe(2);
  for (const { close } of windows) close();
  await expect.poll(holders).toBe(0);
});

test('a meeting runs on plain HTTP, which has no locks', () => {
  vi.stubGlobal('navigator', {});
  expect(() => openWindow(start('1', at(0), A)).close()).not.toThrow();
});
