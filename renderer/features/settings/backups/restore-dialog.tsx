import { useCallback, useEffect, useRef, useState } from 'react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type { BackupEntry, Backups } from '../../../session/backups.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { BackupRow, backupTitle } from './backup-row.tsx';
import styles from './backups.module.css';
import { useTask } from './use-task.ts';

export function RestoreDialog(props: {
  readonly backups: Backups;
  readonly onClose: (restored: boolean) => void;
}) {
  const { backups } = props;
  const [entries, setEntries] = useState<readonly BackupEntry[]>([]);
  const hasRestored = useRef(false);
  const { busy, message, run } = useTask();
  const refresh = useCallback(async (): Promise<string> => {
    const found = await backups.list();
    setEntries(found);
    return found.length === 0 ? t('desktop.restore.empty') : '';
  }, [backups]);
  useEffect(() => void run(refresh), [run, refresh]);

  const restore = async (wanted: readonly BackupEntry[], time?: number): Promise<string> => {
    const problems: string[] = [];
    let count = 0;
    for (const entry of wanted) {
      try {
        const { lostFiles, lostKeys } = await backups.restore(entry.meeting, time ?? entry.times[0] ?? 0);
        count += 1;
        hasRestored.current = true;
        if (lostKeys) problems.push(t('desktop.restore.lostKeys', { title: backupTitle(entry) }));
        if (lostFiles > 0)
          problems.push(t('desktop.restore.lostFiles', { title: backupTitle(entry), count: lostFiles }));
      } catch (error) {
        problems.push(t('desktop.restore.failed', { title: backupTitle(entry), reason: errorText(error) }));
      }
    }
    await refresh();
    return [t('desktop.restore.done', { count, total: wanted.length }), ...problems].join(' ');
  };
  const missing = entries.filter(({ inLibrary, label }) => !inLibrary && !label?.deleted);
  return (
    <Dialog
      title={t('desktop.restore.title')}
      size="lg"
      isOpen
      onOpenChange={() => busy || props.onClose(hasRestored.current)}
      footer={
        <>
          <Button
            isPending={busy}
            onPress={() => void run(() => backups.folder.choose('backups').then(refresh))}
          >
            {t('desktop.restore.changeFolder')}
          </Button>
          <Button
            variant="primary"
            isPending={busy}
            onPress={() =>
              missing.length > 0 ? void run(() => restore(missing)) : props.onClose(hasRestored.current)
            }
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
            busy={busy}
            onRestore={(time) => void run(() => restore([entry], time))}
            onDelete={() => void run(() => backups.folder.remove(entry.meeting).then(refresh))}
          />
        ))}
      </ul>
    </Dialog>
  );
}
