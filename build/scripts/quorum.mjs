#!/usr/bin/env node
// The installed `quorum` command: picks the app, the relay or the command line, and runs it on the pinned Node.
import { fileURLToPath } from 'node:url';
import { runOnPinnedNode } from './pinned-node.mjs';

const PROGRAMS = new Map([
  ['start', './open-app.ts'],
  ['relay', '../../electron/relay/main.ts'],
]);

const [command = 'start', ...rest] = process.argv.slice(2);
const program = command === 'start' && rest.includes('--help') ? undefined : PROGRAMS.get(command);
runOnPinnedNode([
  '--import',
  new URL('./strip-types.mjs', import.meta.url).href,
  fileURLToPath(new URL(program ?? '../../electron/cli/main.ts', import.meta.url)),
  ...(program ? rest : [command, ...rest]),
]);
