// What is outside the database for the day on which that is lost: a copy of each meeting, at most a minute old.

import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { readUnfrozen } from '../freezing.ts';
import type { LibraryDb } from '../library-db.ts';
import { ROOMS } from '../meeting-rows.ts';
import { ENTRIES } from '../stored-entries.ts';
import { watchRows } from '../watch-rows.ts';
import { askWorker, WorkerStartError } from '../worker-job.ts';
import { bringBack } from './bring-back.ts';
import { aloneWithCopies, type CopyFolder, openCopyFolder } from './copy-folder.ts';
import { copyMeetings, copyUnderLock } from './copy-meetings.ts';
import { type ScheduleCopies, scheduleCopies } from './copy-schedule.ts';
import type { BackupReader } from './merge-copies.ts';

export interface SafetyCopies {
  /** Lets go of the copy first, then of the meeting by `purge`: one that only its copy knows would come back. */
  forget(meeting: MeetingId, purge: () => Promise<void>): Promise<void>;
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

/** Brings back what only the copies have, then keeps them. A page that may have none goes on without. */
export async function openSafetyCopies(
  db: LibraryDb,
  storage: StorageManager | undefined,
  now: () => number,
  backups?: BackupReader,
  startSchedule: ScheduleCopies = scheduleCopies,
): Promise<SafetyCopies> {
  let folder: CopyFolder | null = null;
  let noting: Promise<unknown> = Promise.resolve();
  /** Counts the writes to meetings' rows, rooms and entries, which are in no log. */
  let changes = 0;
  let copied = '';

  async function recover(target: LibraryDb): Promise<void> {
    try {
      folder = await openCopyFolder(db.name, storage);
      if (folder) await bringBack(target, folder, backups);
    } catch (error) {
      // Copies that were not read must not be overwritten.
      folder = null;
      console.warn('There are no safety copies', error);
    }
  }

  async function copy(): Promise<void> {
    if (!folder || !db.isOpen()) return;
    const [last] = await readUnfrozen(db, [db.updates], () => db.updates.reverse().limit(1).primaryKeys());
    const state = `${last} ${changes}`;
    if (last === undefined || state === copied) return;
    await copyInWorker(db, folder, now());
    copied = state;
  }

  await recover(db);
  // One worker at a time, because a mark can reach all meetings of a series at once.
  let copying = Promise.resolve(true);
  const refresh = (): Promise<boolean> => {
    copying = copying.then(copy).then(
      () => true,
      (error: unknown) => {
        console.warn(error);
        return false;
      },
    );
    return copying;
  };
  const off = createDisposer();
  const schedule = folder ? startSchedule(refresh) : null;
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
    forget: (meeting, purge) =>
      folder
        ? aloneWithCopies(db.name, async () => {
            await noting;
            await folder?.remove(meeting);
            await purge();
            // Plain HTTP has no locks, so a copy may have been stored meanwhile.
            await folder?.remove(meeting);
          })
        : purge(),
    note: (meeting) => {
      schedule?.added();
      if (backups) noting = noting.then(() => folder?.touch?.(meeting)).catch(console.warn);
    },
    refresh,
    recover,
    stop: off.dispose,
  };
}
