import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { yWebrtcTransport } from './y-webrtc-transport.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

// Two kinds of tests by cost: `fast` needs Node only; `slow` starts real browsers or builds, one file at a time.
export default defineConfig({
  root,
  plugins: [yWebrtcTransport()],
  test: {
    server: { deps: { inline: ['y-webrtc'] } },
    projects: [
      {
        extends: true,
        test: {
          name: 'fast',
          include: ['test/**/*.test.ts', 'test/**/*.test.tsx'],
          exclude: ['test/e2e/**', 'test/electron/**', 'test/net/**', 'test/cli/**'],
          // For what hangs. What is only slow, because others use the machine as well, is no failure.
          testTimeout: 30_000,
        },
      },
      {
        extends: true,
        test: {
          name: 'slow',
          include: ['test/{e2e,electron,net,cli}/**/*.test.ts'],
          fileParallelism: false,
          testTimeout: 60_000,
          // What is waited for comes; a busy machine takes longer than the usual second.
          expect: { poll: { timeout: 20_000 } },
          hookTimeout: 120_000,
        },
      },
    ],
  },
});
