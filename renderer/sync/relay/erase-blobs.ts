// An erasure's snapshot replaces the records of a room, but not its attachments, which anybody with a link can list.

import type * as Y from 'yjs';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { keptFiles } from '../../../shared/domain/versions/frozen.ts';
import { blobNamesOf, MANIFEST } from './blob-names.ts';
import { writeRecord } from './records.ts';
import { orThrow } from './room-admin.ts';
import type { RoomLog } from './room-log.ts';

/** Deletes the files that the meeting no longer lists from the relay. Rejects with a `RelayError`. */
export async function eraseBlobs(log: RoomLog, doc: Y.Doc): Promise<void> {
  const { hashOf, manifestOf, piecesOf } = blobNamesOf(log.keys);
  const stored = (await orThrow(log.requests.listBlobs(MANIFEST))).flatMap(hashOf);
  const kept = new Set(keptFiles(readMeeting(doc)).map(({ sha256 }) => sha256));
  const removed = stored.filter((sha256) => !kept.has(sha256));
  for (const sha256 of removed) {
    // The manifest goes last, because a second attempt finds the file by it.
    await orThrow(log.requests.deleteBlobs(piecesOf(sha256)));
    await orThrow(log.requests.deleteBlobs(manifestOf(sha256)));
  }
  // A colleague who has just attached one of them learns from this that it must be uploaded again.
  if (removed.length > 0) await orThrow(log.append(writeRecord(log.keys, { type: 'files' })));
}
