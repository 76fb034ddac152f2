// How the first scripts run Node and npm, and how they end.
import { spawn, spawnSync } from 'node:child_process';
import { delimiter, dirname } from 'node:path';

/**
 * Hands over to a Node: signals go to it, and its exit code becomes ours.
 * @param {string} node
 * @param {readonly string[]} args
 * @param {string} [cwd]
 */
export function handOver(node, args, cwd) {
  // Programs that look for `node` must not find the old one.
  if (node !== process.execPath)
    process.env.PATH = [dirname(node), process.env.PATH].filter(Boolean).join(delimiter);
  const child = spawn(node, ['--disable-warning=ExperimentalWarning', ...args], { stdio: 'inherit', cwd });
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
 * Runs the npm that started this script, or else the one on PATH, and says whether it succeeded.
 * @param {readonly string[]} flags
 * @param {string} cwd
 * @param {'ignore' | 2} [stdout]
 * @returns {boolean}
 */
export function npm(flags, cwd, stdout = 2) {
  const program = process.env.npm_execpath;
  // npm 11 exports `allow-scripts` from .npmrc to scripts, and then refuses to install with it in the environment.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_config_allow[_-]scripts$/i.test(name),
  );
  // `npm install --global` and `npm pack --dry-run` pass their mode down to this script.
  const env = {
    ...Object.fromEntries(inherited),
    npm_config_global: 'false',
    npm_config_location: 'project',
    npm_config_dry_run: 'false',
  };
  /** @type {import('node:child_process').SpawnSyncOptions} */
  const options = { cwd, env, stdio: ['ignore', stdout, 2] };
  const { status } = program?.endsWith('npm-cli.js')
    ? spawnSync(process.execPath, [program, ...flags], options)
    : spawnSync('npm', flags, { ...options, shell: process.platform === 'win32' });
  return status === 0;
}

/**
 * @param {string | Error} reason
 * @returns {never}
 */
export function stop(reason) {
  console.error(reason instanceof Error ? reason.message : reason);
  process.exit(1);
}
