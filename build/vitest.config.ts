import { defineConfig } from 'vitest/config';
import { ROOT } from './scripts/project.ts';
import {
  CORE_TESTS,
  OPT_IN_TESTS,
  PARALLEL_TESTS,
  PURE_TESTS,
  SHELL_TESTS,
  SYSTEM_TESTS,
} from './test-tiers.ts';
import { yWebrtcTransport } from './y-webrtc-transport.ts';

// Timeouts are there to catch hangs; a busy machine must not fail a test.
const patient = { testTimeout: 60_000, expect: { poll: { timeout: 20_000 } } };
const unit = { ...patient, setupFiles: ['test/setup.ts'] };
const system = { ...patient, fileParallelism: false, hookTimeout: 120_000 };
const parallel = {
  ...patient,
  testTimeout: 120_000,
  hookTimeout: 120_000,
  maxWorkers: 2,
  sequence: { groupOrder: 1 },
};

export default defineConfig({
  root: ROOT,
  plugins: [yWebrtcTransport()],
  test: {
    server: { deps: { inline: ['y-webrtc'] } },
    // The default leaves one core idle, which is half of a small CI machine.
    maxWorkers: '100%',
    projects: [
      { ...unit, name: 'pure', include: [...PURE_TESTS], isolate: false },
      {
        ...unit,
        name: 'fast',
        include: ['test/**/*.test.{ts,tsx}'],
        exclude: [...PURE_TESTS, ...SYSTEM_TESTS],
      },
      { ...system, name: 'core', include: [...CORE_TESTS] },
      { ...parallel, name: 'parallel', include: [...PARALLEL_TESTS] },
      { ...system, name: 'opt-in', include: [...OPT_IN_TESTS] },
      { ...system, name: 'shell', include: [...SHELL_TESTS] },
      {
        ...system,
        name: 'slow',
        include: [...SYSTEM_TESTS],
        exclude: [...CORE_TESTS, ...PARALLEL_TESTS, ...SHELL_TESTS, ...OPT_IN_TESTS],
      },
    ].map((test) => ({ extends: true, test })),
  },
});
