// Where things are, and how the scripts run other programs.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

/** A program and its first arguments. */
export type Command = readonly string[];

/** Windows ends Biome with this code, and no message, if the Visual C++ runtime is missing. */
const DLL_NOT_FOUND = 0xc0000135;

const TOOL_PACKAGES = {
  biome: '@biomejs/biome',
  tsc: 'typescript',
  vitest: 'vitest',
  'playwright-core': 'playwright-core',
} as const;

/** Runs a tool's script with this Node. npm's `.cmd` shims would need a shell, which splits paths at spaces. */
export function bin(name: keyof typeof TOOL_PACKAGES): Command {
  const folder = join(ROOT, 'node_modules', TOOL_PACKAGES[name]);
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  return [process.execPath, join(folder, manifest.bin[name])];
}

/** Runs a program in the project's folder with its output shown; resolves with the exit code. */
export function run(
  [program = '', ...first]: Command,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, [...first, ...args], {
      cwd: ROOT,
      stdio: ['ignore', 'inherit', 'inherit'],
      env: {
        ...process.env,
        ...env,
        PATH: `${join(ROOT, 'node_modules', '.bin')}${delimiter}${process.env.PATH}`,
      },
    });
    child.on('error', reject);
    child.on('exit', (code) => {
      if (code === DLL_NOT_FOUND)
        console.error(
          `Windows lacks a library, most likely the Microsoft Visual C++ runtime: install it from https://aka.ms/vs/17/release/vc_redist.${process.arch}.exe.`,
        );
      resolve(code ?? 1);
    });
  });
}
