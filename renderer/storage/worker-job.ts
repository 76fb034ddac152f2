// One long job over the library in a worker of its own, so that it never delays a key press.

import type { Dispose } from '../../shared/base/disposer.ts';
import { whileUnfrozen } from './freezing.ts';
import { LibraryDb } from './library-db.ts';

export interface WorkerJob {
  readonly database: string;
}

/** The worker's script did not load, as happens offline in a browser that has not cached it. */
export class WorkerStartError extends Error {}

/** Logs a worker's error and marks it as handled, so that the browser does not throw it again in the page. */
export function takeWorkerError(event: ErrorEvent, failure: string): Error {
  if (!event.message) return new WorkerStartError(`${failure}: its worker did not start`);
  event.preventDefault();
  const error = new Error(`${failure}: ${event.message}`);
  console.warn(error);
  return error;
}

function askOnce<Answer>(worker: Worker, job: WorkerJob, failure: string): Promise<Answer> {
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }: MessageEvent<Answer>) => {
      worker.terminate();
      resolve(data);
    };
    worker.onerror = (event) => {
      worker.terminate();
      reject(takeWorkerError(event, failure));
    };
    worker.postMessage(job);
  });
}

/**
 * Gives `job` to a fresh worker and ends it with the answer. Rejects with an Error that begins with `failure`.
 *
 * A worker freezes with its page, and its open transaction would block other windows. It is ended then, and the job is
 * repeated when the page resumes.
 */
export function askWorker<Answer>(start: () => Worker, job: WorkerJob, failure: string): Promise<Answer> {
  let stop: Dispose | undefined;
  return new Promise<Answer>((resolve, reject) => {
    stop = whileUnfrozen(() => {
      const worker = start();
      askOnce<Answer>(worker, job, failure).then(resolve, reject);
      return () => worker.terminate();
    });
  }).finally(() => stop?.());
}

/** The worker's end of it. */
export function answerJob<Job extends WorkerJob>(work: (db: LibraryDb, job: Job) => Promise<unknown>): void {
  self.onmessage = async ({ data }: MessageEvent<Job>) => {
    const db = new LibraryDb({ name: data.database });
    try {
      self.postMessage(await work(db, data));
    } catch (error) {
      // A rejected promise does not reach `worker.onerror`; a reported error does.
      reportError(error);
    } finally {
      db.close();
    }
  };
}
