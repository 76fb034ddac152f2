// The Orca screen reader on a display and a session bus of its own, until the current test ends. It has no synthesizer:
// what it would speak is read from its debug log. A user can run only one Orca at a time.
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { optionalTool } from '../../../build/scripts/tools.ts';
import { removeFolder } from '../../support/remove-folder.ts';

const PROGRAMS: Readonly<Record<string, readonly string[]>> = {
  orca: ['orca', 'at-spi2-core'],
  'dbus-daemon': ['dbus-x11'],
  Xvfb: ['xvfb'],
  openbox: ['openbox'],
  xdotool: ['xdotool'],
};

/** Orca's `--debug-file` is buffered and logs every detail, so its speech would arrive late. */
const CUSTOMIZATIONS = `
import sys
import orca.debug, orca.settings
orca.debug.debugFile = sys.stdout
orca.debug.debugLevel = orca.debug.LEVEL_INFO
orca.debug.printDetails = orca.debug.printObjectEvent = lambda *given, **named: None
orca.settings.enableSound = False
orca.settings.enableKeyEcho = False
orca.settings.sayAllOnLoad = False
`;

/**
 * Orca has finished a command of its own, or the event in which it spoke a new focus. If it lost its place when a dialog
 * closed, it moves to the next control without a word.
 */
const MOVED =
  /\^ CONSUME |(?:Changing locusOfFocus.*SPEECH OUTPUT|obj None is null.*Changing locusOfFocus).*EVENT MANAGER: _inFocusMode/s;

const PATIENT = { timeout: 30_000 };

export interface Orca {
  /** The environment in which a program shows on Orca's display. */
  readonly env: Record<string, string>;
  /** Every phrase so far. */
  readonly spoken: readonly string[];
  /** Presses keys by their X names, such as `ctrl+Return`. Orca does not see keys that Playwright sends. */
  press(...keys: string[]): Promise<void>;
  /** Presses a key that moves the focus or Orca's cursor, waits until Orca has followed, and returns what it said. */
  move(key: string): Promise<string>;
  type(text: string): Promise<void>;
  /** Runs `act`, waits until Orca has said `words`, and returns all that it said meanwhile. */
  hear(words: RegExp, act: () => Promise<unknown>): Promise<string>;
}

export function hasOrca(): boolean {
  return Object.entries(PROGRAMS).every(([name, packages]) => optionalTool([name], packages) !== null);
}

export async function startOrca(): Promise<Orca> {
  const home = mkdtempSync(join(tmpdir(), 'quorum-orca-'));
  onTestFinished(() => removeFolder(home));
  mkdirSync(join(home, '.local/share/orca'), { recursive: true });
  writeFileSync(join(home, '.local/share/orca/orca-customizations.py'), CUSTOMIZATIONS);
  const env: Record<string, string> = {
    PATH: process.env.PATH ?? '',
    HOME: home,
    XDG_RUNTIME_DIR: home,
    LANG: 'C.UTF-8',
    GSETTINGS_BACKEND: 'memory',
    ACCESSIBILITY_ENABLED: '1',
    PYTHONUNBUFFERED: '1',
    // Orca would otherwise start a speech server, which outlives it.
    SPEECHD_CMD: '/bin/false',
  };
  const start = (program: string, ...args: string[]): Readable => {
    const child = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => endGroup(child));
    return child.stdout;
  };
  const firstLine = async (output: Readable) => String((await once(output, 'data'))[0]).trim();
  env.DISPLAY = `:${await firstLine(start('Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1440x1000x24'))}`;
  env.DBUS_SESSION_BUS_ADDRESS = await firstLine(start('dbus-daemon', '--session', '--print-address'));
  start('openbox');

  const spoken: string[] = [];
  let isInFocusMode = false;
  let logSinceMove = '';
  const xdotool = async (...args: string[]) => void (await promisify(execFile)('xdotool', args, { env }));
  const press: Orca['press'] = (...keys) => xdotool(...keys.flatMap(strokesOf));
  const hear: Orca['hear'] = async (words, act) => {
    const from = spoken.length;
    const since = () => spoken.slice(from).join('\n');
    await act();
    await expect.poll(since, PATIENT).toMatch(words);
    return since();
  };
  await hear(/Screen reader on/, async () =>
    createInterface(start('orca', '--disable', 'braille')).on('line', (line) => {
      const phrase = /SPEECH OUTPUT: '(.*?)'\s*(?:voice=|[{[]|None|$)/.exec(line)?.[1]?.trim();
      if (phrase) spoken.push(phrase);
      const mode = /_inFocusMode: (True|False)/.exec(line)?.[1];
      if (mode) isInFocusMode = mode === 'True';
      logSinceMove += line;
    }),
  );
  // The pointer starts in the middle of the screen, where it would point at a line of any menu that opens.
  await xdotool('mousemove', '0', '0');
  return {
    env,
    spoken,
    hear,
    press,
    move: async (key) => {
      const from = spoken.length;
      logSinceMove = '';
      await press(key);
      await expect.poll(() => MOVED.test(logSinceMove), PATIENT).toBe(true);
      return spoken.slice(from).join('\n');
    },
    type: async (text) => {
      // In browse mode, Orca would take the letters for its own commands.
      await expect.poll(() => isInFocusMode, PATIENT).toBe(true);
      await xdotool('type', '--delay', '80', text);
    },
  };
}

/** `xdotool key ctrl+k` releases Ctrl first, and Orca then takes the bare K for its own command. */
function strokesOf(chord: string): string[] {
  const keys = chord.split('+');
  return [...keys.flatMap((key) => ['keydown', key]), ...keys.toReversed().flatMap((key) => ['keyup', key])];
}

/** The session bus starts the accessibility bus and its registry, which are in its process group. */
function endGroup({ pid, exitCode }: ChildProcess): void {
  if (pid !== undefined && exitCode === null) process.kill(-pid, 'SIGKILL');
}
