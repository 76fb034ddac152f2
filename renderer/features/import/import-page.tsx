import { ChevronLeft } from 'lucide-react';
import { type Context, createContext, type ReactNode, useContext } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { Meter } from '../../ui/display/meter.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './import-view.module.css';

/** Stands below the bar of a step. */
export const PageNotice: Context<ReactNode> = createContext<ReactNode>(null);

/** The frame of every step of an import. */
export function ImportPage(props: {
  readonly homeHref: string;
  /** In a step that leads back to the list of meetings, and not Home. */
  readonly onBack?: () => void;
  readonly name: string;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        {props.onBack ? (
          <IconButton label={t('import.backToList')} icon={<ChevronLeft />} onPress={props.onBack} />
        ) : (
          <a href={props.homeHref} className={styles.back} aria-label={t('common.home')}>
            <ChevronLeft />
          </a>
        )}
        <h1>{t('import.title')}</h1>
        <span className={styles.file}>{props.name}</span>
        {props.action}
      </header>
      {useContext(PageNotice)}
      {props.children}
    </div>
  );
}

/** A warning above the result, with the button that answers it. */
export function Notice(props: {
  readonly children: ReactNode;
  readonly action?: string;
  readonly onAction?: () => void;
}) {
  const actions = props.action && (
    <Button size="sm" onPress={() => props.onAction?.()}>
      {props.action}
    </Button>
  );
  return (
    <Strip tone="warn" boxed role="status" className={styles.notice} actions={actions}>
      {props.children}
    </Strip>
  );
}

export function Progress(props: {
  readonly text: string;
  readonly done: number;
  readonly total: number;
  readonly onCancel: () => void;
}) {
  return (
    <main className={styles.start}>
      <div className={styles.progress}>
        <p role="status">{props.text}</p>
        {props.total > 1 && (
          <>
            <Meter label={t('import.progress')} value={props.done} max={props.total} />
            <p>{t('common.partOf', { part: props.done, total: props.total })}</p>
          </>
        )}
        <Button onPress={props.onCancel}>{t('common.cancel')}</Button>
      </div>
    </main>
  );
}
