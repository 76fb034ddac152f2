import { useEffect } from 'react';
import { scheduleBackups } from '../session/backups.ts';
import { useServices } from '../session/services.tsx';
import { useToasts } from '../ui/toast.tsx';

export function useAutomaticBackups(): void {
  const { backups } = useServices();
  const { show } = useToasts();
  useEffect(() => {
    if (!backups) return;
    return scheduleBackups(backups, (message) =>
      show({ text: `Backup failed. ${message} See Settings.`, tone: 'warn' }),
    );
  }, [backups, show]);
}
