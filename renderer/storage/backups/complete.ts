// Completes a document that is in the library with what its backup has.
//
// The app makes some documents by itself, under ids that it derives or is told: a closed session, a series' meeting or list,
// a meeting that is joined. After an interrupted restore, such a document is here without the backup's words. Its row is then
// younger than the backup's, which a restore keeps. The two are merged as two devices' copies are, so neither loses a word.

import * as Y from 'yjs';
import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { MeetingBackups } from '../../../shared/ipc/backups.ts';
import { isClosedId } from '../deletions.ts';
import { type LibraryDb, type MeetingRow, snapshotsFrom } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { compact } from '../log/compaction.ts';
import { erasingKey } from '../log/follow-erasures.ts';
import { loadMeeting } from '../log/load-meeting.ts';
import { openLogChannel } from '../log/stored-meeting.ts';
import { roomKey } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import { isShown } from '../versions/version-policy.ts';
import { type Archive, decodeArchive } from './archive.ts';
import {
  addHistory,
  documentOf,
  type ReadBackup,
  type Restored,
  restoredTables,
  restoreFiles,
} from './restore.ts';
import { prepareSharing } from './sharing.ts';

/** The time of a backup that has something which the document of `row` lacks, or `null`. Usually this reads no backup. */
export async function findLacking(
  db: LibraryDb,
  row: MeetingRow,
  { label, times, madeAt, names }: MeetingBackups,
  read: ReadBackup,
): Promise<number | null> {
  // A damaged backup is reported when it is restored by itself.
  const readArchive = (time: number): Promise<Archive | null> =>
    read(`${time}.backup`)
      .then(decodeArchive)
      .catch(() => null);
  const isClosed = isClosedId(row.id);
  const { device } = await createSettings(db).get('identity');
  const isOwn = Boolean(device) && label?.device === device;
  const mayDiffer = !isOwn && (isClosed || label?.createdAt !== row.createdAt);
  // An automatic backup of the incomplete document may be the newest by now.
  const earlier = times.find((time) => (madeAt?.[time] ?? time) < row.createdAt);
  for (const time of new Set([mayDiffer ? times[0] : undefined, earlier])) {
    if (time === undefined) continue;
    const archive = await readArchive(time);
    if (!archive) continue;
    // The series may have given the id of a deleted meeting to a new one. Releases up to 0.10.0 noted that only in the label.
    const isKept = time === times[0] ? !label?.deleted : archive.meeting.deletedAt === null;
    if ((isKept || isClosed) && (await lacksDocument(db, row, archive))) return time;
  }
  const absent = await absentFiles(db, row.id, names);
  for (const time of absent.length > 0 ? times : []) {
    const { meeting, attachments = [] } = (await readArchive(time)) ?? {};
    if (meeting?.createdAt === row.createdAt && attachments.some(({ sha256 }) => absent.includes(sha256)))
      return time;
  }
  return null;
}

/** The hashes of the files that a meeting lists and lacks, and that are among the `names` of its backups. */
async function absentFiles(db: LibraryDb, id: MeetingId, names: readonly string[]): Promise<string[]> {
  const listed = (await db.summaries.get(id))?.files ?? [];
  const offered = listed.filter((sha256) => names.some((name) => name.startsWith(sha256)));
  const here = await db.brought.bulkGet(offered.map((sha256) => [id, sha256]));
  return offered.filter((_, index) => !here[index]);
}

const isShared = (memory: unknown): boolean => Boolean(Object(memory).room ?? Object(memory).follows);

async function lacksDocument(db: LibraryDb, row: MeetingRow, archive: Archive): Promise<boolean> {
  if (!isClosedId(row.id)) {
    // A meeting that was restored whole stays as it is. Another state of it comes back as a copy.
    if (archive.meeting.createdAt === row.createdAt) return false;
    // Merging would send words that were private to everybody who has the meeting now.
    if (!isShared(archive.room) && isShared((await db.settings.get(roomKey(row.id)))?.value)) return false;
  }
  const loaded = await loadMeeting(db, row.id);
  if (loaded?.damage) return false;
  if (archive.meeting.createdAt < row.createdAt) return true;
  const doc = loaded?.doc ?? new Y.Doc();
  const before = Y.snapshot(doc);
  return !Y.equalSnapshots(before, Y.snapshot(documentOf(archive, doc)));
}

/** Adds the backup's attachments, words and versions to the document of `row`. Its keys and access stay. */
export async function completeMeeting(
  db: LibraryDb,
  read: ReadBackup,
  row: MeetingRow,
  time: number,
): Promise<Restored> {
  const { id } = row;
  const archive = decodeArchive(await read(`${time}.backup`));
  const lostFiles = await restoreFiles(db, read, archive, id);
  if (!(await lacksDocument(db, row, archive))) return { id, lostFiles };
  const restoreSharing = await prepareSharing(db, id, 'merge', archive);
  const { sharing, hasErasures } = await db.transaction('rw', restoredTables(db), async () => ({
    hasErasures: await mergeArchive(db, id, archive),
    sharing: await restoreSharing(),
  }));
  const channel = openLogChannel(db, id);
  channel.postMessage(null);
  channel.close();
  if (hasErasures) await compact(db, id, { minRows: Number.POSITIVE_INFINITY, erase: true });
  return { id, lostFiles, ...sharing };
}

/** Call it in a transaction. Resolves with whether either side may hold text that the other has erased. */
async function mergeArchive(db: LibraryDb, id: MeetingId, archive: Archive): Promise<boolean> {
  const [row, loaded] = [await db.meetings.get(id), await loadMeeting(db, id)];
  if (!row || loaded?.damage) throw new Error('The meeting was purged or damaged during the restore');
  const doc = documentOf(archive, loaded?.doc);
  const own = [
    ...(await snapshotsFrom(db, id).toArray()).filter(isShown),
    ...(await db.kept.where('meeting').equals(id).toArray()),
  ];
  const known = new Set(own.map(({ at }) => at));
  // Each version gets a position after the present log. The merged document follows them, and replaces the backup's log.
  const snapshots = archive.snapshots
    .filter((each) => isShown(each as never) && !known.has(each.at))
    .map((each) => ({ ...each, floor: 0 }));
  const kept = archive.kept.filter(({ at }) => !known.has(at));
  await addHistory(db, id, { ...archive, updates: [], snapshots, kept });
  const lasts = [loaded?.rows.at(-1) ?? loaded?.base, archive.updates.at(-1) ?? archive.snapshots.at(-1)];
  const at = Math.max(...lasts.map((last) => last?.at ?? archive.meeting.createdAt)) as Instant;
  const bytes = Y.encodeStateAsUpdate(doc);
  await db.updates.add({ meeting: id, at, bytes, crc: crc32(bytes) });
  await db.meetings.update(id, { createdAt: Math.min(row.createdAt, archive.meeting.createdAt) as Instant });
  const erasures = erasuresOf(doc).length;
  // With this mark, the next start erases in the other holders too, even if the restore ends here.
  if (erasures > 0) await createSettings(db).put(erasingKey(id), erasures);
  return erasures > 0;
}
