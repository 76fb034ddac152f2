import { useState } from 'react';
import { type StoreApi, useStore } from 'zustand';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type BackupDetails, type BackupEntry, backupTime } from '../../../session/library/backups.ts';
import type { ListedDays } from '../../../session/library/meeting-times.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import styles from './backups.module.css';

/** By meeting. */
export type DetailsStore = StoreApi<Readonly<Record<string, BackupDetails>>>;

export function backupTitle({ label }: BackupEntry, details?: BackupDetails): string {
  if (!label) return t('desktop.restore.unknown');
  const title = label.title || t('common.untitledMeeting');
  if (details?.closed && details.isTemplate)
    return t('desktop.restore.closedStanding', {
      title,
      item: details.closed.item || t('common.untitledItem'),
    });
  if (details?.closed?.item) return t('desktop.restore.closedItem', { title, item: details.closed.item });
  if (details?.isTemplate ?? label.template) return t('desktop.restore.kind.template', { title });
  return label.kind ? t(`desktop.restore.kind.${label.kind}`, { title }) : title;
}

/** A copy of an incomplete closed session would leave its meeting without the minutes, so that one is completed. */
export function makesCopy({ place, label }: BackupEntry): boolean {
  return place === 'incomplete' ? label?.kind !== 'closed' : place === 'present' || place === 'trash';
}

export function BackupRow(props: {
  readonly entry: BackupEntry;
  readonly details: DetailsStore;
  readonly listed: ListedDays;
  readonly ownZone: TimeZone;
  readonly busy: boolean;
  readonly onRestore: (time: number) => void;
  readonly onDelete: () => void;
}) {
  const { entry, busy, ownZone } = props;
  const details = useStore(props.details, (all) => all[entry.meeting]);
  const listedAs = details?.closed?.meeting ?? (entry.meeting as MeetingId);
  const date = details?.date && props.listed(listedAs, details.date).date('shortWithYear');
  const [chosen, setChosen] = useState<number | null>(null);
  const [isDeleting, setDeleting] = useState(false);
  const time = entry.times.find((each) => each === chosen) ?? entry.lacking ?? entry.times[0] ?? 0;
  const title = [backupTitle(entry, details), date].filter(Boolean).join(', ');
  const dateOf = (each: number): number => entry.madeAt?.[each] ?? each;
  return (
    <li className={styles.entry} aria-label={title}>
      <span className={styles.title}>
        {backupTitle(entry, details)}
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
            {makesCopy(entry) ? t('desktop.restore.copy') : t('common.restore')}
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
