import { useState } from 'react';
import { dateLocale, formatDate } from '../../../../shared/domain/calendar/display.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { BackupEntry } from '../../../session/backups.ts';
import { Button } from '../../../ui/button.tsx';
import { Select } from '../../../ui/select.tsx';
import styles from './backups.module.css';

export const backupTime = (time: number): string =>
  new Date(time).toLocaleString(dateLocale(), { dateStyle: 'medium', timeStyle: 'short' });

export const backupTitle = ({ label }: BackupEntry): string =>
  label ? label.title || t('common.untitledMeeting') : t('desktop.restore.unknown');

export function BackupRow(props: {
  readonly entry: BackupEntry;
  readonly date: CalendarDate | null;
  readonly busy: boolean;
  readonly onRestore: (time: number) => void;
  readonly onDelete: () => void;
}) {
  const { entry, busy } = props;
  const [chosen, setChosen] = useState<number | null>(null);
  const [isDeleting, setDeleting] = useState(false);
  const time = entry.times.find((each) => each === chosen) ?? entry.times[0] ?? 0;
  const date = props.date && formatDate(props.date, 'shortWithYear');
  const title = [backupTitle(entry), date].filter(Boolean).join(', ');
  const state = entry.inLibrary ? t('desktop.restore.present') : t('desktop.restore.missing');
  return (
    <li className={styles.entry} aria-label={title}>
      <span className={styles.title}>
        {backupTitle(entry)}
        <span className={styles.note}>
          {date && `${date} · `}
          {entry.label?.deleted ? t('desktop.restore.deleted') : state}
        </span>
      </span>
      {isDeleting ? (
        <Button variant="danger" isPending={busy} onPress={props.onDelete}>
          {t('desktop.restore.deleteAll')}
        </Button>
      ) : (
        <>
          <Select
            label={t('desktop.restore.backupOf', { title })}
            hideLabel
            items={entry.times.map((each) => ({ id: String(each), label: backupTime(each) }))}
            value={String(time)}
            onChange={(id) => setChosen(Number(id))}
          />
          <Button isPending={busy} onPress={() => props.onRestore(time)}>
            {entry.inLibrary ? t('desktop.restore.copy') : t('common.restore')}
          </Button>
        </>
      )}
      {entry.source === 'backups' && (
        <Button variant="quiet" onPress={() => setDeleting(!isDeleting)}>
          {isDeleting ? t('common.cancel') : t('desktop.restore.delete')}
        </Button>
      )}
    </li>
  );
}
