import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import styles from '../invite/share-dialog.module.css';

/** Leads to the steps for a free sync server, in Help. */
export function TrialLink(): ReactNode {
  return (
    <a className={styles.inlineLink} data-help href="#/help/installing/a-free-trial-server">
      {t('share.connect.trial')}
    </a>
  );
}
