import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import styles from '../table/register-table.module.css';

/** Beside the words of a line that exports leave out. */
export function ConfidentialMark({ of }: { readonly of: { readonly confidential?: boolean } }): ReactNode {
  return (
    of.confidential && (
      <Lock size={13} role="img" className={styles.lock} aria-label={t('run.confidential')} />
    )
  );
}
