#!/usr/bin/env node
// The installed `quorum` command: picks the app, the relay or the command line, and runs it on a Node that is new enough.
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { handOver, stop } from './processes.mjs';
import { usableNode } from './usable-node.mjs';

const PROGRAMS = new Map([
  ['start', './open-app.ts'],
  ['relay', '../../electron/relay/main.ts'],
]);

const [command = 'start', ...rest] = process.argv.slice(2);
const program = command === 'start' && rest.includes('--help') ? undefined : PROGRAMS.get(command);
const locate = (/** @type {string} */ path) => new URL(path, import.meta.url);
// A checkout runs its sources, because its build may be missing or stale.
const cli = existsSync(locate('../../renderer')) ? '../../electron/cli/main.ts' : '../../dist/cli/main.js';
if (!existsSync(locate(cli))) {
  stop(
    'This copy of Quorum was not built, because npm skipped its "prepare" script. Pack it again with "npm pack --ignore-scripts=false", and install that file.',
  );
}
handOver(
  await usableNode().catch(stop),
  program
    ? ['--import', locate('./strip-types.mjs').href, fileURLToPath(locate(program)), ...rest]
    : [fileURLToPath(locate(cli)), command, ...rest],
);
