import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import type { Keychain } from '../../../shared/ipc/shell.ts';
import styles from '../errors/failure.module.css';

/** An unlocked keychain answers well within this time, so the notice does not flash. */
const NOTICE_AFTER_MS = 1_000;

/** Asks the keychain only after `ready`, because its prompt can block the main process. Calls `onSlow` when an answer is late. */
export function watchKeychain(keychain: Keychain, ready: unknown, onSlow: () => void): Keychain {
  const watch = async <T,>(ask: () => Promise<T>): Promise<T> => {
    await ready;
    const timer = setTimeout(onSlow, NOTICE_AFTER_MS);
    return ask().finally(() => clearTimeout(timer));
  };
  return {
    createKey: () => watch(keychain.createKey),
    unwrapKey: (wrapped) => watch(() => keychain.unwrapKey(wrapped)),
  };
}

export function KeychainWait(): ReactNode {
  return (
    <main className={styles.page}>
      <div className={styles.box} role="alert">
        <h1 className={styles.title}>{t('desktop.keys.waiting')}</h1>
        <p className={styles.text}>{t('desktop.keys.waitingText')}</p>
      </div>
    </main>
  );
}
