// `npm test`, `test:fast`, `test:slow`, `test:release` and `test:nightly` (see docs/contributing.md).
// Ends with `N passed, N failed[, N skipped]`.
// Further arguments go to vitest. `npm test -- FILTER` looks in every tier and skips the lint and type checks.

import { globSync } from 'node:fs';
import { SERIAL_RELEASE_TESTS, SHELL_TESTS } from '../test-tiers.ts';
import { ensureBuild } from './build-app.ts';
import { CHECK_STEPS, runSteps } from './check-steps.ts';
import { bin, ROOT } from './project.ts';
import { installRecipientTools } from './recipient-tools.ts';
import { testsOnSpareElectron } from './spare-electron.ts';
import { ensureBrowser } from './test-browser.ts';
import { runOnOtherPlatforms } from './test-platforms.ts';
import {
  BROKEN_RUN,
  printFailures,
  printSlowestFiles,
  type Report,
  runTests,
  saveTimes,
} from './test-run.ts';
import { installSlowTools, optionalTool, reportMissing } from './tools.ts';

/** Tier -> its vitest projects. */
const TIERS: Readonly<Record<string, readonly string[]>> = {
  fast: ['shared', 'fast'],
  default: ['shared', 'fast', 'core'],
  slow: ['scenario', 'shell', 'full-browser', 'slow', 'serial'],
  release: ['long', 'extended', 'release'],
  nightly: ['nightly'],
};
/** Where a filter finds more than its tier. An empty list means every project. */
const FILTERED: Readonly<Record<string, readonly string[]>> = {
  fast: ['shared', 'fast', 'scenario', 'long'],
  default: [],
  slow: [...(TIERS.slow ?? []), 'long', 'extended'],
};
const VITEST = bin('vitest');
const QUIET = ['--reporter=./build/progress-reporter.ts', '--silent=passed-only'];

const [tier = 'default', ...filters] = process.argv.slice(2);
const isWholeTier = filters.length === 0;
try {
  if (tier !== 'fast') {
    await ensureBrowser();
    if (tier !== 'default' || !isWholeTier) installSlowTools();
    if (tier === 'slow' && isWholeTier) installRecipientTools();
    await ensureBuild();
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  console.log('0 passed, 1 failed');
  process.exit(1);
}

const steps = tier === 'default' && isWholeTier ? CHECK_STEPS : [];
const [failedSteps, tierReports] = await Promise.all([runSteps(steps), runTier()]);
const reports = [...tierReports];
if (tier === 'release' && isWholeTier)
  reports.push(...(await runOnOtherPlatforms(select(['shared', 'fast', 'scenario']))));
if (isWholeTier) printSlowestFiles(reports);
saveTimes(reports, isWholeTier ? tier : 'filtered');
printFailures(reports);
for (const name of failedSteps) console.log(`FAILED ${name}`);
const sum = (count: (report: Report) => number) => reports.reduce((all, report) => all + count(report), 0);
const passed = steps.length - failedSteps.length + sum((report) => report.numPassedTests);
// A run that broke without a failed test (a crash, a file that does not load) is a failure all the same.
const failed = failedSteps.length + sum((report) => report.numFailedTests || (report.success ? 0 : 1));
const pending = sum((report) => report.numPendingTests);
if (failed > 0) console.log(`Random cases came from QUORUM_SEED=${process.env.QUORUM_SEED ?? 1}.`);
process.exitCode = failed === 0 ? 0 : 1;
console.log(`${passed} passed, ${failed} failed${pending > 0 ? `, ${pending} skipped` : ''}`);

function select(projects: readonly string[]): string[] {
  return [
    ...projects.map((name) => `--project=${name}`),
    ...(isWholeTier ? QUIET : ['--reporter=default', ...filters]),
  ];
}

function filesOf(patterns: readonly string[], exclude: readonly string[] = []): string[] {
  return globSync(patterns, { cwd: ROOT, exclude });
}

async function runTier(): Promise<readonly Report[]> {
  const projects = (isWholeTier ? null : FILTERED[tier]) ?? TIERS[tier] ?? [tier];
  const electron =
    isWholeTier && ['slow', 'release', 'nightly'].includes(tier) ? testsOnSpareElectron() : null;
  if (!electron) return [await runTests(VITEST, select(projects))];
  if ('missing' in electron)
    return [await runTests(VITEST, select(projects)), ...withoutElectron(electron.reason)];
  const env = { ELECTRON_OVERRIDE_DIST_PATH: electron.dist };
  if (tier === 'nightly')
    return [
      await runTests(VITEST, [...select(projects), 'test/e2e/', 'test/net/']),
      await runTests(electron.command, [...select(projects), 'test/electron/'], env),
    ];
  if (tier === 'release') {
    // Electron's tests do not run as root, so they cannot install it.
    optionalTool(['squid'], ['squid']);
    const [proxy, hosting] = ['test/electron/proxy.release.test.ts', 'test/net/hosting.release.test.ts'];
    return [
      await runTests(VITEST, select(['long', 'extended'])),
      await runTests(VITEST, [...QUIET, ...filesOf(SERIAL_RELEASE_TESTS, [proxy, hosting])]),
      await runTests(electron.command, [...QUIET, proxy], env),
      // The network lab needs root, and starts each Electron as a user itself.
      await runTests(VITEST, [...QUIET, hosting], env),
    ];
  }
  const inWindows = async (): Promise<readonly Report[]> => [
    // `window` is a core test, but has cases that only a real Electron runs.
    await runTests(electron.command, [...select(['shell', 'core']), ...filesOf(SHELL_TESTS)], env),
    await runTests(VITEST, select(['full-browser', 'slow'])),
  ];
  // Tests that drive a window wait for much of the time, which one worker in Node fills.
  const inNode = runTests(VITEST, [...select(['scenario']), '--maxWorkers=1']);
  return [...(await inWindows()), await inNode, await runTests(VITEST, select(['serial']))];
}

function withoutElectron(reason: string): readonly Report[] {
  try {
    reportMissing(`a real Electron, and there is none because ${reason}`);
    return [];
  } catch (error) {
    console.log(`FAILED ${error}`);
    return [BROKEN_RUN];
  }
}
