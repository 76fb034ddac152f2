import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { ROOT } from './scripts/project.ts';
import { findHeadlessShell } from './scripts/tools.ts';
import { findSharedTests } from './shared-tests.ts';
import { SERIAL_RELEASE_TESTS, SHELL_TESTS, systemTests, testsNamed } from './test-tiers.ts';
import { yWebrtcTransport } from './y-webrtc-transport.ts';

// Timeouts are there to catch hangs; a busy machine must not fail a test.
const unit = {
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 20_000 } },
  setupFiles: ['test/setup.ts'],
};
const system = {
  ...unit,
  testTimeout: 300_000,
  hookTimeout: 300_000,
  expect: { poll: { timeout: 60_000 } },
  runner: 'test/support/evidence-runner.ts',
};
const serial = { ...system, fileParallelism: false };
const parallel = { ...system, maxWorkers: 2, sequence: { groupOrder: 1 } };
const headless = { env: { QUORUM_CHROMIUM: findHeadlessShell() ?? '', QUORUM_LEAN_BROWSER: '1' } };

/** A file belongs to the first project that includes it. */
const PROJECTS = [
  { ...parallel, name: 'core', include: systemTests('.core') },
  { ...serial, name: 'nightly', include: testsNamed('.nightly') },
  { ...serial, name: 'release', include: SERIAL_RELEASE_TESTS },
  { ...serial, name: 'shell', include: SHELL_TESTS },
  { ...serial, ...headless, name: 'serial', include: systemTests('.serial') },
  { ...parallel, name: 'full-browser', include: systemTests('.full-browser') },
  { ...parallel, ...headless, name: 'extended', include: systemTests('.release') },
  { ...parallel, ...headless, name: 'slow', include: systemTests() },
  { ...unit, name: 'long', include: testsNamed('.release') },
  { ...unit, name: 'scenario', include: testsNamed('.slow') },
  { ...unit, name: 'shared', include: findSharedTests(), isolate: false },
  { ...unit, name: 'fast', include: testsNamed('') },
];

// Workers, relays and the command line start hundreds of times, and would compile the same sources each time.
process.env.NODE_COMPILE_CACHE ??= join(ROOT, 'node_modules', '.cache', 'node-compile');

export default defineConfig({
  root: ROOT,
  plugins: [yWebrtcTransport()],
  test: {
    // From Node 25 on, its own `localStorage` warns whenever it is looked at. Node 22 warns about SQLite.
    execArgv: ['--no-experimental-webstorage', '--disable-warning=ExperimentalWarning'],
    // The list of failures has only each message, where a longer value would read "[ Array(1) ]".
    chaiConfig: { truncateThreshold: 400 },
    server: { deps: { inline: ['y-webrtc'] } },
    // The default leaves one core idle, which is half of a small CI machine.
    maxWorkers: '100%',
    projects: PROJECTS.map((project, index) => ({
      extends: true,
      test: {
        ...project,
        include: [...project.include],
        exclude: PROJECTS.slice(0, index).flatMap(({ include }) => include),
      },
    })),
  },
});
