import { type ReactNode, useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { type BackupEntry, isMissing } from '../../session/library/backups.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';

const RESTORE = lazyCode(
  async () => (await import('../../features/settings/backups/restore-dialog.tsx')).RestoreDialog,
);

/**
 * Offers the backups that an empty library could be restored from. The dialog is separate, because it has to outlive the
 * empty Home, which goes with the first restored meeting.
 */
export function useBackupOffer(isEmpty: boolean): { readonly offer: ReactNode; readonly dialog: ReactNode } {
  const { backups } = useServices();
  const [count, setCount] = useState(0);
  const [isRestoring, setRestoring] = useState(false);
  useEffect(() => {
    // A missing folder is reported by the next automatic backup.
    if (isEmpty && !isRestoring && backups?.folder)
      backups.list().then((all) => setCount(countMeetings(all.filter(isMissing))), console.warn);
  }, [backups, isEmpty, isRestoring]);
  // A restore may have brought back this user's identity, which is read at start.
  const onClose = (restored: boolean): void => (restored ? location.reload() : setRestoring(false));
  const open = (
    <Button size="sm" onPress={() => setRestoring(true)}>
      {t('desktop.restore.open')}
    </Button>
  );
  return {
    offer: count > 0 && (
      <Strip boxed role="status" actions={open}>
        {t('desktop.restore.offer', { count })}
      </Strip>
    ),
    dialog: backups && isRestoring && (
      <LazyView code={RESTORE} props={{ backups, onClose }} waiting={null} onMovedOn={() => onClose(false)} />
    ),
  };
}

/** A series counts as a meeting only where there is nothing else to offer. */
function countMeetings(entries: readonly BackupEntry[]): number {
  const count = (kind?: string): number => entries.filter(({ label }) => label?.kind === kind).length;
  return count() || count('series');
}
