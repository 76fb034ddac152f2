// Node stands in for Electron: each script does what the app, or Chromium, does in that situation.
import { dirname } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { runElectron, WINDOW_WITHIN_MS } from '../../build/scripts/run-electron.ts';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';

const SHOW = `if (process.env.${LAUNCHER.variable}) console.log('${LAUNCHER.line}');`;

function run(
  script: string,
  platform?: NodeJS.Platform,
): { end: ReturnType<typeof runElectron>; printed: () => string } {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  return {
    end: runElectron(process.execPath, ['-e', script], platform),
    printed: () => write.mock.calls.map(([text]) => text).join(''),
  };
}

afterEach(() => {
  vi.useRealTimers().unstubAllEnvs();
  vi.restoreAllMocks();
});

test.each([
  'FATAL:setuid_sandbox_host.cc(166)] The SUID sandbox helper binary was found, but is not configured correctly.',
  'FATAL:zygote_host_impl_linux.cc(128)] No usable sandbox!',
])('a forbidden sandbox becomes one line with the remedy: %s', async (fatal) => {
  const { end, printed } = run(`console.error('${fatal}'); process.exitCode = 133`);
  expect(await end).toEqual({
    failure: expect.stringMatching(/^[^\n]*sandbox; .*sudo chown root .*chmod 4755 '.*chrome-sandbox'$/),
  });
  expect(JSON.stringify(await end)).not.toContain('no-sandbox');
  expect(printed()).toBe('');
});

const GPU_CRASH = `console.error("FATAL:gpu_data_manager_impl_private.cc:417] GPU process isn't usable. Goodbye."); process.exitCode = 3`;

test('on Windows, an unusable GPU process is told with its likely cause and the cure', async () => {
  const { end, printed } = run(GPU_CRASH, 'win32');
  expect(await end).toEqual({ failure: expect.stringMatching(/^[^\n]*leaves permissions behind[^\n]*$/) });
  expect(await end).toEqual({
    failure: expect.stringContaining(
      `run: icacls "${dirname(process.execPath)}" /grant "*S-1-15-2-2:(OI)(CI)(RX)"`,
    ),
  });
  expect(printed()).toContain("GPU process isn't usable");
});

test('that advice is not given on other systems, nor once the app has run', async () => {
  expect(await run(GPU_CRASH, 'linux').end).toEqual({ failure: 'Electron could not start here, see above' });
  expect(await run(`${SHOW} ${GPU_CRASH}`, 'win32').end).toEqual({ exitCode: 3 });
});

test('another failure before the window is passed on in its own words', async () => {
  const { end, printed } = run("console.error('libgtk-3.so.0 is missing'); process.exitCode = 127");
  expect(await end).toEqual({ failure: 'Electron could not start here, see above' });
  expect(printed()).toContain('libgtk-3.so.0 is missing');
});

test('a binary that cannot be run is a failure', async () => {
  expect(await runElectron(`${process.execPath}-gone`, [])).toEqual({
    failure: expect.stringContaining('ENOENT'),
  });
});

test('an app that shows no window is ended', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { end } = run('setInterval(() => {}, 1000)');
  vi.advanceTimersByTime(WINDOW_WITHIN_MS);
  expect(await end).toEqual({ failure: 'Electron did not show the app within 45 s' });
});

test('an app that has shown its window runs on past the deadline, and its exit code is ours', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(console, 'log').mockImplementation(() => void vi.advanceTimersByTime(WINDOW_WITHIN_MS));
  expect(await run(`${SHOW} console.log('later'); process.exitCode = 3`).end).toEqual({ exitCode: 3 });
  expect(console.log).toHaveBeenCalledExactlyOnceWith('later');
});

test('Electron does not inherit the order to run as Node', async () => {
  vi.stubEnv('ELECTRON_RUN_AS_NODE', '1');
  const { end } = run(`${SHOW} process.exitCode = 'ELECTRON_RUN_AS_NODE' in process.env ? 1 : 0`);
  expect(await end).toEqual({ exitCode: 0 });
});

test('a second start, which hands over to the running app, is no failure', async () => {
  expect(await run('').end).toEqual({ exitCode: 0 });
});
