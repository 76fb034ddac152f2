// The desktop app's automatic backups, and the export and restore that browsers have too. The work is loaded on demand.

import { createStore, type StoreApi } from 'zustand';
import { fail, ok, type Result } from '../../../shared/base/result.ts';
import { dateLocale } from '../../../shared/domain/calendar/display.ts';
import { computerZone, wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import type { BackupFolder, BackupSource, MeetingBackups } from '../../../shared/ipc/backups.ts';
import type { Host } from '../../platform/host.ts';
import { BackupError } from '../../storage/backups/backup-error.ts';
import type { BackupDetails } from '../../storage/backups/describe.ts';
import type { ExportFile } from '../../storage/backups/export-file.ts';
import type { ReadBackup, Restored } from '../../storage/backups/restore.ts';
import type { LibraryDb } from '../../storage/library-db.ts';
import { updateIndex } from '../../storage/lists/indexer.ts';
import { createSettings } from '../../storage/settings.ts';

export type RestoreSource = BackupSource | ExportFile;

export interface BackupEntry extends MeetingBackups {
  readonly source: RestoreSource;
  /**
   * `incomplete` is here without something that a backup has. `trash` is under Deleted meetings. `deleted` is not here
   * either, and was deleted on purpose.
   */
  readonly place: 'present' | 'incomplete' | 'trash' | 'deleted' | 'missing';
  /** The time of the backup to restore, where that may not be the newest. */
  readonly lacking?: number;
}

export type { BackupDetails };

export type RestoreOutcome = { readonly entry: BackupEntry } & Result<Restored, unknown>;

type Listed = Omit<BackupEntry, 'place'>;

interface BackupStatus {
  readonly doneAt: number | null;
  readonly problem: string | null;
}

export interface Backups {
  /** Only the desktop app has one. */
  readonly folder: BackupFolder | undefined;
  readonly status: StoreApi<BackupStatus>;
  /** Backs up into the folder. */
  run(): Promise<void>;
  /** Moves this device's backups out of Documents, once a start. Resolves with their new folder if it moved any. */
  leaveDocuments(): Promise<string | null>;
  /** Saves every meeting in one file; false if the user cancels. Rejects after saving if a meeting had to be left out. */
  exportAll(host: Pick<Host, 'saveFile'>): Promise<boolean>;
  /** Rejects if the file is no export. */
  open(file: Blob): Promise<ExportFile>;
  /** Newest first, with the series' own documents after the meetings. */
  list(source?: RestoreSource): Promise<readonly BackupEntry[]>;
  /** This may read the whole backup. */
  describe(entry: BackupEntry): Promise<BackupDetails>;
  /** A meeting that is here comes back as a copy. */
  restore(meeting: string, time: number, source?: RestoreSource, madeAt?: number): Promise<Restored>;
  /** Adds what the library lacks of each entry, and makes no copy. One that fails does not stop the others. */
  restoreMissing(
    entries: readonly BackupEntry[],
    onProgress?: (done: number) => void,
  ): Promise<readonly RestoreOutcome[]>;
  /** The same for one entry and, if that works, for its closed sessions among `all`. */
  restoreWithSessions(entry: BackupEntry, all: readonly BackupEntry[]): Promise<readonly RestoreOutcome[]>;
}

export const isMissing = ({ place }: BackupEntry): boolean => place === 'missing' || place === 'incomplete';

/** With seconds where `others` has another backup of the same minute. */
export function backupTime(time: number, others: readonly number[] = [], timeZone?: TimeZone): string {
  const minute = (each: number): number => Math.floor(each / 60_000);
  const timeStyle = others.some((each) => each !== time && minute(each) === minute(time))
    ? 'medium'
    : 'short';
  return new Date(time).toLocaleString(dateLocale(), { dateStyle: 'medium', timeStyle, timeZone });
}

const FIRST_AFTER_MS = 30_000;
const EVERY_MS = 5 * 60_000;
/** So many restored meetings are indexed together, because each time starts a worker and re-renders the lists. */
const INDEXED_AT_ONCE = 10;

function describe(error: unknown): string {
  if (!(error instanceof BackupError)) return errorText(error);
  return t('desktop.backup.meetingFailed', {
    title: error.title || t('common.untitledMeeting'),
    reason: errorText(error.cause),
  });
}

export function createBackups(
  db: LibraryDb,
  folder: BackupFolder | undefined,
  now: () => number,
  newId: NewId,
): Backups {
  const status = createStore<BackupStatus>(() => ({ doneAt: null, problem: null }));
  let queue: Promise<unknown> = Promise.resolve();
  const enqueue = <T>(work: () => Promise<T>): Promise<T> => {
    const result = queue.then(work, work);
    queue = result;
    return result;
  };
  const reader =
    (source: RestoreSource, meeting: string): ReadBackup =>
    async (name) => {
      if (typeof source !== 'string') return source.read(meeting, name);
      if (!folder) throw new Error('There is no backup folder');
      return folder.read({ source, meeting, name });
    };
  const listIn = async (source: RestoreSource): Promise<Listed[]> => {
    const found = typeof source === 'string' ? await folder?.list(source) : source.meetings;
    const entries = (found ?? []).map((entry) => ({ ...entry, source }));
    if (source !== 'backups') return entries;
    // What a deleted profile or another computer has left in Documents is not moved, but can be restored.
    const earlier = await listIn('earlier').catch(() => []);
    return [...entries, ...earlier.filter((old) => !entries.some(({ meeting }) => meeting === old.meeting))];
  };
  const placed = async (entry: Listed): Promise<BackupEntry> => {
    const row = await db.meetings.get(entry.meeting as MeetingId);
    if (!row) return { ...entry, place: entry.label?.deleted ? 'deleted' : 'missing' };
    if (row.deletedAt !== null) return { ...entry, place: 'trash' };
    const { findLacking } = await import('../../storage/backups/complete.ts');
    const lacking = await findLacking(db, row, entry, reader(entry.source, entry.meeting));
    return lacking === null ? { ...entry, place: 'present' } : { ...entry, place: 'incomplete', lacking };
  };
  const add = async (id: string, time: number, source: RestoreSource, madeAt: number): Promise<Restored> => {
    const { restoreMeeting } = await import('../../storage/backups/restore.ts');
    return restoreMeeting(db, reader(source, id), id as MeetingId, time, {
      newId,
      madeAt,
      title: (title) =>
        t('desktop.restore.copyTitle', {
          title: title || t('common.untitledMeeting'),
          time: backupTime(madeAt),
        }),
    });
  };
  const complete = async ({ meeting, source, times, lacking }: BackupEntry): Promise<Restored> => {
    const time = lacking ?? times[0] ?? 0;
    // Another window may have made the document since it was listed.
    const row = await db.meetings.get(meeting as MeetingId);
    if (!row) return add(meeting, time, source, time);
    const { completeMeeting } = await import('../../storage/backups/complete.ts');
    return completeMeeting(db, reader(source, meeting), row, time);
  };
  let moving: Promise<string | null> | undefined;
  const leaveDocuments = (): Promise<string | null> => {
    moving ??= createSettings(db)
      .get('identity')
      .then(({ device }) => (device && folder ? folder.move(device) : null))
      .catch((error: unknown) => {
        console.warn('Backups were not moved', error);
        return null;
      });
    return moving;
  };
  const backups: Backups = {
    folder,
    status,
    leaveDocuments,
    exportAll: async (host) => {
      const { writeExportFile } = await import('../../storage/backups/export-file.ts');
      const { file, problem } = await enqueue(async () => {
        await updateIndex(db);
        return writeExportFile(db, now());
      }).catch((error: unknown) => Promise.reject(new Error(describe(error), { cause: error })));
      // i18n-ignore: the product's name and a date
      const name = `Quorum ${wallTime(now() as Instant, computerZone()).date}.quorumbackup`;
      const outcome = await host.saveFile({ name, type: 'application/octet-stream', bytes: file });
      if (problem && outcome === 'saved') throw new Error(describe(problem), { cause: problem });
      return outcome === 'saved';
    },
    open: async (file) => (await import('../../storage/backups/export-file.ts')).openExportFile(file),
    run: () =>
      enqueue(async () => {
        if (!folder) return;
        try {
          const { backUpLibrary } = await import('../../storage/backups/back-up.ts');
          // Dexie does not try again by itself after an opening has failed.
          if (db.hasFailed()) await db.open();
          await leaveDocuments();
          await backUpLibrary(db, folder, 'backups', now());
          status.setState({ doneAt: now(), problem: null });
        } catch (error) {
          const problem = describe(error);
          status.setState({ problem });
          throw new Error(problem, { cause: error });
        }
      }),
    list: async (source = 'backups') => {
      const entries: BackupEntry[] = [];
      for (const entry of await listIn(source)) entries.push(await placed(entry));
      return entries.sort(
        (a, b) => Number(!b.label?.kind) - Number(!a.label?.kind) || (b.times[0] ?? 0) - (a.times[0] ?? 0),
      );
    },
    describe: async (entry) => {
      const { describeBackup } = await import('../../storage/backups/describe.ts');
      return describeBackup(db, entry, reader(entry.source, entry.meeting));
    },
    restore: (meeting, time, source = 'backups', madeAt = time) =>
      enqueue(async () => {
        const restored = await add(meeting, time, source, madeAt);
        await updateIndex(db, [restored.id]);
        return restored;
      }),
    restoreMissing: (entries, onProgress) =>
      enqueue(async () => {
        const outcomes: RestoreOutcome[] = [];
        for (let from = 0; from < entries.length; from += INDEXED_AT_ONCE) {
          const batch = entries.slice(from, from + INDEXED_AT_ONCE);
          for (const entry of batch) {
            outcomes.push({ entry, ...(await complete(entry).then(ok, fail)) });
            onProgress?.(outcomes.length);
          }
          // The next start indexes what this leaves out.
          await updateIndex(
            db,
            batch.map(({ meeting }) => meeting as MeetingId),
          ).catch(console.warn);
        }
        return outcomes;
      }),
    restoreWithSessions: async (entry, all) => {
      const first = await backups.restoreMissing([entry]);
      const sessions: BackupEntry[] = [];
      for (const other of first[0]?.ok ? all : []) {
        if (other.label?.kind !== 'closed' || other.place === 'present' || other.place === 'trash') continue;
        const details = await backups.describe(other).catch(console.warn);
        if (details?.closed?.meeting === entry.meeting) sessions.push(other);
      }
      return [...first, ...(await backups.restoreMissing(sessions))];
    },
  };
  return backups;
}

export async function backUpIfEnabled(backups: Backups): Promise<void> {
  if ((await backups.folder?.settings(null))?.enabled) await backups.run();
}

/** Runs automatic backups until the returned function is called. A failure is reported once, not at every attempt. */
export function scheduleBackups(backups: Backups, onProblem: (message: string) => void): () => void {
  const tick = async (): Promise<void> => {
    timer = setTimeout(tick, EVERY_MS);
    const wasFailing = backups.status.getState().problem !== null;
    try {
      await backUpIfEnabled(backups);
    } catch (error) {
      if (!wasFailing) onProblem((error as Error).message);
    }
  };
  let timer = setTimeout(tick, FIRST_AFTER_MS);
  return () => clearTimeout(timer);
}
