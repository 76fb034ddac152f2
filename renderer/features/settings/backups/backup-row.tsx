import { useState } from 'react';
import type { BackupEntry } from '../../../session/backups.ts';
import { Button } from '../../../ui/button.tsx';
import { Select } from '../../../ui/select.tsx';
import styles from './backups.module.css';

export const backupTime = (time: number): string =>
  new Date(time).toLocaleString(navigator.language, { dateStyle: 'medium', timeStyle: 'short' });

export const backupTitle = ({ label }: BackupEntry): string => label?.title ?? 'Unknown meeting';

export function BackupRow(props: {
  readonly entry: BackupEntry;
  readonly busy: boolean;
  readonly onRestore: (time: number) => void;
  readonly onDelete: () => void;
}) {
  const { entry, busy } = props;
  const [chosen, setChosen] = useState<number | null>(null);
  const [isDeleting, setDeleting] = useState(false);
  const time = entry.times.find((each) => each === chosen) ?? entry.times[0] ?? 0;
  const title = backupTitle(entry);
  const state = entry.inLibrary ? 'In your library' : 'Not in your library';
  return (
    <li className={styles.entry} aria-label={title}>
      <span className={styles.title}>
        {title}
        <span className={styles.note}>{entry.label?.deleted ? 'Deleted when last backed up' : state}</span>
      </span>
      {isDeleting ? (
        <Button variant="danger" isPending={busy} onPress={props.onDelete}>
          Delete all its backups permanently
        </Button>
      ) : (
        <>
          <Select
            label={`Backup of ${title}`}
            hideLabel
            items={entry.times.map((each) => ({ id: String(each), label: backupTime(each) }))}
            value={String(time)}
            onChange={(id) => setChosen(Number(id))}
          />
          <Button isPending={busy} onPress={() => props.onRestore(time)}>
            {entry.inLibrary ? 'Restore a copy' : 'Restore'}
          </Button>
        </>
      )}
      <Button variant="quiet" onPress={() => setDeleting(!isDeleting)}>
        {isDeleting ? 'Cancel' : 'Delete…'}
      </Button>
    </li>
  );
}
