import { answerJob, type WorkerJob } from '../worker-job.ts';
import { openCopyFolder } from './copy-folder.ts';
import { copyUnderLock } from './copy-meetings.ts';

answerJob<WorkerJob & { readonly now: number }>(async (db, { now }) => {
  const folder = await openCopyFolder(db.name, navigator.storage);
  return folder && copyUnderLock(db, folder, now);
});
