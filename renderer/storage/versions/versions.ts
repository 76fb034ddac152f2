// The versions of a meeting on this computer, as history lists and opens them: the snapshots that say more than the log
// needs, and the states around a repair. A version is read into a document of its own; the meeting is never touched.

import * as Y from 'yjs';
import { dropMovedLines } from '../../../shared/doc/closed/drop-moved-lines.ts';
import { copyMeeting } from '../../../shared/doc/copy-meeting.ts';
import { repairDocument } from '../../../shared/doc/repair-document.ts';
import { metaOf, SCHEMA_VERSION } from '../../../shared/doc/schema.ts';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { type KeptRow, type LibraryDb, type SnapshotRow, snapshotsFrom } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { isVerified, loadMeeting } from '../log/load-meeting.ts';
import { isShown, keptSnapshots, type VersionReason } from './version-policy.ts';

export interface Version {
  /** For addresses: letters and digits. */
  readonly id: string;
  /** The last change in it. */
  readonly at: Instant;
  /**
   * Why it is there: on purpose, before the first edit of a later day, every so often while people wrote, or around a
   * repair (the spoilt state, and the last good one before it).
   */
  readonly why: VersionReason | 'day' | 'edited' | KeptRow['state'];
  /** The name it was given, or what a repair was for; '' for all others. */
  readonly name: string;
  /** Who named it, pressed or restored; '' where nobody is known. */
  readonly by: string;
  /** Bytes on the disk. */
  readonly size: number;
  /** Its Yjs state vector: who wrote between two versions follows from it. `null` of old ones. */
  readonly vector: Uint8Array | null;
}

/** Latest first. */
export async function listVersions(db: LibraryDb, meeting: MeetingId): Promise<readonly Version[]> {
  const [snapshots, kept] = await Promise.all([
    snapshotsFrom(db, meeting).reverse().toArray(),
    db.kept.where('meeting').equals(meeting).toArray(),
  ]);
  const shown = snapshots.filter((row) => isVerified(row) && isShown(row));
  const repairs = kept.map(({ id = 0, at, state, reason, size }): Version => {
    return { id: `k${id}`, at, why: state, name: reason, by: '', size, vector: null };
  });
  const versions = shown.filter((row) => !isSaidElsewhere(row, shown)).map(asVersion);
  return [...versions, ...repairs].sort((a, b) => b.at - a.at);
}

/** The same state may have been kept on purpose as well. */
function isSaidElsewhere(row: SnapshotRow, shown: readonly SnapshotRow[]): boolean {
  return !row.version && shown.some(({ through, version }) => version && through === row.through);
}

function asVersion({ id = 0, at, kind, version, size, vector }: SnapshotRow): Version {
  const why = version?.why ?? (kind === 'day' ? 'day' : 'edited');
  return {
    ...{ id: String(id), at, why, size, vector: vector ?? null },
    ...{ name: version?.name ?? '', by: version?.by ?? '' },
  };
}

/** A document of its own, the caller's to destroy. Throws, with a reason for the user, where it cannot be read. */
export async function readVersion(db: LibraryDb, id: string): Promise<Y.Doc> {
  return (await loadVersion(db, id)).doc;
}

async function loadVersion(db: LibraryDb, id: string): Promise<{ meeting: MeetingId; doc: Y.Doc }> {
  const isKept = id.startsWith('k');
  const key = Number(isKept ? id.slice(1) : id);
  const [row, bytes] = await Promise.all(
    isKept ? [db.kept.get(key), db.keptBytes.get(key)] : [db.snapshots.get(key), db.snapshotBytes.get(key)],
  );
  if (!row || !bytes) throw new UserError(message('app.version.gone'));
  if (crc32(bytes.bytes) !== row.crc) throw new UserError(message('app.version.damaged'));
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, bytes.bytes);
  return { meeting: row.meeting, doc };
}

/**
 * `fill` makes an empty document a version of `meeting`, as a draft of its own that works. Throws, with a reason for the
 * user.
 */
export async function copyVersion(
  db: LibraryDb,
  id: string,
  now: Instant,
): Promise<{ readonly meeting: MeetingId; readonly fill: (to: Y.Doc) => void }> {
  const { meeting, doc: from } = await loadVersion(db, id);
  const version = checkVersion(from);
  if (version === 'newer') throw new UserError(message('app.open.updateToCopy'));
  const current = await loadMeeting(db, meeting);
  if (current) dropMovedLines(from, current.doc);
  current?.doc.destroy();
  const fill = (to: Y.Doc): void => {
    copyMeeting(from, to, now);
    // Nobody else has this copy, so there is nobody whom a wrong version could mislead.
    if (version === 'broken') metaOf(to).set('schema', SCHEMA_VERSION);
    repairDocument(to, null);
    from.destroy();
  };
  return { meeting, fill };
}

/** Lets go of versions that became too old since the meeting was last written in. */
export async function thinVersions(db: LibraryDb, meeting: MeetingId, now: Instant): Promise<void> {
  const rows = (await snapshotsFrom(db, meeting).reverse().toArray()).filter(isVerified);
  const kept = keptSnapshots(rows, now);
  const gone = rows.flatMap(({ id }) => (id === undefined || kept.has(id) ? [] : [id]));
  if (gone.length === 0) return;
  await db.transaction('rw', db.snapshots, db.snapshotBytes, () =>
    Promise.all([db.snapshots.bulkDelete(gone), db.snapshotBytes.bulkDelete(gone)]),
  );
}
