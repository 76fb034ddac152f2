// Runs a TypeScript entry point on the Node that package.json pins. Plain JavaScript, because it starts on Node 20.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

export const NODE_MISSING = `Quorum's own copy of Node is missing, and Node ${process.version} is too old to replace it.`;
const REINSTALL =
  'The install script of the package "node" fetches it, so reinstall Quorum with --ignore-scripts=false and allow that script, or install Node 24.';

/**
 * Hands over to the pinned Node: signals go to it, and its exit code becomes ours.
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 */
export function runOnPinnedNode(args, options = {}) {
  const node = findNode() ?? stop(`${NODE_MISSING} ${REINSTALL}`);
  const child = spawn(node, ['--disable-warning=ExperimentalWarning', ...args], {
    stdio: 'inherit',
    ...options,
  });
  // On Windows the console signals the child itself, and kill() would end it without a clean shutdown.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => process.platform === 'win32' || child.kill(signal));
  }
  child.on('exit', (code) => {
    process.exitCode = code ?? 1;
  });
  child.on('error', (error) => stop(`Could not start ${node}: ${error.message}`));
}

/**
 * The pinned Node, or else this one if it can run TypeScript.
 * @returns {string | null}
 */
export function findNode() {
  const name = process.platform === 'win32' ? 'node.exe' : 'node';
  const folders = createRequire(import.meta.url).resolve.paths('node') ?? [];
  const pinned = folders.map((folder) => join(folder, 'node', 'bin', name)).find(existsSync);
  if (pinned) return pinned;
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  return major > 22 || (major === 22 && minor >= 18) ? process.execPath : null;
}

/**
 * @param {string} message
 * @returns {never}
 */
export function stop(message) {
  console.error(message);
  process.exit(1);
}
