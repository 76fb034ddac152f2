// Adds a backup to the library. Never overwrites: a meeting that is already here comes back as an unshared copy.
import type { MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { BackupFolder } from '../../../shared/ipc/backups.ts';
import { putBlob } from '../blobs.ts';
import { SIGNING_KEY } from '../keys/vault.ts';
import type { KeptRow, LibraryDb, MeetingRow, SnapshotRow } from '../library-db.ts';
import { ROOMS, roomKey } from '../meeting-rows.ts';
import { type Archive, decodeArchive, IDENTITY, partNames } from './archive.ts';

export interface Restored {
  readonly id: MeetingId;
  /** Attachments that could not be restored. They do not keep the minutes from coming back. */
  readonly lostFiles: number;
  /** It was shared, but this device's keychain cannot open its keys. */
  readonly lostKeys?: true;
}

export async function restoreMeeting(
  db: LibraryDb,
  folder: BackupFolder,
  original: MeetingId,
  time: number,
  newId: NewId,
): Promise<Restored> {
  const read = (name: string): Promise<Uint8Array> => folder.read({ meeting: original, name });
  const archive = decodeArchive(await read(`${time}.backup`));
  const id = (await db.meetings.get(original)) ? (newId() as MeetingId) : original;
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
  const hasKeys =
    (await db.vault.unlock(roomKey(id), archive.room)) &&
    (await db.vault.unlock(SIGNING_KEY, archive.signingKey));
  const tables = [
    db.meetings,
    db.updates,
    db.snapshots,
    db.snapshotBytes,
    db.kept,
    db.keptBytes,
    db.settings,
  ];
  await db.transaction('rw', tables, async () => {
    await db.meetings.add({ ...archive.meeting, id, deletedAt: null } as MeetingRow);
    await addHistory(db, id, archive);
    if (id === original && archive.room && hasKeys) await restoreSharing(db, id, archive);
  });
  return {
    id,
    lostFiles,
    ...(id === original && !hasKeys && Object(archive.room).room && { lostKeys: true }),
  };
}

/** Log positions are counted across the library, so the backup's are mapped, in order, onto fresh ones. */
async function addHistory(db: LibraryDb, meeting: MeetingId, archive: Archive): Promise<void> {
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

/** The backup's identity is adopted only while no shared meeting here depends on the present one. */
async function restoreSharing(db: LibraryDb, id: MeetingId, archive: Archive): Promise<void> {
  const put = (key: string, stored: unknown): Promise<string> =>
    db.settings.put({ key, value: db.vault.seal(key, db.vault.open(key, stored)) });
  const rooms = await db.settings.where('key').startsWith(ROOMS).toArray();
  if (!rooms.some(({ value }) => Object(value).room)) {
    const present = Object((await db.settings.get(IDENTITY))?.value);
    // The device id stays: the computer that made the backup may still be in use.
    await db.settings.put({ key: IDENTITY, value: { ...present, user: Object(archive.identity).user } });
    if (archive.signingKey) await put(SIGNING_KEY, archive.signingKey);
  }
  await put(roomKey(id), archive.room);
}
