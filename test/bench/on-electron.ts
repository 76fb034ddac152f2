import { execFileSync } from 'node:child_process';
import { AS_USER, testsOnSpareElectron } from '../../build/scripts/spare-electron.ts';

/**
 * Runs a script that starts the desktop app, and returns the JSON object that it prints; `null` without Electron. It is a
 * process of its own because Electron needs a display, and does not run as root.
 */
export function runOnElectron<T>(file: string): T | null {
  const spare = testsOnSpareElectron();
  if (spare && 'missing' in spare) {
    console.error('Skipped: this benchmark needs Electron.');
    return null;
  }
  const script = [process.execPath, file];
  const [program = '', ...args] = spare ? [...AS_USER, 'xvfb-run', '-a', ...script] : script;
  const env = { ...process.env, ...(spare && { ELECTRON_OVERRIDE_DIST_PATH: spare.dist }) };
  const output = execFileSync(program, args, { encoding: 'utf8', env });
  return JSON.parse(/^\{.*/m.exec(output)?.[0] ?? '');
}
