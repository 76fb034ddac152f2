import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import type { BackupFolder, BackupSettings } from '../../../../shared/ipc/backups.ts';
import { type Backups, backupTime } from '../../../session/library/backups.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Switch } from '../../../ui/controls/switch.tsx';
import { Group, Row } from '../settings-rows.tsx';
import styles from './backups.module.css';
import { RestoreDialog } from './restore-dialog.tsx';
import { useTask } from './use-task.ts';

export function BackupsGroup({ backups }: { readonly backups: Backups }): ReactNode {
  const { host } = useServices();
  const [isRestoring, setRestoring] = useState(false);
  const exporting = useTask();
  const exportAll = async (): Promise<string> =>
    (await backups.exportAll(host)) ? t('desktop.backup.exported') : '';
  return (
    <Group id="backups" name={t('desktop.backup.title')}>
      {backups.folder && <AutomaticBackups backups={backups} folder={backups.folder} />}
      <Row
        label={t('desktop.backup.restoreOrMove')}
        hint={
          <>
            {t('desktop.backup.exportHint')}{' '}
            <span role="status" className={styles.outcome}>
              {exporting.message}
            </span>
          </>
        }
      >
        <div className={styles.buttons}>
          <Button isPending={exporting.busy} onPress={() => void exporting.run(exportAll)}>
            {t('desktop.backup.exportAll')}
          </Button>
          <Button onPress={() => setRestoring(true)}>{t('desktop.restore.open')}</Button>
        </div>
      </Row>
      {isRestoring && (
        // A restore may have brought back this user's identity, which is read at start.
        <RestoreDialog
          backups={backups}
          onClose={(restored) => (restored ? location.reload() : setRestoring(false))}
        />
      )}
    </Group>
  );
}

function AutomaticBackups({
  backups,
  folder,
}: {
  readonly backups: Backups;
  readonly folder: BackupFolder;
}): ReactNode {
  const { doneAt, problem } = useStore(backups.status);
  const [settings, setSettings] = useState<BackupSettings | null>(null);
  const task = useTask();
  // The status holds a failure, until a later backup succeeds.
  const backUp = (): Promise<void> => backups.run().catch(console.warn);
  useEffect(() => void folder.settings(null).then(setSettings, console.error), [folder]);
  const change = (work: () => Promise<unknown>): void =>
    void task.run(async () => {
      await work();
      setSettings(await folder.settings(null));
      return '';
    });
  const chooseFolder = async (): Promise<void> => {
    if (await folder.choose('backups')) backups.status.setState({ doneAt: null, problem: null });
  };
  const { ownZone } = useServices();
  const lastRun = doneAt
    ? t('desktop.backup.upToDate', { time: backupTime(doneAt, [], ownZone) })
    : t('desktop.backup.notChecked');
  return (
    <>
      <Row label={t('desktop.backup.automatic')} hint={t('desktop.backup.automaticHint')}>
        <Switch
          label={t('desktop.backup.automatic')}
          hideLabel
          checked={settings?.enabled ?? true}
          onChange={(on) => change(() => folder.settings(on))}
        />
      </Row>
      <Row label={t('desktop.backup.folder')} hint={<span className={styles.title}>{settings?.folder}</span>}>
        <Button isPending={task.busy} onPress={() => change(chooseFolder)}>
          {t('desktop.backup.changeFolder')}
        </Button>
      </Row>
      <Row
        label={problem ? t('desktop.backup.failed') : t('desktop.backup.status')}
        hint={<span role="status">{task.message || problem || lastRun}</span>}
      >
        <Button isPending={task.busy} onPress={() => change(backUp)}>
          {t('desktop.backup.now')}
        </Button>
      </Row>
    </>
  );
}
