// Adds a backup to the library. Never overwrites: a meeting that is already here comes back as an unshared copy.

import type { Table } from 'dexie';
import * as Y from 'yjs';
import { closedItems } from '../../../shared/doc/closed/closed-items.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { detachFromSeries } from '../../../shared/doc/series/detach.ts';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import type { MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { isClosedId } from '../deletions.ts';
import { putBlob } from '../files/blobs.ts';
import type { KeptRow, LibraryDb, MeetingRow, SnapshotRow } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { type Archive, decodeArchive, partNames } from './archive.ts';
import { prepareSharing, type RestoredSharing } from './sharing.ts';

/** Reads a file among the backups of one meeting. */
export type ReadBackup = (name: string) => Promise<Uint8Array>;

export interface Restored extends RestoredSharing {
  readonly id: MeetingId;
  /** Attachments that could not be restored. They do not keep the minutes from coming back. */
  readonly lostFiles: number;
  /** Where it came back as a copy. */
  readonly copyTitle?: string;
  /** The copy has closed items, whose sessions are backups of their own. */
  readonly lacksSessions?: true;
}

/** For a meeting that is already here. */
interface CopyNames {
  readonly newId: NewId;
  /** The backup's true date, where its name is later. */
  readonly madeAt?: number;
  title(original: string): string;
}

export async function restoreMeeting(
  db: LibraryDb,
  read: ReadBackup,
  original: MeetingId,
  time: number,
  copy: CopyNames,
): Promise<Restored> {
  const archive = decodeArchive(await read(`${time}.backup`));
  const id = (await db.meetings.get(original)) ? (copy.newId() as MeetingId) : original;
  const lostFiles = await restoreFiles(db, read, archive, id, original);
  const restoreSharing = await prepareSharing(db, id, id === original ? 'missing' : 'copy', archive);
  const renamed = id === original ? null : renameCopy(archive, copy);
  const closedIn = isClosedId(id) && readMeta(documentOf(archive)).closedIn;
  const sharing = await db.transaction('rw', restoredTables(db), async () => {
    // A closed session is deleted for as long as its meeting is.
    const deletedAt = (closedIn && (await db.meetings.get(closedIn))?.deletedAt) || null;
    await db.meetings.add({ ...archive.meeting, id, deletedAt } as MeetingRow);
    await addHistory(db, id, archive);
    if (renamed) {
      const { bytes } = renamed;
      await db.updates.add({ meeting: id, at: (copy.madeAt ?? time) as Instant, bytes, crc: crc32(bytes) });
    }
    return restoreSharing();
  });
  const lacksSessions = renamed && closedItems(readMeeting(documentOf(archive))).length > 0;
  return {
    id,
    lostFiles,
    ...sharing,
    ...(renamed && { copyTitle: renamed.title }),
    ...(lacksSessions && { lacksSessions }),
  };
}

export function restoredTables(db: LibraryDb): readonly Table[] {
  return [db.meetings, db.updates, db.snapshots, db.snapshotBytes, db.kept, db.keptBytes, db.settings];
}

/** Returns how many attachments could not be restored. */
export async function restoreFiles(
  db: LibraryDb,
  read: ReadBackup,
  archive: Archive,
  id: MeetingId,
  original = id,
): Promise<number> {
  let lostFiles = 0;
  for (const attachment of archive.attachments) {
    try {
      const parts: Blob[] = [];
      for (const name of partNames(attachment)) parts.push(new Blob([new Uint8Array(await read(name))]));
      const { sha256 } = await putBlob(db, id, new Blob(parts), attachment.type);
      // The original may have come back from a safety copy, which has no attachments.
      await db.brought.put({ meeting: original, sha256 });
      if (sha256 !== attachment.sha256) lostFiles += 1;
    } catch (error) {
      console.warn('An attachment was not restored', error);
      lostFiles += 1;
    }
  }
  return lostFiles;
}

/** Applies the backup's document to `doc`. */
export function documentOf({ snapshots, updates }: Archive, doc = new Y.Doc()): Y.Doc {
  const base = snapshots.at(-1);
  doc.transact(() => {
    if (base) Y.applyUpdateV2(doc, base.bytes);
    for (const { seq, bytes } of updates) if (seq > (base?.through ?? 0)) Y.applyUpdate(doc, bytes);
  });
  return doc;
}

/** The edit that tells a copy from its original; `null` for a document that this version must not write to. */
function renameCopy(archive: Archive, copy: CopyNames): { title: string; bytes: Uint8Array } | null {
  const doc = documentOf(archive);
  try {
    if (!['current', 'older'].includes(checkVersion(doc))) return null;
    const title = copy.title(readRecord(doc).meta.title);
    const before = Y.encodeStateVector(doc);
    editMeta(doc, { title });
    detachFromSeries(doc);
    return { title, bytes: Y.encodeStateAsUpdate(doc, before) };
  } finally {
    doc.destroy();
  }
}

/** Log positions are counted across the library, so the backup's are mapped, in order, onto fresh ones. */
export async function addHistory(db: LibraryDb, meeting: MeetingId, archive: Archive): Promise<void> {
  const updates = new Map(archive.updates.map((row) => [row.seq, row]));
  const marks = archive.snapshots.flatMap(({ through, floor }) => [through, floor]);
  const positions = new Map<number, number>([[0, 0]]);
  for (const old of [...updates.keys(), ...marks].sort((a, b) => a - b)) {
    if (positions.has(old)) continue;
    const { at = 0, bytes = new Uint8Array(), crc = 0 } = updates.get(old) ?? {};
    const seq = await db.updates.add({ meeting, at: at as Instant, bytes, crc });
    // That row was compacted away; only its position is needed.
    if (!updates.has(old)) await db.updates.delete(seq);
    positions.set(old, seq);
  }
  for (const { bytes, ...row } of archive.snapshots) {
    const moved = { through: positions.get(row.through), floor: positions.get(row.floor) };
    const id = await db.snapshots.add({
      ...row,
      ...moved,
      meeting,
      size: bytes.length,
      verified: 1,
    } as SnapshotRow);
    await db.snapshotBytes.add({ id, bytes });
  }
  for (const { bytes, ...row } of archive.kept) {
    await db.keptBytes.add({
      id: await db.kept.add({ ...row, meeting, size: bytes.length } as KeptRow),
      bytes,
    });
  }
}
