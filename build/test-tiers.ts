// Which test files each npm script runs. Every file is in exactly one tier.

/** Tests that start a browser, the shell or the command line. All others are in `npm run test:fast`. */
export const SYSTEM_TESTS: readonly string[] = [
  'test/{e2e,net,cli,install}/**/*.test.ts',
  'test/electron/*.test.ts',
  'test/electron/relay/**/*.test.ts',
];

/**
 * The system tests that `npm test` adds to the fast ones; `npm run test:slow` runs the rest.
 * Keep each kind represented, and `npm test` under ten minutes on two cores.
 */
export const CORE_TESTS: readonly string[] = [
  'test/cli/convert.test.ts',
  'test/e2e/actions.test.ts',
  'test/e2e/journey.test.ts',
  'test/e2e/released-data.test.ts',
  'test/e2e/timer.test.ts',
  'test/e2e/together.test.ts',
  'test/electron/built-page.test.ts',
  'test/electron/guards.test.ts',
  'test/electron/relay/server.test.ts',
  'test/net/agenda.test.ts',
];

/** Fast tests of code without global state. They share workers, so each library is loaded once. */
export const PURE_TESTS: readonly string[] = ['test/{shared,convergence}/**/*.test.ts'];
