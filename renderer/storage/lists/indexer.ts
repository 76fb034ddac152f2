import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { askWorker, type WorkerJob } from '../worker-job.ts';
import { DERIVED_FORM } from './derived.ts';
import { refreshIndex } from './meeting-index.ts';

export interface IndexJob extends WorkerJob {
  readonly only: readonly MeetingId[] | undefined;
}

/** Brings what is derived from the meetings up to date: after an update of Quorum that may be hundreds of documents to read. */
export function updateIndex(db: LibraryDb, only?: readonly MeetingId[]): Promise<void> {
  // Node (the tests) has no workers of this kind, and nobody typing.
  if (typeof Worker === 'undefined') return refreshIndex(db, only);
  const start = (): Worker => new Worker(new URL('./index-worker.ts', import.meta.url), { type: 'module' });
  const job: IndexJob = { database: db.name, only };
  return askWorker(start, job, 'The index was not made');
}

/** Does so only if another version of the app made some list entry. */
export async function convertIndex(db: LibraryDb): Promise<void> {
  if (await db.summaries.filter(({ form }) => form !== DERIVED_FORM).first()) await updateIndex(db);
}
