// Rebuilds meetings from their safety copies and their backups. Either may have the last words, so the documents are merged;
// versions and attachments are only in the backup.

import { erasuresOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { BackupFolder, MeetingBackups } from '../../../shared/ipc/backups.ts';
import { type Archive, decodeArchive } from '../backups/archive.ts';
import { addHistory, type ReadBackup, restoredTables, restoreFiles } from '../backups/restore.ts';
import { keepEarlierKey, readSigningKeys } from '../keys/signing-keys.ts';
import { SIGNING_KEY } from '../keys/vault.ts';
import type { LibraryDb, MeetingRow, SettingRow } from '../library-db.ts';
import { refreshIndex } from '../lists/meeting-index.ts';
import { crc32 } from '../log/checksum.ts';
import { eraseStored } from '../log/erase-stored.ts';
import { loadMeeting } from '../log/load-meeting.ts';
import { roomKey } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import type { CopyFolder } from './copy-folder.ts';
import { decodeCopy, type SafetyCopy, timeOfCopy } from './copy-format.ts';

export type BackupReader = Pick<BackupFolder, 'list' | 'read'>;

interface Backup {
  readonly archive: Archive;
  readonly time: number;
  readonly isDeleted: boolean;
  readonly read: ReadBackup;
}

export async function mergeCopies(
  db: LibraryDb,
  folder: CopyFolder,
  names: readonly string[],
  backups?: BackupReader,
): Promise<void> {
  const found: { id: MeetingId; copy: SafetyCopy | null }[] = [];
  for (const name of names) {
    const bytes = await folder.read(name);
    found.push({ id: name as MeetingId, copy: bytes && decodeCopy(bytes) });
  }
  // Every copy has the device's settings, and the first to bring one wins.
  found.sort((a, b) => timeOfCopy(b.copy) - timeOfCopy(a.copy));
  const { device } = Object(found[0]?.copy?.settings.find(({ key }) => key === 'identity')?.value);
  const listed = await backups?.list('backups').catch(console.warn);
  const recovered: MeetingId[] = [];
  for (const { id, copy } of found) {
    const entry = listed?.find(({ meeting }) => meeting === id);
    const backup = backups && entry ? await newestBackup(backups, entry, device) : null;
    if (!copy && listed && !entry) await folder.remove(id);
    if (!copy && !backup) continue;
    if (backup) await restoreFiles(db, backup.read, backup.archive, id);
    await putBack(db, id, copy, backup);
    if (backup) await keepSigningKey(db, backup.archive.signingKey);
    // The older copy may hold text that the newer one has erased.
    const doc = backup && (await loadMeeting(db, id))?.doc;
    if (doc && erasuresOf(doc).length > 0) await eraseStored(db, id);
    recovered.push(id);
  }
  if (recovered.length === 0) return;
  // Without this, Home would be empty until the index worker has run.
  await refreshIndex(db).catch(console.warn);
  // A series' own documents are stored as templates too.
  const count = (await db.summaries.bulkGet(recovered)).filter((row) => !row?.summary.template).length;
  if (count > 0) await createSettings(db).put('safety.brought-back', count);
}

/** Skips damaged backups, and those of another computer that uses the same folder. */
async function newestBackup(
  backups: BackupReader,
  { meeting, times, label, madeAt }: MeetingBackups,
  device: unknown,
): Promise<Backup | null> {
  const read: ReadBackup = (name) => backups.read({ source: 'backups', meeting, name });
  for (const time of times) {
    const archive = await read(`${time}.backup`).then(decodeArchive).catch(console.warn);
    if (archive && (!device || Object(archive.identity).device === device))
      return {
        archive,
        time: madeAt?.[time] ?? time,
        read,
        isDeleted: time === times[0] && label?.deleted === true,
      };
  }
  return null;
}

/** One transaction, because a meeting that is here is not recovered again. */
function putBack(
  db: LibraryDb,
  id: MeetingId,
  copy: SafetyCopy | null,
  backup: Backup | null,
): Promise<void> {
  const newer = backup && backup.time >= timeOfCopy(copy) ? backup : null;
  const deletedAt = newer?.isDeleted ? (copy?.meeting.deletedAt ?? newer.time) : null;
  const { erasures: _, ...row } = (
    newer ? { ...newer.archive.meeting, id, deletedAt } : { ...copy?.meeting }
  ) as MeetingRow;
  const { identity, signingKey, userName } = backup?.archive ?? {};
  const settings: readonly SettingRow[] = [
    { key: roomKey(id), value: newer?.archive.room },
    ...(copy?.settings ?? []),
    { key: 'identity', value: identity },
    { key: SIGNING_KEY, value: signingKey },
    { key: 'preferences', value: userName ? { name: userName } : undefined },
  ];
  return db.transaction('rw', restoredTables(db), async () => {
    if (await db.meetings.get(id)) await db.meetings.update(id, { erasures: 0 });
    else {
      await db.meetings.add(row);
      if (backup) await addHistory(db, id, backup.archive);
    }
    if (copy?.update) {
      const at = Math.max(copy.at, backup?.archive.updates.at(-1)?.at ?? 0) as Instant;
      await db.updates.add({ meeting: id, at, bytes: copy.update, crc: crc32(copy.update) });
    }
    const kept = new Set(await db.settings.toCollection().primaryKeys());
    await db.settings.bulkAdd(
      settings.filter(({ key, value }) => value !== undefined && !kept.has(key) && kept.add(key)),
    );
  });
}

/** The key that owns a meeting may have come to this device after its last safety copy. */
async function keepSigningKey(db: LibraryDb, stored: unknown): Promise<void> {
  if (!stored || !(await db.vault.unlock(SIGNING_KEY, stored))) return;
  if (!(await readSigningKeys(db)).includes(db.vault.open(SIGNING_KEY, stored)))
    await keepEarlierKey(db, stored);
}
