// First step of every npm script: makes a fresh clone ready (dependencies, a usable Node), then hands over to the real
// script. Plain JavaScript without dependencies, because it must run on whatever Node the machine has (20 or newer).
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onceLocked } from './lock.mjs';
import { handOver, npm, stop } from './processes.mjs';
import { usableNode } from './usable-node.mjs';

/** Flags outrank the user's settings and those of an outer npm. Registry, proxy and cache stay the user's. */
const INSTALL_FLAGS = [
  '--include=dev',
  '--include=optional',
  '--include=peer',
  '--legacy-peer-deps=false',
  '--strict-peer-deps=false',
  '--install-strategy=hoisted',
  '--package-lock-only=false',
  `--os=${process.platform}`,
  `--cpu=${process.arch}`,
  // The dependencies run on the Node that `usableNode` finds, which need not be npm's.
  '--engine-strict=false',
  // No dependency needs its install script, so every policy for scripts is satisfied.
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
];

const root = fileURLToPath(new URL('../..', import.meta.url));
const stampFile = join(root, 'node_modules', '.quorum-ready');
const [script, ...args] = process.argv.slice(2);

if (Number(process.versions.node.split('.')[0]) < 20) {
  stop(`Quorum needs Node 20 or newer to set itself up; this is ${process.version}.`);
}
if (!script) stop('Usage: node build/scripts/ready.mjs SCRIPT [ARGUMENT ...]');

// npm 10 and 11 prepare a git dependency with a nested install, which inherits --global and overwrites the outer one's files.
if (process.env._PACOTE_NO_PREPARE_ && process.env.npm_config_global === 'true') {
  stop(
    'This npm cannot build a git URL during a global install. Run "npm pack --allow-git=all GIT_URL", then install the file that it names.',
  );
}

const wanted = createHash('sha256')
  .update(readFileSync(join(root, 'package-lock.json')))
  .update(`${process.platform}-${process.arch}`)
  .digest('hex');
const cwd = process.env.INIT_CWD ?? process.cwd();

if (!isEndOfInstall()) {
  await onceLocked(isInstalled, installDependencies).catch(stop);
  process.env.QUORUM_ROOT = root;
  // VS Code sets this variable for its extensions. Every Electron that a script starts would run as plain Node.
  if (!process.versions.electron) delete process.env.ELECTRON_RUN_AS_NODE;
  handOver(await usableNode().catch(stop), [join(root, script), ...args], cwd);
} else if (existsSync(join(root, 'node_modules', 'vite'))) {
  writeFileSync(stampFile, wanted);
}

/** npm also runs `prepare` after installing this checkout's own dependencies. Installing again would never end. */
function isEndOfInstall() {
  const { npm_lifecycle_event, npm_command, npm_config_global, npm_config_local_prefix = cwd } = process.env;
  return (
    npm_lifecycle_event === 'prepare' &&
    (npm_command === 'ci' || npm_command === 'install') &&
    npm_config_global !== 'true' &&
    realpathSync(npm_config_local_prefix) === realpathSync(root)
  );
}

/** Whether node_modules belongs to this lock file and this kind of machine. */
function isInstalled() {
  return existsSync(stampFile) && readFileSync(stampFile, 'utf8') === wanted;
}

async function installDependencies() {
  console.error('Installing dependencies (npm ci), once for this version of the lock file ...');
  // After Ctrl C, npm takes a while to roll back. A listener keeps this process, and so its lock, until then.
  const interrupted = () => process.exit(130);
  process.once('SIGINT', interrupted);
  const succeeded = npm(['ci', ...INSTALL_FLAGS], root);
  // A pending signal is delivered within one whole turn of the event loop.
  await new Promise(setImmediate);
  await new Promise(setImmediate);
  process.off('SIGINT', interrupted);
  if (!succeeded) {
    throw new Error(
      'npm ci failed (see above). Quorum needs the npm registry once; check the network or your .npmrc, then run this again.',
    );
  }
  writeFileSync(stampFile, wanted);
}
