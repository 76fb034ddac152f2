// Runs the desktop app for `npm start` and `quorum`, and finds out whether its page ever ran.
import { type ChildProcess, spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { LAUNCHER } from '../../shared/ipc/launcher.ts';

/** `failure` completes "because ...": the page never ran, and Electron has ended. */
export type ElectronEnd = { readonly exitCode: number } | { readonly failure: string };

/** A first start on a slow disk with a virus scanner included. */
export const WINDOW_WITHIN_MS = 45_000;
/** For the last output of a process that has ended. Its helper processes may hold the pipe open for longer. */
const DRAIN_MS = 500;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** What Chromium prints where it may neither create user namespaces nor use its setuid helper. */
const NO_SANDBOX = /SUID sandbox helper|No usable sandbox|Failed to move to new namespace/;
/** What Chromium prints when its GPU process keeps crashing, as on Windows when its sandbox may not read Electron's files. */
const NO_GPU_PROCESS = /GPU process isn't usable/;

export async function runElectron(
  path: string,
  args: readonly string[],
  platform: NodeJS.Platform = process.platform,
): Promise<ElectronEnd> {
  // VS Code sets this variable for its extensions, and Electron would then run the app as a Node script.
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: undefined, [LAUNCHER.variable]: '1' };
  const child = spawn(path, args, { env, stdio: ['inherit', 'pipe', 'pipe'] });
  let outcome: 'shown' | 'stopped' | 'overdue' | null = null;
  let hasWindow = false;
  /** Held back until the window is there, so that a known failure can be told in plain words instead. */
  let errors = '';
  const printErrors = (): void => {
    if (errors) process.stderr.write(errors);
    errors = '';
  };
  const overdue = setTimeout(() => {
    outcome ??= 'overdue';
    // It holds no work without a page, and would make the next start hand over to it.
    if (outcome === 'overdue') child.kill('SIGKILL');
  }, WINDOW_WITHIN_MS);
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
    if (outcome === 'shown') printErrors();
  });
  createInterface(child.stdout).on('line', (line) => {
    if (line === LAUNCHER.opening) hasWindow = true;
    else if (line !== LAUNCHER.line) console.log(line);
    else {
      outcome ??= 'shown';
      printErrors();
    }
  });
  const stop = (): void => {
    outcome ??= 'stopped';
    child.kill();
  };
  for (const signal of SIGNALS) process.once(signal, stop);
  const end = await ended(child);
  for (const signal of SIGNALS) process.off(signal, stop);
  clearTimeout(overdue);

  if (outcome === null && end !== 0 && NO_SANDBOX.test(errors)) return { failure: sandboxAdvice(path) };
  const lacksPermission = outcome === null && platform === 'win32' && NO_GPU_PROCESS.test(errors);
  printErrors();
  if (lacksPermission) return { failure: permissionAdvice(path) };
  if (end instanceof Error) return { failure: `Electron could not start: ${end.message}` };
  if (outcome === 'overdue')
    return { failure: `Electron did not show the app within ${WINDOW_WITHIN_MS / 1000} s` };
  if (outcome === null && end === 0 && hasWindow)
    return { failure: 'Electron was closed before it showed the app' };
  // A second start hands over to the running app, and ends with 0.
  return outcome === null && end !== 0
    ? { failure: 'Electron could not start here, see above' }
    : { exitCode: end };
}

/** The exit code, or why it did not start. */
function ended(child: ChildProcess): Promise<number | Error> {
  return new Promise((resolve) => {
    child.once('error', resolve).once('close', (code) => resolve(code ?? 1));
    child.once('exit', () =>
      setTimeout(() => {
        child.stdout?.destroy();
        child.stderr?.destroy();
      }, DRAIN_MS).unref(),
    );
  });
}

/** S-1-15-2-2 is the group "All restricted application packages", which gets to read and run. See electron/electron#51761. */
function permissionAdvice(electron: string): string {
  return `Electron's sandbox probably cannot read its own files, which happens when another program leaves permissions behind on a folder above them; to let it read them, run: icacls "${dirname(electron)}" /grant "*S-1-15-2-2:(OI)(CI)(RX)"`;
}

function sandboxAdvice(electron: string): string {
  const helper = `'${join(dirname(electron), 'chrome-sandbox').replaceAll("'", `'\\''`)}'`;
  return `this system does not let Electron set up its sandbox; to allow it, run: sudo chown root ${helper} && sudo chmod 4755 ${helper}`;
}
