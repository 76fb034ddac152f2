import { answerJob } from '../worker-job.ts';
import { refreshIndex } from './meeting-index.ts';

answerJob((db) => refreshIndex(db));
