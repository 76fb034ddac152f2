import { answerJob } from '../worker-job.ts';
import { compact } from './compaction.ts';
import type { CompactionJob } from './compactor.ts';

answerJob((db, job: CompactionJob) => compact(db, job.meeting, job));
