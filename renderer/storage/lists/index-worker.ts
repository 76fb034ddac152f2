import { answerJob } from '../worker-job.ts';
import type { IndexJob } from './indexer.ts';
import { refreshIndex } from './meeting-index.ts';

answerJob<IndexJob>((db, { only }) => refreshIndex(db, only));
