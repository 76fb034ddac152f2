// A Wayland desktop without a screen, and the windows on it as the compositor sees them.
import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { onTestFinished, vi } from 'vitest';
import { temporaryFolder } from './desktop.ts';

export const SCREEN = { width: 1366, height: 768 };

/** In pixels of the screen, with the shadow that the window draws around itself. */
export interface SeenWindow {
  readonly title: string;
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

const VIEW =
  /top-level window '(.*)'.*\n(?:.*\n)??\s*position: \((-?\d+), (-?\d+)\) -> \((-?\d+), (-?\d+)\)/g;

/** Programs that start during the test connect to it. Returns a function that lists its windows. */
export async function startWeston(program: string): Promise<() => Promise<readonly SeenWindow[]>> {
  const folder = temporaryFolder();
  const desktop = { XDG_RUNTIME_DIR: folder, WAYLAND_DISPLAY: 'quorum', XDG_SESSION_TYPE: 'wayland' };
  for (const [name, value] of Object.entries({ ...desktop, DISPLAY: undefined })) vi.stubEnv(name, value);
  const weston = spawn(
    program,
    [
      ...['--backend=headless-backend.so', '--use-pixman', '--no-config', '--idle-time=0', '--debug'],
      ...['--socket=quorum', `--width=${SCREEN.width}`, `--height=${SCREEN.height}`],
    ],
    { stdio: 'ignore' },
  );
  const ended = new Promise((resolve) => weston.once('exit', resolve));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    weston.kill();
    await ended;
  });
  await vi.waitUntil(() => existsSync(join(folder, 'quorum')), 60_000);
  return async () => {
    const { stdout } = await promisify(execFile)('weston-debug', ['scene-graph']);
    return [...stdout.matchAll(VIEW)].map(([, title = '', ...edges]) => {
      const [left = 0, top = 0, right = 0, bottom = 0] = edges.map(Number);
      return { title, left, top, right, bottom };
    });
  };
}
