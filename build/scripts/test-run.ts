// Runs Vitest once, and prints what its reports say.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { type Command, ROOT, run } from './project.ts';

export interface Report {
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

export const BROKEN_RUN: Report = {
  numPassedTests: 0,
  numFailedTests: 0,
  numPendingTests: 0,
  numTotalTests: 0,
  success: false,
};

export async function runTests(
  vitest: Command,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<Report> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-test-'));
  try {
    const file = join(folder, 'report.json');
    const code = await run(
      vitest,
      ['run', '--config', 'build/vitest.config.ts', '--reporter=json', `--outputFile.json=${file}`, ...args],
      env,
    );
    const report: Report = JSON.parse(readFileSync(file, 'utf8'));
    return { ...report, success: report.success && code === 0 && report.numTotalTests > 0 };
  } catch (error) {
    console.error('The test run gave no report:', error);
    return BROKEN_RUN;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export function printSlowestFiles(runs: readonly Report[]): void {
  const files = runs
    .flatMap((report) => report.testResults ?? [])
    .map(({ name, startTime, endTime }) => ({ name, seconds: Math.round((endTime - startTime) / 1000) }))
    .filter(({ seconds }) => seconds >= 3)
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, 10);
  if (files.length > 0) console.log('Slowest files, from first test to last:');
  for (const { name, seconds } of files)
    console.log(`${String(seconds).padStart(5)} s  ${relative(ROOT, name)}`);
}

/** One line each, which `.ci/run` repeats at its end. */
export function printFailures(runs: readonly Report[]): void {
  for (const { name, message, assertionResults } of runs.flatMap((report) => report.testResults ?? [])) {
    const failures = assertionResults.flatMap(
      ({ fullName, failureMessages }) => failureMessages?.map((why) => `${fullName}: ${why}`) ?? [],
    );
    for (const failure of [message, ...failures].filter(Boolean))
      console.log(`FAILED ${relative(ROOT, name)} > ${failure.replace(/\s+/g, ' ').slice(0, 600)}`);
  }
}
