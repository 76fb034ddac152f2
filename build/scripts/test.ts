// `npm test`, `test:fast` and `test:slow` (see build/test-tiers.ts). Ends with `N passed, N failed[, N skipped]`.
// Further arguments go to vitest. `npm test -- FILTER` looks in every tier and skips the lint and type checks.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { ensureBuild } from './build-app.ts';
import { CHECK_STEPS, runSteps } from './check-steps.ts';
import { bin, type Command, ROOT, run } from './project.ts';
import { installRecipientTools } from './recipient-tools.ts';
import { type OnElectron, testsOnSpareElectron } from './spare-electron.ts';
import { ensureTestTools, reportMissing } from './tools.ts';

interface Report {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTotalTests: number;
  readonly success: boolean;
  readonly testResults?: readonly FileReport[];
}

interface FileReport {
  readonly name: string;
  readonly startTime: number;
  readonly endTime: number;
  /** Why the file as a whole failed, as when it does not load. */
  readonly message: string;
  readonly assertionResults: readonly { fullName: string; failureMessages: readonly string[] | null }[];
}

const BROKEN_RUN: Report = {
  numPassedTests: 0,
  numFailedTests: 0,
  numPendingTests: 0,
  numTotalTests: 0,
  success: false,
};

/** Tier -> its vitest projects. */
const TIERS: Readonly<Record<string, readonly string[]>> = {
  fast: ['pure', 'fast'],
  default: ['pure', 'fast', 'core'],
  slow: ['parallel', 'shell', 'slow'],
};

const [tier = 'default', ...filters] = process.argv.slice(2);
const isWholeTier = filters.length === 0;
try {
  if (tier !== 'fast') {
    ensureTestTools();
    if (tier === 'slow' && isWholeTier) installRecipientTools();
    await ensureBuild();
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  console.log('0 passed, 1 failed');
  process.exit(1);
}

const steps = tier === 'default' && isWholeTier ? CHECK_STEPS : [];
const failedSteps = await runSteps(steps);
const electron = tier === 'slow' && isWholeTier ? testsOnSpareElectron() : null;
const hasSpare = electron !== null && !('missing' in electron);
const projects = (tier === 'default' && !isWholeTier ? [] : (TIERS[tier] ?? [tier])).filter(
  (name) => !(hasSpare && name === 'shell'),
);
const reports = [await runTests(bin('vitest'), [...projects.map((name) => `--project=${name}`), ...filters])];
if (electron) reports.push(...(await runShellOnElectron(electron)));
if (isWholeTier) printSlowestFiles(reports);
printFailures(reports);
const sum = (count: (report: Report) => number) => reports.reduce((all, report) => all + count(report), 0);
const passed = steps.length - failedSteps + sum((report) => report.numPassedTests);
// A run that broke without a failed test (a crash, a file that does not load) is a failure all the same.
const failed = failedSteps + sum((report) => report.numFailedTests || (report.success ? 0 : 1));
const pending = sum((report) => report.numPendingTests);
process.exitCode = failed === 0 ? 0 : 1;
console.log(`${passed} passed, ${failed} failed${pending > 0 ? `, ${pending} skipped` : ''}`);

function printSlowestFiles(runs: readonly Report[]): void {
  const files = runs
    .flatMap((report) => report.testResults ?? [])
    .map(({ name, startTime, endTime }) => ({ name, seconds: Math.round((endTime - startTime) / 1000) }))
    .filter(({ seconds }) => seconds >= 3)
    .sort((a, b) => b.seconds - a.seconds);
  if (files.length > 0) console.log('Slowest files, from first test to last:');
  for (const { name, seconds } of files)
    console.log(`${String(seconds).padStart(5)} s  ${relative(ROOT, name)}`);
}

/** One line each, which `.ci/run` repeats at its end. */
function printFailures(runs: readonly Report[]): void {
  for (const { name, message, assertionResults } of runs.flatMap((report) => report.testResults ?? [])) {
    const failures = assertionResults.flatMap(
      ({ fullName, failureMessages }) => failureMessages?.map((why) => `${fullName}: ${why}`) ?? [],
    );
    for (const failure of [message, ...failures].filter(Boolean))
      console.log(`FAILED ${relative(ROOT, name)} > ${failure.replace(/\s+/g, ' ').slice(0, 600)}`);
  }
}

/** The shell's tests on a real Electron, where the first run had none and one can be had. */
async function runShellOnElectron(electron: OnElectron): Promise<readonly Report[]> {
  if ('missing' in electron) {
    try {
      reportMissing(`a real Electron, and there is none because ${electron.reason}`);
      return [];
    } catch (error) {
      console.log(`FAILED ${error}`);
      return [BROKEN_RUN];
    }
  }
  process.env.ELECTRON_OVERRIDE_DIST_PATH = electron.dist;
  return [
    await runTests(electron.command, electron.files),
    // The network laboratory needs root, and starts each Electron as a user itself.
    await runTests(bin('vitest'), ['test/net/hosting.test.ts']),
  ];
}

async function runTests(vitest: Command, files: readonly string[]): Promise<Report> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-test-'));
  try {
    const file = join(folder, 'report.json');
    const code = await run(vitest, [
      'run',
      '--config',
      'build/vitest.config.ts',
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${file}`,
      ...files,
    ]);
    const report: Report = JSON.parse(readFileSync(file, 'utf8'));
    return { ...report, success: report.success && code === 0 && report.numTotalTests > 0 };
  } catch (error) {
    console.error('The test run gave no report:', error);
    return BROKEN_RUN;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
