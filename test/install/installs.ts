// The ways a user gets Quorum, each carried out for real below `folder` with the system's own Node and npm.
import { execFile } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { type Command, ROOT } from '../../build/scripts/project.ts';

export type Installed = Readonly<Record<'start' | 'convert' | 'relay', Command>>;

/** A user's shell: without this checkout's programs, and without what `npm run` and vitest have set. */
export const USER_ENV: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(INIT_CWD|NODE_ENV|VITEST.*|npm_config_local_prefix)$/.test(name),
    ),
  ),
  PATH: process.env.PATH?.split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
  npm_config_prefer_offline: 'true',
  CI: '1',
  // A draft prints the minute in which it was made.
  SOURCE_DATE_EPOCH: '1790000000',
};

export async function exec(cwd: string, [program = '', ...args]: Command): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd, env: USER_ENV })).stdout.trim();
}

export const lastLine = (output: string): string => output.trim().split('\n').at(-1) ?? '';

export const INSTALLS = {
  tarball: async (folder) => {
    const checkout = await copyCheckout(folder);
    symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'));
    const tarball = lastLine(
      await exec(checkout, ['npm', 'pack', '--ignore-scripts=false', '--pack-destination', folder]),
    );
    await exec(folder, ['npm', 'install', '--global', '--no-audit', '--prefix', folder, tarball]);
    return commandsOf(join(folder, 'bin', 'quorum'));
  },
  git: async (folder) => {
    writeFileSync(join(folder, 'package.json'), '{}');
    await exec(folder, ['npm', 'install', '--no-audit', '--allow-git=all', `git+${pathToFileURL(ROOT)}`]);
    return commandsOf(join(folder, 'node_modules', '.bin', 'quorum'));
  },
  clone: async (folder) => {
    const run = ['npm', '--prefix', await copyCheckout(folder), 'run', '--silent'];
    return {
      start: [...run, 'start', '--'],
      convert: [...run, 'quorum', '--', 'convert'],
      relay: [...run, 'relay', '--'],
    };
  },
} satisfies Record<string, (folder: string) => Promise<Installed>>;

/** What a clone would hold, uncommitted changes included. */
async function copyCheckout(folder: string): Promise<string> {
  const checkout = join(folder, 'checkout');
  const ignored = ['.git', 'dist', 'node_modules'].map((name) => join(ROOT, name));
  await cp(ROOT, checkout, { recursive: true, filter: (path) => !ignored.includes(path) });
  return checkout;
}

function commandsOf(quorum: string): Installed {
  return { start: [quorum, 'start'], convert: [quorum, 'convert'], relay: [quorum, 'relay'] };
}
