import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join } from 'node:path';
import { SHELL_RUNS_ON } from '../../doubles/launch-app.ts';
import { temporaryDatabase } from '../../relay/support/temporary.ts';
import type { Computer } from '../lab/lab.ts';
import type { Person } from './person-process.ts';

/** Electron needs a display, and does not run as root. */
const WRAPPER =
  SHELL_RUNS_ON === 'electron'
    ? ['unshare', '--user', '--map-user=1000', '--map-group=1000', 'xvfb-run', '-a']
    : [];

/** Someone at a computer of the laboratory, who takes one step at a time. Their programs end with the laboratory. */
export function personAt({ namespace }: Computer): Person {
  // Set inside the wrapper, because xvfb-run cannot handle a space in it.
  const node = ['env', `TMPDIR=${dirname(temporaryDatabase())}`, process.execPath];
  const command = [...WRAPPER, ...node, join(import.meta.dirname, 'person-process.ts')];
  const child = spawn('ip', ['netns', 'exec', namespace, ...command], {
    // xvfb-run takes descriptor 3 for itself.
    stdio: ['ignore', 'inherit', 'inherit', 'ignore', 'ipc'],
  });
  const call = async (step: unknown[]): Promise<unknown> => {
    child.send(step);
    const [{ value, error }] = await once(child, 'message');
    if (error) throw new Error(error);
    return value;
  };
  return new Proxy({} as Person, {
    get:
      (_, name) =>
      (...args: string[]) =>
        call([name, ...args]),
  });
}
