// Writes every meeting that changed since its newest backup.
import { encodeAny } from 'lib0/buffer';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import {
  type BackupFolder,
  type BackupLabel,
  type BackupTarget,
  MAX_BACKUP_BYTES,
  type MeetingBackups,
} from '../../../shared/ipc/backups.ts';
import { type LibraryDb, type MeetingRow, rowsAfter, snapshotsFrom } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { isVerified } from '../log/load-meeting.ts';
import { roomKey } from '../meeting-rows.ts';
import { encodeArchive, PART_BYTES, partNames } from './archive.ts';
import { BackupError } from './backup-error.ts';
import { readSharing } from './sharing.ts';

export type BackupWriter = Pick<BackupFolder, 'list' | 'write'>;

/** A meeting that fails does not hold up the others; the first failure is thrown at the end. */
export async function backUpLibrary(
  db: LibraryDb,
  folder: BackupWriter,
  target: BackupTarget,
  now: number,
): Promise<void> {
  const existing = new Map((await folder.list('backups')).map((backups) => [backups.meeting, backups]));
  const failures: Error[] = [];

  async function backUp(
    row: MeetingRow,
    { title, date, kind, template }: Pick<BackupLabel, 'title' | 'date' | 'kind' | 'template'>,
    before?: MeetingBackups,
  ): Promise<void> {
    const meeting = row.id;
    const deleted = row.deletedAt !== null;
    if (deleted && !before) return;
    const hashes = await db.brought
      .where('[meeting+sha256]')
      .between([meeting, ''], [meeting, '\uffff'])
      .toArray();
    const attachments = (await db.blobs.bulkGet(hashes.map(({ sha256 }) => sha256))).filter((blob) => !!blob);
    // Attachments first, so that a backup never lists one that is not there.
    for (const attachment of attachments) {
      for (const [index, name] of partNames(attachment).entries()) {
        if (before?.names.includes(name)) continue;
        const part = new Blob([attachment.bytes]).slice(index * PART_BYTES, (index + 1) * PART_BYTES);
        await folder.write({
          meeting,
          name,
          label: null,
          bytes: new Uint8Array(await part.arrayBuffer()),
        });
      }
    }
    const sharing = await readSharing(db, meeting, target);
    const { room, identity, signingKey, userName, hostedAt } = sharing;
    const device = target === 'backups' ? String(Object(identity).device) : undefined;
    // Only the invite counts: who was last seen changes at every sync.
    const invite = Object(db.vault.open(roomKey(meeting), room)).room;
    const wrappedKey = Object(signingKey).wrappedKey ?? Object(room).room?.wrappedKey;
    const facts = [await rowKeys(db, meeting), title, date, deleted, attachments.length];
    const state = String(crc32(encodeAny([...facts, invite, wrappedKey, userName, hostedAt])));
    if (state === before?.label?.state && device === before.label.device && kind === before.label.kind)
      return;
    const bytes = encodeArchive({ meeting: row, ...(await readRows(db, meeting)), attachments, ...sharing });
    if (bytes.length > MAX_BACKUP_BYTES) throw new UserError(message('desktop.backup.tooLarge'));
    // Newest even when the clock was set back.
    const time = Math.max(Math.round(now), (before?.times[0] ?? 0) + 1);
    const label = {
      title,
      state,
      deleted,
      date,
      device,
      kind,
      template,
      createdAt: row.createdAt,
      ...(time > Math.round(now) && { madeAt: now }),
    };
    await folder.write({ meeting, name: `${time}.backup`, label, bytes });
  }

  for (const row of await db.meetings.toArray()) {
    const summary = (await db.summaries.get(row.id))?.summary;
    const kind = summary?.kind;
    const date = kind ? null : (summary?.firstDay ?? null);
    const title = ((kind && summary.series) || summary?.title || row.invitedAs || '').slice(0, 200);
    const template = summary && !kind && summary.template;
    await backUp(row, { title, date, kind, template }, existing.get(row.id)).catch((cause: Error) => {
      failures.push(new BackupError(title, cause));
    });
  }
  if (failures[0]) throw failures[0];
}

/** Changes with every edit and every version, and reads no document. */
function rowKeys(db: LibraryDb, id: MeetingId): Promise<unknown[]> {
  return Promise.all([
    rowsAfter(db, id, 0).last((row) => [row?.seq, row?.crc]),
    snapshotsFrom(db, id).toArray((rows) =>
      rows.filter(isVerified).map((row) => [row.id, row.crc, row.version]),
    ),
    db.kept.where('meeting').equals(id).primaryKeys(),
  ]);
}

async function readRows(
  db: LibraryDb,
  id: MeetingId,
): Promise<Record<'updates' | 'snapshots' | 'kept', unknown>> {
  const withBytes = async <Row extends { readonly id?: number }>(
    rows: Row[],
    table: LibraryDb['keptBytes'],
  ) => {
    const found = await table.bulkGet(rows.map((row) => row.id ?? 0));
    return rows.map((row, index) => ({ ...row, bytes: found[index]?.bytes ?? new Uint8Array() }));
  };
  // One transaction, so that no compaction runs between the snapshots and the log.
  const rows = await db.transaction(
    'r',
    [db.updates, db.snapshots, db.snapshotBytes, db.kept, db.keptBytes],
    async () => ({
      updates: await rowsAfter(db, id, 0).toArray(),
      snapshots: await withBytes(
        (await snapshotsFrom(db, id).toArray()).filter(isVerified),
        db.snapshotBytes,
      ),
      kept: await withBytes(await db.kept.where('meeting').equals(id).toArray(), db.keptBytes),
    }),
  );
  const base = rows.snapshots.slice(-1);
  const current = [...base, ...rows.updates.filter(({ seq = 0 }) => seq > (base[0]?.through ?? 0))];
  // A damaged meeting must not rotate its good backups away.
  if (current.some(({ bytes, crc }) => crc32(bytes) !== crc))
    throw new UserError(message('desktop.backup.meetingDamaged'));
  return rows;
}
