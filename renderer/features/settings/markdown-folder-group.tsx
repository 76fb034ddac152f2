import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { currentRegion, displayLanguage } from '../../../shared/domain/calendar/region.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { MarkdownFolders } from '../../../shared/ipc/markdown-folder.ts';
import { folderStatus } from '../../session/library/markdown-folder/folder-status.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Select } from '../../ui/controls/select.tsx';
import styles from './backups/backups.module.css';
import { useTask } from './backups/use-task.ts';
import { Group, Row } from './settings-rows.tsx';

const ALL = 'all';

export function MarkdownFolderGroup({ disk }: { readonly disk: MarkdownFolders }): ReactNode {
  const { ownZone } = useServices();
  const { folders, isBehind, update } = useStore(folderStatus);
  const documents = useKeptMeetings()?.all ?? [];
  const [scope, setScope] = useState(ALL);
  const task = useTask();
  const nameOf = (series: string | null): string =>
    series === null
      ? t('desktop.folder.all')
      : documents.find(({ id }) => id === series)?.series || t('desktop.folder.series');
  const series = documents.filter(
    ({ kind, id, seriesId, deletedAt }) => kind === 'series' && seriesId === id && deletedAt === null,
  );
  const change = (work: () => Promise<unknown>): void =>
    void task.run(async () => {
      await work();
      void update?.();
      return '';
    });
  const chosen = scope === ALL ? null : scope;
  const choose = (): Promise<boolean> => {
    const { clock, dateOrder } = currentRegion();
    const reader = {
      zone: ownZone,
      language: displayLanguage(),
      clock,
      isMonthFirst: dateOrder === 'month-first',
    };
    return disk.choose({ series: chosen, reader });
  };
  const stop = (id: string): void => {
    document.querySelector<HTMLElement>('#settings-folder button')?.focus();
    change(() => disk.stop(id));
  };
  return (
    <Group id="folder" name={t('desktop.folder.title')}>
      <Row
        label={t('desktop.folder.keep')}
        hint={
          <>
            {t('desktop.folder.hint')}
            <span role="alert" className={styles.outcome}>
              {!task.busy && task.message}
            </span>
          </>
        }
      >
        <div className={styles.buttons}>
          <Select<string>
            label={t('desktop.folder.scope')}
            hideLabel
            items={[{ id: ALL, label: nameOf(null) }, ...series.map(({ id }) => ({ id, label: nameOf(id) }))]}
            value={scope}
            onChange={setScope}
          />
          <Button isPending={task.busy || !update} onPress={() => change(choose)}>
            {t(
              folders.some((each) => each.series === chosen)
                ? 'desktop.backup.changeFolder'
                : 'desktop.folder.choose',
            )}
          </Button>
        </div>
      </Row>
      {folders.map(({ id, series, path, problems = [] }) => (
        <Row
          key={id}
          label={nameOf(series)}
          hint={
            <span className={styles.title}>
              {path}
              <span role="status" className={styles.outcome}>
                {problems.join(' ') || t(isBehind ? 'common.working' : 'desktop.folder.upToDate')}
              </span>
            </span>
          }
        >
          {/* biome-ignore lint/a11y/useSemanticElements: these buttons are no form fields */}
          <div role="group" aria-label={nameOf(series)} className={styles.buttons}>
            <Button onPress={() => void update?.()}>{t('desktop.folder.now')}</Button>
            <Button onPress={() => stop(id)}>{t('desktop.folder.stop')}</Button>
          </div>
        </Row>
      ))}
    </Group>
  );
}
