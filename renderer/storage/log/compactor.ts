import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { askWorker, type WorkerJob } from '../worker-job.ts';
import { type CompactionOptions, type CompactionOutcome, compact } from './compaction.ts';

export type Compactor = (meeting: MeetingId, options: CompactionOptions) => Promise<CompactionOutcome>;

export interface CompactionJob extends CompactionOptions, WorkerJob {
  readonly meeting: MeetingId;
}

export function createCompactor(db: LibraryDb): Compactor {
  // Node (the tests) has no workers of this kind, and nobody typing.
  if (typeof Worker === 'undefined') return (meeting, options) => compact(db, meeting, options);
  return (meeting, options) => {
    const start = (): Worker =>
      new Worker(new URL('./compaction-worker.ts', import.meta.url), { type: 'module' });
    const job: CompactionJob = { database: db.name, meeting, ...options };
    return askWorker(start, job, 'Compaction failed');
  };
}
