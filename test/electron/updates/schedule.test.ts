import { CancellationToken, type UpdateCheckResult } from 'electron-updater';
import { afterEach, expect, test, vi } from 'vitest';
import { updateFeed } from '../../../build/scripts/update-feed.ts';
import { createUpdates } from '../../../electron/updates/updates.ts';

const HOUR = 3_600_000;
afterEach(() => void vi.useRealTimers());

/** Its downloads never finish. */
function setUp(state: { automatic: boolean; running: boolean }, isUpdateAvailable: boolean) {
  vi.useFakeTimers();
  const updater = {
    checkForUpdates: vi.fn(
      async () =>
        ({
          isUpdateAvailable,
          updateInfo: { version: '2.0.0' },
          cancellationToken: new CancellationToken(),
        }) as UpdateCheckResult,
    ),
    downloadUpdate: vi.fn((token = new CancellationToken()) => token.createPromise(() => {})),
    quitAndInstall: vi.fn(),
  };
  const updates = createUpdates({
    load: async () => updater,
    isAutomatic: () => state.automatic,
    isMeetingRunning: () => state.running,
    onChange: () => {},
    report: () => {},
  });
  const change = async (patch: Partial<typeof state>, wait = 0): Promise<string> => {
    Object.assign(state, patch);
    updates.reconcile();
    await vi.advanceTimersByTimeAsync(wait);
    return updates.status().phase;
  };
  return { updater, updates, change };
}

test('checks every six hours, but not when switched off or during a meeting', async () => {
  const { updater, change } = setUp({ automatic: false, running: false }, false);
  await change({}, 24 * HOUR);
  await change({ automatic: true, running: true }, 24 * HOUR);
  expect(updater.checkForUpdates).not.toHaveBeenCalled();
  expect(await change({ running: false }, 13 * HOUR)).toBe('current');
  expect(updater.checkForUpdates).toHaveBeenCalledTimes(3);
});

test.each([{ running: true }, { automatic: false }])(
  '%o cancels a download, which starts again later',
  async (patch) => {
    const { updater, updates, change } = setUp({ automatic: true, running: false }, true);
    expect(await change({})).toBe('downloading');
    updates.install();
    expect(await change(patch)).toBe('idle');
    expect(await change({ automatic: true, running: false })).toBe('downloading');
    expect(updater.quitAndInstall).not.toHaveBeenCalled();
  },
);

test('a build takes only an https feed', () => {
  expect(updateFeed('')).toBeNull();
  expect(updateFeed('https://updates.invalid/')).toMatchObject({ url: 'https://updates.invalid/' });
  for (const url of ['http://updates.invalid/', 'updates']) expect(() => updateFeed(url)).toThrow('https');
});
