import type { Instant } from '../../../shared/domain/time.ts';
import type { LibraryDb } from '../library-db.ts';
import { askWorker, type WorkerJob } from '../worker-job.ts';
import { rebuildIndex, refreshIndex } from './meeting-index.ts';

export interface IndexJob extends WorkerJob {
  /** `null` makes only what is missing or behind; else all of it, at this time. */
  readonly anew: Instant | null;
}

/** Brings what is derived from the meetings up to date: after an update of Quorum that may be hundreds of documents to read. */
export function updateIndex(db: LibraryDb, anew: Instant | null = null): Promise<void> {
  // Node (the tests) has no workers of this kind, and nobody typing.
  if (typeof Worker === 'undefined') return anew === null ? refreshIndex(db) : rebuildIndex(db, anew);
  const start = (): Worker => new Worker(new URL('./index-worker.ts', import.meta.url), { type: 'module' });
  const job: IndexJob = { database: db.name, anew };
  return askWorker(start, job, 'The index was not made');
}
