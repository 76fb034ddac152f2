// States of meetings that are kept before a merge or upgrade, or around a repair (the spoilt one and the last good one).
// Apart from the snapshots, which the log builds on: nothing is ever built on a spoilt state. History lists them with the
// others (versions.ts).

import * as Y from 'yjs';
import { LOADED } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { checkVersion } from '../../../shared/doc/upgrade.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { KeptRow, LibraryDb } from '../library-db.ts';
import { filesOf } from '../lists/derived.ts';
import { crc32 } from '../log/checksum.ts';
import { loadLastGood } from './last-good.ts';

/** Rows for a meeting; the oldest go. */
export const KEPT_ROWS = 10;

/**
 * Keeps the document as it is, and its last good state. Resolves when both are on the disk, with the good one, which
 * is the caller's to destroy; `null` where there is none.
 */
export async function keepVersions(
  db: LibraryDb,
  meeting: MeetingId,
  doc: Y.Doc,
  { reason, now }: { readonly reason: string; readonly now: Instant },
): Promise<Y.Doc | null> {
  const good = await loadLastGood(db, meeting);
  const states = [
    { state: 'spoilt' as const, at: now, ...contentOf(doc) },
    ...(good ? [{ state: 'good' as const, at: good.at, ...contentOf(good.doc) }] : []),
  ];
  const rows = states.map((state) => ({ ...state, meeting, keptAt: now, reason }));
  await addRows(db, meeting, rows, (all) => all.filter(isOfRepair).slice(0, -KEPT_ROWS));
  return good?.doc ?? null;
}

/** Counted apart from repairs, so that frequent merges never push those out. */
const MERGE_ROWS = 20;

/** Encodes the document before it returns, so the caller can merge at once without waiting for the disk. */
export function keepBeforeMerge(db: LibraryDb, meeting: MeetingId, doc: Y.Doc, now: Instant): Promise<void> {
  const row: NewRow = { meeting, state: 'before-merge', at: now, keptAt: now, reason: '', ...contentOf(doc) };
  return addRows(db, meeting, [row], (all) => all.filter(isBeforeMerge).slice(0, -MERGE_ROWS));
}

/**
 * Backs up a document of an older schema, whoever upgrades it: this window or a peer. The log awaits the returned
 * function before each write, so an upgrade never reaches the disk ahead of its backup. Backups never expire.
 */
export function backUpBeforeUpgrade(
  db: LibraryDb,
  meeting: MeetingId,
  doc: Y.Doc,
  now: () => Instant,
): () => Promise<void> {
  let backup: NewRow | null = null;
  doc.on('beforeTransaction', ({ origin }: Y.Transaction) => {
    if (backup || origin === LOADED || checkVersion(doc) !== 'older') return;
    const at = now();
    backup = { meeting, state: 'before-upgrade', at, keptAt: at, reason: '', ...contentOf(doc) };
  });
  return async () => {
    if (!backup || checkVersion(doc) === 'older') return;
    const { state, bytes } = backup;
    const crc = crc32(bytes);
    // Another window, or a run that was killed, may have stored the same state.
    await addRows(db, meeting, [backup], (all) =>
      all.filter((row) => row.state === state && row.crc === crc).slice(1),
    );
    backup = null;
  };
}

type NewRow = Omit<KeptRow, 'size' | 'crc'> & { readonly bytes: Uint8Array };

const isOfRepair = ({ state }: KeptRow): boolean => state === 'spoilt' || state === 'good';
const isBeforeMerge = ({ state }: KeptRow): boolean => state === 'before-merge';

function addRows(
  db: LibraryDb,
  meeting: MeetingId,
  rows: readonly NewRow[],
  expired: (oldestFirst: KeptRow[]) => KeptRow[],
): Promise<void> {
  return db.transaction('rw', db.kept, db.keptBytes, async () => {
    for (const { bytes, ...row } of rows) {
      const id = await db.kept.add({ ...row, size: bytes.length, crc: crc32(bytes) });
      await db.keptBytes.add({ id, bytes });
    }
    const all = await db.kept.where('meeting').equals(meeting).sortBy('id');
    const gone = expired(all).map(({ id = 0 }) => id);
    await Promise.all([db.kept.bulkDelete(gone), db.keptBytes.bulkDelete(gone)]);
  });
}

function contentOf(doc: Y.Doc) {
  return { bytes: Y.encodeStateAsUpdateV2(doc), files: filesOf(readMeeting(doc)) };
}
