// Runs Vitest once, and prints what its reports say.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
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

interface FileTime {
  readonly file: string;
  readonly seconds: number;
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

/** Each file's seconds from its first test to its last, the slowest file first. */
function timesOf(runs: readonly Report[]): readonly FileTime[] {
  return runs
    .flatMap((report) => report.testResults ?? [])
    .map(({ name, startTime, endTime }) => ({
      file: relative(ROOT, name),
      seconds: (endTime - startTime) / 1000,
    }))
    .sort((a, b) => b.seconds - a.seconds);
}

export function printSlowestFiles(runs: readonly Report[]): void {
  const slowest = timesOf(runs)
    .filter(({ seconds }) => seconds >= 3)
    .slice(0, 10);
  if (slowest.length > 0) console.log('Slowest files, from first test to last:');
  for (const { file, seconds } of slowest) console.log(`${seconds.toFixed(0).padStart(5)} s  ${file}`);
}

/** Writes every file's time to `dist/test-times/NAME.tsv`. */
export function saveTimes(runs: readonly Report[], name: string): void {
  const folder = join(ROOT, 'dist', 'test-times');
  const lines = timesOf(runs).map(({ file, seconds }) => `${seconds.toFixed(1)}\t${file}\n`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${name}.tsv`), lines.join(''));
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
