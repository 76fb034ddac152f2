import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { createStore, type StoreApi, useStore } from 'zustand';
import { fail, ok } from '../../../../shared/base/result.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { pickFiles } from '../../../platform/pick-files.ts';
import {
  type BackupEntry,
  type Backups,
  isMissing,
  type RestoreOutcome,
  type RestoreSource,
} from '../../../session/library/backups.ts';
import type { ListedDays } from '../../../session/library/meeting-times.ts';
import { beginRestoring, whileRestoring } from '../../../session/library/restoring.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { BackupRow, type DetailsStore, makesCopy } from './backup-row.tsx';
import styles from './backups.module.css';
import { restoreReport } from './restore-report.ts';
import { useTask } from './use-task.ts';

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
  const details = useDetails(backups, entries);
  const [progress] = useState(() => createStore(() => ({ done: 0, total: 0 })));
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
  const restoreOne = async (entry: BackupEntry, time: number): Promise<readonly RestoreOutcome[]> => {
    if (!makesCopy(entry)) return backups.restoreWithSessions({ ...entry, lacking: time }, entries);
    const copy = backups.restore(entry.meeting, time, entry.source, entry.madeAt?.[time]);
    return [{ entry, ...(await copy.then(ok, fail)) }];
  };
  const restoreAll = (wanted: readonly BackupEntry[]): Promise<readonly RestoreOutcome[]> => {
    progress.setState({ done: 0, total: wanted.length });
    return backups.restoreMissing(wanted, (done) => progress.setState({ done }));
  };
  const start = (restore: () => Promise<readonly RestoreOutcome[]>): void => {
    const work = async (): Promise<string> => {
      const outcomes = await restore().finally(() => progress.setState({ total: 0 }));
      hasRestored.current ||= outcomes.some((outcome) => outcome.ok);
      await refresh();
      return restoreReport(outcomes, Boolean(folder));
    };
    restoring.current = run(() => whileRestoring(work));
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
            onPress={() => (missing.length > 0 ? start(() => restoreAll(missing)) : close())}
          >
            {missing.length > 0
              ? t('desktop.restore.allMissing', { count: missing.length })
              : t('common.done')}
          </Button>
        </>
      }
    >
      <p role="status">{message || t('desktop.restore.hint')}</p>
      <Progress store={progress} />
      <ul className={styles.list}>
        {entries.map((entry) => (
          <BackupRow
            key={entry.meeting}
            entry={entry}
            details={details}
            listed={props.listed}
            ownZone={props.ownZone}
            busy={busy}
            onRestore={(time) => start(() => restoreOne(entry, time))}
            onDelete={() => void run(async () => (await folder?.remove(entry.meeting).then(refresh)) ?? '')}
          />
        ))}
      </ul>
    </Dialog>
  );
}

/** A separate component, so that each step does not re-render every row. Screen readers hear only the result. */
function Progress({ store }: { readonly store: StoreApi<{ done: number; total: number }> }): ReactNode {
  const { done, total } = useStore(store);
  if (total === 0) return null;
  return (
    <div className={styles.progress}>
      <progress max={total} value={done} aria-label={t('desktop.restore.title')} />
      {t('common.partOf', { part: done, total })}
    </div>
  );
}

/** The details come one by one, since a backup may have to be read whole for them. Each re-renders only its row. */
function useDetails(backups: Backups, entries: readonly BackupEntry[]): DetailsStore {
  const [store] = useState<DetailsStore>(() => createStore(() => ({})));
  useEffect(() => {
    let isCurrent = true;
    const readAll = async (): Promise<void> => {
      for (const entry of entries) {
        // A damaged backup is reported when it is restored.
        const details = await backups.describe(entry).catch(() => null);
        if (!isCurrent) return;
        if (details) store.setState({ [entry.meeting]: details });
      }
    };
    void readAll();
    return () => {
      isCurrent = false;
    };
  }, [backups, entries, store]);
  return store;
}
