// Turns a growing log into a snapshot without ever standing on one leg: the new snapshot is written, read back, loaded
// and compared before it counts; the one before it stays, with all rows since; only what is older goes.
//
// The same snapshots are the versions of history. A document is kept as it was before the first edit of each later day
// and every so often in between, told from the rows alone, whenever this runs; and as it is now when somebody asks
// (`keep`). What stays of all that, and for how long, is in version-policy.ts.

import * as Y from 'yjs';
import { equalBytes } from '../../../shared/base/equal-bytes.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { type LibraryDb, type SnapshotRow, snapshotsFrom, type UpdateRow } from '../library-db.ts';
import { filesOf } from '../lists/derived.ts';
import { isGood } from '../versions/last-good.ts';
import { EDITED_EVERY, isShown, keptSnapshots, type VersionFacts } from '../versions/version-policy.ts';
import { withLock } from '../window-lock.ts';
import { crc32 } from './checksum.ts';
import { eraseStored } from './erase-stored.ts';
import { isVerified, loadMeeting } from './load-meeting.ts';

export type CompactionOutcome =
  | 'compacted'
  | 'not-needed'
  /** Somebody else is at it, or undid it meanwhile. */
  | 'superseded'
  /** Something is lost; the user decides first. */
  | 'damaged'
  /** What was read back is not what was written. It is gone again; the log is untouched. */
  | 'unverified';

export interface CompactionOptions {
  /** Fewer rows than this are left alone, unless a day ended among them. */
  readonly minRows: number;
  /** Keeps the document as it is now as a version, however short the log; waits for whoever is at it. */
  readonly keep?: VersionFacts;
  /** Afterwards takes erased text out of the log and all versions; waits too. */
  readonly erase?: boolean;
}

/** Each costs a loading of the document. More than a day has. */
const MOST_CUTS = 40;

interface Cut {
  readonly kind: SnapshotRow['kind'];
  /** Rows with a lower index are in it. */
  readonly count: number;
  readonly version?: VersionFacts;
}

/**
 * One at a time for a meeting, in all windows of this computer. A page that is no secure context (a guest's, from a
 * computer in the same network) has no locks: there two may do the same work, and one of them is superseded.
 */
export async function compact(
  db: LibraryDb,
  meeting: MeetingId,
  options: CompactionOptions,
): Promise<CompactionOutcome> {
  const run = async (stolen: AbortSignal): Promise<CompactionOutcome> => {
    const outcome = await compactLocked(db, meeting, options, stolen);
    if (!options.erase) return outcome;
    return (await eraseStored(db, meeting)) ? 'compacted' : 'damaged';
  };
  const ifBusy = options.keep || options.erase ? undefined : (): CompactionOutcome => 'superseded';
  return withLock(`quorum:compact:${db.name}:${meeting}`, run, { ifBusy });
}

async function compactLocked(
  db: LibraryDb,
  meeting: MeetingId,
  { minRows, keep }: CompactionOptions,
  stolen: AbortSignal,
): Promise<CompactionOutcome> {
  const loaded = await loadMeeting(db, meeting);
  if (!loaded) return 'not-needed';
  if (loaded.damage) return 'damaged';
  const { rows, base } = loaded;
  const newest = (await snapshotsFrom(db, meeting).reverse().toArray()).filter(isVerified);
  const born = (await db.meetings.get(meeting))?.createdAt ?? rows[0]?.at ?? 0;
  const cuts = planCuts(newest, rows, { minRows, born });
  if (keep && !isKept(newest[0], rows, keep)) {
    if (cuts.at(-1)?.kind === 'rolling') cuts.pop();
    cuts.push({ kind: 'rolling', count: rows.length, version: keep });
  }
  if (cuts.length === 0) return 'not-needed';
  // Read before anything is kept: what is kept may take the place of the base.
  const baseBytes = base && (await db.snapshotBytes.get(base.id ?? 0))?.bytes;
  if (baseBytes === undefined) return 'superseded';
  for (const { count, ...cut } of cuts) {
    const doc = count === rows.length ? loaded.doc : loadPrefix(baseBytes, rows.slice(0, count));
    const last = rows[count - 1];
    const [through, at] = [last?.seq ?? base?.through ?? 0, last?.at ?? base?.at ?? rows[0]?.at];
    if (at === undefined) return 'not-needed';
    const outcome = await keepSnapshot(db, { meeting, ...cut, through, at }, doc, stolen);
    if (outcome !== 'compacted') return outcome;
  }
  return 'compacted';
}

/** Whether the document is a version already as it is; a name, or a copy that leaves, still makes one of its own. */
function isKept(newest: SnapshotRow | undefined, rows: readonly UpdateRow[], { why }: VersionFacts): boolean {
  if (rows.length > 0 || !newest?.version) return false;
  return why === newest.version.why ? why !== 'named' : !['named', 'published', 'saved'].includes(why);
}

/** Where a new day or stretch of writing begins among the rows, and the whole when it is worth it. */
function planCuts(
  newest: readonly SnapshotRow[],
  rows: readonly UpdateRow[],
  { minRows, born }: { readonly minRows: number; readonly born: number },
): Cut[] {
  const cuts: Cut[] = [];
  const base = newest[0];
  let day = base ? dayOf(base.at) : null;
  // Not since the base: each compaction makes a new one, and a busy log would never come to its first version.
  let since = newest.find(isShown)?.at ?? born;
  for (const [index, row] of rows.entries()) {
    if (day !== null && dayOf(row.at) !== day) {
      cuts.push({ kind: 'day', count: index });
      since = row.at;
    } else if (row.at - since >= EDITED_EVERY) {
      // Before the first row is the base, which may be a version already.
      if (index > 0 || (base && !isShown(base))) cuts.push({ kind: 'edited', count: index });
      since = row.at;
    }
    day = dayOf(row.at);
  }
  if (cuts.length > 0 || rows.length >= minRows) cuts.push({ kind: 'rolling', count: rows.length });
  return cuts.slice(-MOST_CUTS);
}

/** The calendar day on this computer. */
export function dayOf(at: Instant): string {
  return new Date(at).toDateString();
}

function loadPrefix(base: Uint8Array | null, rows: readonly UpdateRow[]): Y.Doc {
  const doc = new Y.Doc();
  if (base) Y.applyUpdateV2(doc, base);
  doc.transact(() => {
    for (const row of rows) Y.applyUpdate(doc, row.bytes);
  });
  return doc;
}

async function keepSnapshot(
  db: LibraryDb,
  facts: Pick<SnapshotRow, 'meeting' | 'kind' | 'through' | 'at' | 'version'>,
  doc: Y.Doc,
  stolen: AbortSignal,
): Promise<CompactionOutcome> {
  const bytes = Y.encodeStateAsUpdateV2(doc);
  const good = isGood(doc) ? 1 : 0;
  const sums = { size: bytes.length, crc: crc32(bytes), vector: Y.encodeStateVector(doc) };
  const files = filesOf(readMeeting(doc));
  const row: SnapshotRow = { ...facts, ...sums, verified: 0, floor: 0, good, files };
  const id = await db.transaction('rw', db.snapshots, db.snapshotBytes, async () => {
    const key = await db.snapshots.add(row);
    await db.snapshotBytes.add({ id: key, bytes });
    return key;
  });
  const written = await db.snapshotBytes.get(id);
  // The window that took over may have erased text that this document still has.
  if (!stolen.aborted && written && equalBytes(written.bytes, bytes) && saysTheSame(written.bytes, doc))
    return settle(db, facts.meeting, id);
  await db.transaction('rw', db.snapshots, db.snapshotBytes, () => remove(db, [id]));
  return stolen.aborted ? 'superseded' : 'unverified';
}

/** A document loaded from the bytes has come as far as `doc`, and says the same again. */
function saysTheSame(bytes: Uint8Array, doc: Y.Doc): boolean {
  const copy = new Y.Doc();
  Y.applyUpdateV2(copy, bytes);
  return (
    equalBytes(Y.encodeStateVector(copy), Y.encodeStateVector(doc)) &&
    equalBytes(Y.encodeStateAsUpdateV2(copy), bytes)
  );
}

/** Makes the snapshot count and lets go of what it replaces, in one transaction over what is there *now*. */
function settle(db: LibraryDb, meeting: MeetingId, id: number): Promise<CompactionOutcome> {
  return db.transaction('rw', db.snapshots, db.snapshotBytes, db.updates, async () => {
    if ((await db.snapshots.update(id, { verified: 1 })) === 0) return 'superseded';
    const newestFirst = await snapshotsFrom(db, meeting).reverse().toArray();
    const verified = newestFirst.filter(isVerified);
    const floor = verified.filter(({ kind }) => kind === 'rolling')[1]?.through ?? 0;
    await db.snapshots.update(id, { floor });
    // Nothing goes for its age here: the newest row may have been written while the clock was ahead.
    const kept = keptSnapshots(verified, Number.NEGATIVE_INFINITY);
    const gone = newestFirst.map((row) => row.id ?? 0).filter((key) => !kept.has(key));
    await remove(db, gone);
    await db.updates.where('[meeting+seq]').between([meeting, 0], [meeting, floor], true, true).delete();
    return 'compacted';
  });
}

async function remove(db: LibraryDb, ids: readonly number[]): Promise<void> {
  await db.snapshots.bulkDelete([...ids]);
  await db.snapshotBytes.bulkDelete([...ids]);
}
