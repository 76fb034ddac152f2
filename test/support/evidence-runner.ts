// Saves the pages of a failed test. A runner, because by the time of `onTestFailed` the hooks have closed them.
import { basename, join } from 'node:path';
import { type RunnerTask, type RunnerTestCase, type RunnerTestSuite, TestRunner } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { saveEvidence } from './page-evidence.ts';

const saved = new WeakSet<RunnerTask>();

// biome-ignore lint/style/noDefaultExport: Vitest loads a runner this way
export default class EvidenceRunner extends TestRunner {
  onTaskFinished(test: RunnerTestCase): Promise<void> {
    return saveIfFailed(test);
  }

  /** For failures in hooks, which leave at least the log. */
  override async onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    for (const task of [...suite.tasks, suite]) await saveIfFailed(task);
    await super.onAfterRunSuite(suite);
  }
}

async function saveIfFailed(task: RunnerTask): Promise<void> {
  if (!task.result?.errors?.length || saved.has(task)) return;
  saved.add(task);
  const name = `${basename(task.file.name, '.test.ts')} ${task.name.slice(0, 50)} ${task.id}`;
  const folder = join(ROOT, 'dist', 'test-failures', name.replace(/\W+/g, '-'));
  if (await saveEvidence(folder)) console.error(`Screenshots and page log: ${folder}`);
}
