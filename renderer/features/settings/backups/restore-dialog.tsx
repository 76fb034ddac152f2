import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate, TimeZone } from '../../../../shared/domain/time.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { pickFiles } from '../../../platform/pick-files.ts';
import {
  type BackupEntry,
  type Backups,
  isMissing,
  type RestoreSource,
} from '../../../session/library/backups.ts';
import type { ListedDays } from '../../../session/library/meeting-times.ts';
import { beginRestoring, whileRestoring } from '../../../session/library/restoring.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { BackupRow, backupTitle } from './backup-row.tsx';
import styles from './backups.module.css';
import { useTask } from './use-task.ts';

const HOSTING_NOTES = ['resumesHosting', 'wasPeerHosted'] as const;

interface RestoreProps {
  readonly backups: Backups;
  readonly onClose: (restored: boolean) => void;
}

export function RestoreDialog(props: RestoreProps): ReactNode {
  return <StandaloneRestoreDialog {...props} listed={useListedDays()} ownZone={useServices().ownZone} />;
}

/** Uses none of the app's services, which safe mode does not have. */
export function StandaloneRestoreDialog(
  props: RestoreProps & { readonly listed: ListedDays; readonly ownZone: TimeZone },
): ReactNode {
  const { backups } = props;
  const { folder } = backups;
  const [entries, setEntries] = useState<readonly BackupEntry[]>([]);
  /** Whether something was restored, and `onClose` has yet to be told. */
  const hasRestored = useRef(false);
  const restoring = useRef<Promise<void>>(Promise.resolve());
  const source = useRef<RestoreSource>('backups');
  const dates = useMeetingDates(backups, entries);
  const { busy, message, run } = useTask();
  const refresh = useCallback(async (): Promise<string> => {
    const found = await backups.list(source.current);
    setEntries(found);
    if (found.length > 0) return '';
    if (typeof source.current !== 'string') return t('desktop.restore.emptyFile');
    return t(backups.folder ? 'desktop.restore.empty' : 'desktop.restore.chooseExport');
  }, [backups]);
  const close = (): void => {
    const restored = hasRestored.current;
    hasRestored.current = false;
    props.onClose(restored);
  };
  const closeIfRestored = useRef(close);
  closeIfRestored.current = () => hasRestored.current && close();
  useEffect(beginRestoring, []);
  // A link or the Back button removes the dialog without closing it. The restore goes on, and ends as it would have.
  useEffect(() => () => void restoring.current.then(() => closeIfRestored.current()), []);
  useEffect(() => void run(refresh), [run, refresh]);

  const chooseFolder = async (): Promise<string> => {
    if (await folder?.choose('restore')) {
      source.current = 'restore';
      setEntries([]);
    }
    return refresh();
  };
  const chooseFile = async (): Promise<string> => {
    // Without a filter, because iOS disables files whose extension it does not know.
    const [file] = await pickFiles();
    if (file) {
      source.current = await backups.open(file);
      setEntries([]);
    }
    return refresh();
  };
  const restore = async (wanted: readonly BackupEntry[], time?: number): Promise<string> => {
    const problems: string[] = [];
    let count = 0;
    const hosted = { resumesHosting: 0, wasPeerHosted: 0 };
    for (const entry of wanted) {
      try {
        const chosen = time ?? entry.times[0] ?? 0;
        const restored = await backups.restore(entry.meeting, chosen, entry.source, entry.madeAt?.[chosen]);
        const { lostFiles, lostKeys, copyTitle } = restored;
        for (const kind of HOSTING_NOTES) if (restored[kind]) hosted[kind] += 1;
        count += 1;
        hasRestored.current = true;
        if (copyTitle) problems.push(t('desktop.restore.copyNamed', { title: copyTitle }));
        if (lostKeys) problems.push(t('desktop.restore.lostKeys', { title: backupTitle(entry) }));
        if (lostFiles > 0)
          problems.push(t('desktop.restore.lostFiles', { title: backupTitle(entry), count: lostFiles }));
      } catch (error) {
        problems.push(t('desktop.restore.failed', { title: backupTitle(entry), reason: errorText(error) }));
      }
    }
    if (folder) {
      for (const kind of HOSTING_NOTES)
        if (hosted[kind] > 0) problems.push(t(`desktop.restore.note.${kind}`, { count: hosted[kind] }));
    } else if (HOSTING_NOTES.some((kind) => hosted[kind] > 0))
      problems.push(t('desktop.restore.note.cannotHost'));
    await refresh();
    return [t('desktop.restore.done', { count, total: wanted.length }), ...problems].join(' ');
  };
  const start = (wanted: readonly BackupEntry[], time?: number): void => {
    restoring.current = run(() => whileRestoring(() => restore(wanted, time)));
  };
  const dateOf = ({ meeting }: BackupEntry): string | null => {
    const date = dates[meeting];
    return date ? props.listed(meeting as MeetingId, date).date('shortWithYear') : null;
  };
  const missing = entries.filter(isMissing);
  return (
    <Dialog
      title={t('desktop.restore.title')}
      size="lg"
      onClose={() => busy || close()}
      footer={
        <>
          <Button isPending={busy} onPress={() => void run(chooseFile)}>
            {t('desktop.restore.fromFile')}
          </Button>
          {folder && (
            <Button isPending={busy} onPress={() => void run(chooseFolder)}>
              {t('desktop.restore.otherFolder')}
            </Button>
          )}
          <Button
            variant="primary"
            isPending={busy}
            onPress={() => (missing.length > 0 ? start(missing) : close())}
          >
            {missing.length > 0
              ? t('desktop.restore.allMissing', { count: missing.length })
              : t('common.done')}
          </Button>
        </>
      }
    >
      <p role="status">{message || t('desktop.restore.hint')}</p>
      <ul className={styles.list}>
        {entries.map((entry) => (
          <BackupRow
            key={entry.meeting}
            entry={entry}
            date={dateOf(entry)}
            ownZone={props.ownZone}
            busy={busy}
            onRestore={(time) => start([entry], time)}
            onDelete={() => void run(async () => (await folder?.remove(entry.meeting).then(refresh)) ?? '')}
          />
        ))}
      </ul>
    </Dialog>
  );
}

type Dates = Readonly<Record<string, CalendarDate | null>>;

/** By meeting. They come one by one, since an old backup has to be read whole for its date. */
function useMeetingDates(backups: Backups, entries: readonly BackupEntry[]): Dates {
  const [dates, setDates] = useState<Dates>({});
  useEffect(() => {
    let isCurrent = true;
    const readAll = async (): Promise<void> => {
      for (const entry of entries) {
        // A damaged backup is reported when it is restored.
        const date = await backups.dateOf(entry).catch(() => null);
        if (!isCurrent) return;
        setDates((known) => (known[entry.meeting] === date ? known : { ...known, [entry.meeting]: date }));
      }
    };
    void readAll();
    return () => {
      isCurrent = false;
    };
  }, [backups, entries]);
  return dates;
}
