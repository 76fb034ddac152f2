import { answerJob, type WorkerJob } from '../worker-job.ts';
import { aloneWithCopies, openCopyFolder } from './copy-folder.ts';
import { copyMeetings, makeCopies } from './copy-meetings.ts';

answerJob<WorkerJob & { readonly now: number }>((db, { now }) =>
  aloneWithCopies(db.name, async () => {
    const folder = await openCopyFolder(db.name, navigator.storage);
    return folder?.isLocal ? makeCopies(db, now) : folder && copyMeetings(db, folder, now);
  }),
);
