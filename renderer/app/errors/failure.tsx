import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { copyText } from '../../platform/copy-text.ts';
import { Button } from '../../ui/controls/button.tsx';
import styles from './failure.module.css';

/** A whole place that could not be shown: what happened, what is safe, what to do; the cause behind Details. */
export function Failure(props: {
  readonly title: string;
  readonly text: string;
  readonly detail?: string | undefined;
  readonly onRetry?: (() => void) | undefined;
  readonly actions?: ReactNode;
  /** Another way on, below the buttons. */
  readonly hint?: ReactNode;
  /** Leaves for Home; without it the way home is an ordinary link. */
  readonly hideHome?: boolean | undefined;
}) {
  const { detail } = props;
  return (
    <main className={styles.page}>
      <div className={styles.box}>
        <h1 className={styles.title}>{props.title}</h1>
        <p className={styles.text}>{props.text}</p>
        <div className={styles.actions}>
          {props.actions}
          {props.onRetry && (
            <Button variant="primary" onPress={props.onRetry}>
              {t('common.tryAgain')}
            </Button>
          )}
          {!props.hideHome && (
            <Button
              onPress={() => {
                location.hash = '#/';
              }}
            >
              {t('app.failure.home')}
            </Button>
          )}
        </div>
        {props.hint && <p className={styles.text}>{props.hint}</p>}
        {detail && (
          <details className={styles.details}>
            <summary>{t('app.failure.details')}</summary>
            <pre translate="no">{detail}</pre>
            <Button size="sm" onPress={() => void copyText(detail)}>
              {t('app.failure.copy')}
            </Button>
          </details>
        )}
      </div>
    </main>
  );
}
