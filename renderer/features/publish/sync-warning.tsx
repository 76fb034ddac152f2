import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { useSync } from '../../session/meeting/meeting-context.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './publish-view.module.css';

/** Warns while somebody's changes are known to be missing. */
export function SyncWarning(): ReactNode {
  const lacksChanges = useStore(useSync().status, (status) => status.lacksChanges);
  return (
    lacksChanges && (
      <Strip tone="warn" boxed role="status" className={styles.warning}>
        {t('publish.changesMissing')}
      </Strip>
    )
  );
}
