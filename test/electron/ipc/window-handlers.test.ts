import type { BrowserWindow, WebContents } from 'electron';
import { expect, test } from 'vitest';
import { windowHandlers } from '../../../electron/ipc/window-handlers.ts';

test('the icon of the window that asks shows how much of the item is over', async () => {
  const shown: unknown[] = [];
  const window = {
    setProgressBar: (part: number, { mode }: { mode: string }) => shown.push([part, mode]),
  } as unknown as BrowserWindow;
  const unused = () => {
    throw new Error('Not part of this');
  };
  const handlers = windowHandlers({
    openLink: unused,
    readTitle: unused,
    guardOf: unused,
    keepAwake: unused,
    openTimer: unused,
    confirmMiniTimer: unused,
    windowOf: () => window,
  });
  const sender = {} as WebContents;
  await handlers['window:show-progress']({ part: 0.25, state: 'running' }, sender);
  await handlers['window:show-progress']({ part: 1, state: 'over' }, sender);
  await handlers['window:show-progress'](null, sender);
  expect(shown).toEqual([
    [0.25, 'normal'],
    [1, 'error'],
    [-1, 'normal'],
  ]);
});
