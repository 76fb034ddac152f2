import { useEffect } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { backUpIfEnabled, scheduleBackups } from '../../session/library/backups.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

export function useAutomaticBackups(): void {
  const { backups, host } = useServices();
  const { show } = useToasts();
  useEffect(() => {
    if (!backups?.folder) return;
    void backups
      .leaveDocuments()
      .then(
        (folder) => folder && show({ text: t('desktop.backup.moved', { folder }), subject: 'backups-moved' }),
      );
    return scheduleBackups(backups, (message) =>
      show({ text: t('desktop.backup.failedToast', { reason: message }), tone: 'warn' }),
    );
  }, [backups, show]);
  useEffect(() => {
    // A failure does not keep the app open. The next start tries again, and reports it.
    if (backups) return host.shell?.beforeQuit(() => backUpIfEnabled(backups).catch(console.warn));
  }, [backups, host]);
}
