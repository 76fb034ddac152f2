// Vitest's report without a line for each file and test that passes: progress, failures and the summary.
import type { UserConsoleLog } from 'vitest';
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

const PROGRESS_INTERVAL_MS = 20_000;

export default class ProgressReporter extends DefaultReporter {
  #total = 0;
  #done = 0;
  #printedAt = performance.now();

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#total = specifications.length;
    super.onTestRunStart(specifications);
  }

  override onUserConsoleLog(
    log: UserConsoleLog,
    state?: Parameters<DefaultReporter['onUserConsoleLog']>[1],
  ): void {
    if (/^(?:SKIPPED|Screenshots and page log):/.test(log.content)) this.log(log.content.trim());
    else super.onUserConsoleLog(log, state);
  }

  protected override printTestModule(module: TestModule): void {
    this.#done += 1;
    if (module.state() === 'failed') super.printTestModule(module);
    // A terminal has Vitest's live summary.
    if (this.isTTY || performance.now() - this.#printedAt < PROGRESS_INTERVAL_MS) return;
    this.#printedAt = performance.now();
    this.log(`${this.#done} of ${this.#total} files, last ${module.relativeModuleId}`);
  }
}
