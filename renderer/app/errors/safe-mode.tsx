import { useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { RestoreDialog } from '../../features/settings/backups/restore-dialog.tsx';
import type { Backups } from '../../session/library/backups.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Failure } from './failure.tsx';

/** Shown by the desktop app when its database does not open. `backups` restores into a new one. */
export function SafeMode(props: {
  readonly detail: string;
  readonly backups: Backups;
  readonly onRestored: () => void;
}) {
  const [isRestoring, setRestoring] = useState(false);
  return (
    <>
      <Failure
        title={t('desktop.safeMode.title')}
        text={t('desktop.safeMode.text')}
        detail={props.detail}
        hideHome
        onRetry={() => location.reload()}
        actions={<Button onPress={() => setRestoring(true)}>{t('desktop.restore.open')}</Button>}
      />
      {isRestoring && (
        <RestoreDialog
          backups={props.backups}
          onClose={(restored) => (restored ? props.onRestored() : setRestoring(false))}
        />
      )}
    </>
  );
}
