import { useState } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { StandaloneRestoreDialog } from '../../features/settings/backups/restore-dialog.tsx';
import type { Backups } from '../../session/library/backups.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Failure } from './failure.tsx';

/** Shown by the desktop app when its database does not open. `backups` restores into a new one. */
export function SafeMode(props: {
  readonly detail: string;
  readonly backups: Backups;
  readonly ownZone: TimeZone;
  readonly onRestored: () => void;
}) {
  const [isRestoring, setRestoring] = useState(false);
  const times = timeFormat({ ownZone: props.ownZone, zoneChoice: 'own' });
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
        <StandaloneRestoreDialog
          listed={(_, date) => times.day(date, null)}
          ownZone={props.ownZone}
          backups={props.backups}
          onClose={(restored) => (restored ? props.onRestored() : setRestoring(false))}
        />
      )}
    </>
  );
}
