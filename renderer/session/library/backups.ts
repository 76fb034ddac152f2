// The desktop app's backups: when they run, and how the last run went. The work is loaded on demand.

import { createStore, type StoreApi } from 'zustand';
import { dateLocale } from '../../../shared/domain/calendar/display.ts';
import type { MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import type {
  BackupFolder,
  BackupSource,
  BackupTarget,
  MeetingBackups,
} from '../../../shared/ipc/backups.ts';
import { BackupError } from '../../storage/backups/backup-error.ts';
import type { ReadBackup, Restored } from '../../storage/backups/restore.ts';
import type { LibraryDb } from '../../storage/library-db.ts';
import { updateIndex } from '../../storage/lists/indexer.ts';

export interface BackupEntry extends MeetingBackups {
  readonly source: BackupSource;
  /** `trash` is under Deleted meetings. `deleted` is not here either, and was deleted on purpose. */
  readonly place: 'present' | 'trash' | 'deleted' | 'missing';
}

interface BackupStatus {
  readonly doneAt: number | null;
  readonly problem: string | null;
}

export interface Backups {
  readonly folder: BackupFolder;
  readonly status: StoreApi<BackupStatus>;
  run(target: BackupTarget): Promise<void>;
  /** Newest first, with the series' own documents after the meetings. */
  list(source?: BackupSource): Promise<readonly BackupEntry[]>;
  /** The meeting's first day. For an old backup this reads all of it. */
  dateOf(entry: BackupEntry): Promise<CalendarDate | null>;
  restore(meeting: string, time: number, source?: BackupSource, madeAt?: number): Promise<Restored>;
}

export const isMissing = ({ place }: BackupEntry): boolean => place === 'missing';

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

function describe(error: unknown): string {
  if (!(error instanceof BackupError)) return errorText(error);
  return t('desktop.backup.meetingFailed', {
    title: error.title || t('common.untitledMeeting'),
    reason: errorText(error.cause),
  });
}

export function createBackups(db: LibraryDb, folder: BackupFolder, now: () => number, newId: NewId): Backups {
  const status = createStore<BackupStatus>(() => ({ doneAt: null, problem: null }));
  let queue: Promise<unknown> = Promise.resolve();
  const enqueue = <T>(work: () => Promise<T>): Promise<T> => {
    const result = queue.then(work, work);
    queue = result;
    return result;
  };
  const reader =
    (source: BackupSource, meeting: string): ReadBackup =>
    (name) =>
      folder.read({ source, meeting, name });
  return {
    folder,
    status,
    run: (target) =>
      enqueue(async () => {
        try {
          const { backUpLibrary } = await import('../../storage/backups/back-up.ts');
          // Dexie does not try again by itself after an opening has failed.
          if (db.hasFailed()) await db.open();
          await backUpLibrary(db, folder, target, now());
          if (target === 'backups') status.setState({ doneAt: now(), problem: null });
        } catch (error) {
          const problem = describe(error);
          if (target === 'backups') status.setState({ problem });
          throw new Error(problem, { cause: error });
        }
      }),
    list: async (source = 'backups') => {
      const rows = new Map((await db.meetings.toArray()).map((row) => [String(row.id), row]));
      const placeOf = ({ meeting, label }: MeetingBackups): BackupEntry['place'] => {
        const row = rows.get(meeting);
        if (row) return row.deletedAt === null ? 'present' : 'trash';
        return label?.deleted ? 'deleted' : 'missing';
      };
      return (await folder.list(source))
        .map((entry) => ({ ...entry, source, place: placeOf(entry) }))
        .sort(
          (a, b) => Number(!b.label?.kind) - Number(!a.label?.kind) || (b.times[0] ?? 0) - (a.times[0] ?? 0),
        );
    },
    dateOf: async ({ source, meeting, label, times: [time = 0] }) => {
      if (label?.date !== undefined) return label.date as CalendarDate | null;
      const { readDate } = await import('../../storage/backups/restore.ts');
      return readDate(reader(source, meeting), meeting as MeetingId, time);
    },
    restore: (meeting, time, source = 'backups', madeAt = time) =>
      enqueue(async () => {
        const { restoreMeeting } = await import('../../storage/backups/restore.ts');
        const restored = await restoreMeeting(db, reader(source, meeting), meeting as MeetingId, time, {
          newId,
          madeAt,
          title: (title) =>
            t('desktop.restore.copyTitle', {
              title: title || t('common.untitledMeeting'),
              time: backupTime(madeAt),
            }),
        });
        await updateIndex(db);
        return restored;
      }),
  };
}

export async function backUpIfEnabled(backups: Backups): Promise<void> {
  if ((await backups.folder.settings(null)).enabled) await backups.run('backups');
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
