import { useState } from 'react';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type BackupEntry, backupTime } from '../../../session/library/backups.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import styles from './backups.module.css';

export function backupTitle({ label }: BackupEntry): string {
  if (!label) return t('desktop.restore.unknown');
  const title = label.title || t('common.untitledMeeting');
  return label.kind ? t(`desktop.restore.kind.${label.kind}`, { title }) : title;
}

export function BackupRow(props: {
  readonly entry: BackupEntry;
  readonly date: string | null;
  readonly ownZone: TimeZone;
  readonly busy: boolean;
  readonly onRestore: (time: number) => void;
  readonly onDelete: () => void;
}) {
  const { entry, busy, date, ownZone } = props;
  const [chosen, setChosen] = useState<number | null>(null);
  const [isDeleting, setDeleting] = useState(false);
  const time = entry.times.find((each) => each === chosen) ?? entry.times[0] ?? 0;
  const title = [backupTitle(entry), date].filter(Boolean).join(', ');
  const dateOf = (each: number): number => entry.madeAt?.[each] ?? each;
  const isHere = entry.place === 'present' || entry.place === 'trash';
  return (
    <li className={styles.entry} aria-label={title}>
      <span className={styles.title}>
        {backupTitle(entry)}
        <span className={styles.note}>
          {date && `${date} · `}
          {t(`desktop.restore.place.${entry.place}`)}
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
            items={entry.times.map((each) => ({
              id: String(each),
              label: backupTime(dateOf(each), entry.times.map(dateOf), ownZone),
            }))}
            value={String(time)}
            onChange={(id) => setChosen(Number(id))}
          />
          <Button isPending={busy} onPress={() => props.onRestore(time)}>
            {isHere ? t('desktop.restore.copy') : t('common.restore')}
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
