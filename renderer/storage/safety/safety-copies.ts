// What is outside the database for the day on which that is lost: a copy of each meeting, at most a minute old.

import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { readUnfrozen } from '../freezing.ts';
import type { LibraryDb } from '../library-db.ts';
import { ROOMS } from '../meeting-rows.ts';
import { createSettings } from '../settings.ts';
import { ENTRIES } from '../stored-entries.ts';
import { watchRows } from '../watch-rows.ts';
import { askWorker, WorkerStartError } from '../worker-job.ts';
import { bringBack } from './bring-back.ts';
import { aloneWithCopies, type CopyFolder, openCopyFolder } from './copy-folder.ts';
import { isWholeCopy } from './copy-format.ts';
import { copyMeetings, copyUnderLock } from './copy-meetings.ts';
import { type ScheduleCopies, scheduleCopies } from './copy-schedule.ts';
import type { BackupReader } from './merge-copies.ts';

export interface SafetyCopies {
  /** Runs `work` while no copy is made. Rejects instead if there may be copies that cannot be reached. */
  whileAlone(work: () => Promise<void>): Promise<void>;
  /** Call it in `whileAlone`, before the meeting is purged: one that only its copy knows would come back. */
  remove(meeting: MeetingId): Promise<void>;
  has(meeting: MeetingId): Promise<boolean>;
  /** Copies a new meeting soon, and lists it at once, so that it comes back from its backup even before that. */
  note(meeting: MeetingId): void;
  /** Copies what has changed, without waiting for a pause. False if that failed, which leaves the earlier copies. */
  refresh(): Promise<boolean>;
  /** Brings back what `target` lacks. */
  recover(target: LibraryDb): Promise<void>;
  readonly stop: Dispose;
}

/** Where no worker runs, the page does the work. */
async function copyInWorker(db: LibraryDb, folder: CopyFolder, now: number): Promise<void> {
  if (typeof Worker === 'undefined') return copyMeetings(db, folder, now);
  const start = (): Worker => new Worker(new URL('./safety-worker.ts', import.meta.url), { type: 'module' });
  const job = { database: db.name, now };
  try {
    await askWorker(start, job, 'Safety copies failed');
  } catch (error) {
    if (!(error instanceof WorkerStartError)) throw error;
    await copyUnderLock(db, folder, now);
  }
}

/** Brings back what only the copies have, then keeps them. A folder that does not open is tried again when it is next needed. */
export async function openSafetyCopies(
  db: LibraryDb,
  storage: StorageManager | undefined,
  now: () => number,
  backups?: BackupReader,
  startSchedule: ScheduleCopies = scheduleCopies,
): Promise<SafetyCopies> {
  /** `null` where the browser has no such storage, and `undefined` until it has been opened. */
  let folder: CopyFolder | null | undefined;
  let opening: Promise<void> | null = null;
  let noting: Promise<unknown> = Promise.resolve();
  /** Counts the writes to meetings' rows, rooms and entries, which are in no log. */
  let changes = 0;
  let copied = '';

  /** Copies that were not read must not be overwritten, so the folder is set only afterwards. */
  async function open(target: LibraryDb): Promise<void> {
    folder = undefined;
    const opened = await openCopyFolder(db.name, storage).catch(async (error: unknown) => {
      // Some private windows never offer the storage. Their error is that of a passing fault, but no copy was ever made there.
      if (Object.keys(await createSettings(target).get('safety.copied')).length > 0) throw error;
      return undefined;
    });
    if (opened) await bringBack(target, opened, backups);
    folder = opened;
  }

  const recover = (target: LibraryDb): Promise<void> =>
    open(target).catch((error: unknown) => console.warn('There are no safety copies', error));

  async function reopen(): Promise<void> {
    if (folder !== undefined) return;
    opening ??= open(db).finally(() => (opening = null));
    await opening;
  }

  async function copy(): Promise<boolean> {
    if (folder === null) return true;
    if (!db.isOpen()) return false;
    await reopen();
    const [last] = await readUnfrozen(db, [db.updates], () => db.updates.reverse().limit(1).primaryKeys());
    const state = `${last} ${changes}`;
    if (!folder || last === undefined || state === copied) return true;
    await copyInWorker(db, folder, now());
    copied = state;
    return true;
  }

  await recover(db);
  // One worker at a time, because a mark can reach all meetings of a series at once.
  let copying = Promise.resolve(true);
  const refresh = (): Promise<boolean> => {
    copying = copying.then(copy).catch((error: unknown) => {
      console.warn(error);
      return false;
    });
    return copying;
  };
  const off = createDisposer();
  const schedule = folder === null ? null : startSchedule(refresh);
  if (schedule) {
    off.add(schedule.stop);
    // Each watcher also reports when it starts, so the end of the previous visit is copied too.
    const read = async (): Promise<void> => schedule.changed();
    off.add(watchRows(db, { tables: [db.updates], read }, () => {}, console.warn));
    const settings = [ROOMS, ENTRIES].map((prefix) => ({ tables: [db.settings], prefix }));
    for (const rows of [{ tables: [db.meetings] }, ...settings])
      off.add(watchRows(db, { ...rows, read }, () => changes++, console.warn));
  }
  return {
    whileAlone: async (work) => {
      await Promise.all([reopen(), noting]);
      await (folder ? aloneWithCopies(db.name, work) : work());
    },
    remove: async (meeting) => folder?.remove(meeting),
    has: async (meeting) => isWholeCopy((await folder?.read(meeting)) ?? null),
    note: (meeting) => {
      schedule?.added();
      if (backups) noting = noting.then(() => folder?.touch?.(meeting)).catch(console.warn);
    },
    refresh,
    recover,
    stop: off.dispose,
  };
}
