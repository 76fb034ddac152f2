// A padlock suggests that few can read something. This line says who can, wherever confidential words are written.

import { Lock } from 'lucide-react';
import { createContext, type ReactNode, use } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { rich } from '../rich-message.ts';
import styles from './confidential-line.module.css';

/** Shows the people with access; `null` where the meeting is not shared. */
export const ShowReadersContext = createContext<(() => void) | null>(null);

export function ConfidentialLine(): ReactNode {
  const showReaders = use(ShowReadersContext);
  return (
    showReaders && (
      <p className={styles.line}>
        <Lock size={13} role="img" aria-label={t('run.confidential')} />
        <span>
          {rich('common.confidentialLine', {
            who: (words) => (
              <button type="button" aria-haspopup="dialog" onClick={showReaders}>
                {words}
              </button>
            ),
          })}
        </span>
      </p>
    )
  );
}
