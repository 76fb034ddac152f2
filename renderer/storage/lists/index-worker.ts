// The worker that rebuilds the summaries, registers and search passages of the stored meetings: of all, or of those in `only`.
// Reading every document would block the page.

import { answerJob } from '../worker-job.ts';
import type { IndexJob } from './indexer.ts';
import { refreshIndex } from './meeting-index.ts';

answerJob<IndexJob>((db, { only }) => refreshIndex(db, only));
