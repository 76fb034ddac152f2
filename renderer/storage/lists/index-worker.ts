import { answerJob } from '../worker-job.ts';
import type { IndexJob } from './indexer.ts';
import { rebuildIndex, refreshIndex } from './meeting-index.ts';

answerJob((db, { anew }: IndexJob) => (anew === null ? refreshIndex(db) : rebuildIndex(db, anew)));
