import { useEffect, useState } from 'react';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { BackupEntry, Backups } from '../../../session/library/backups.ts';

type Dates = Readonly<Record<string, CalendarDate | null>>;

/** By meeting. They come one by one, since an old backup has to be read whole for its date. */
export function useMeetingDates(backups: Backups, entries: readonly BackupEntry[]): Dates {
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
