import { ChevronLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../ui/button.tsx';
import { Meter } from '../../ui/meter.tsx';
import styles from './import-view.module.css';

/** The frame of every step of an import. */
export function ImportPage(props: {
  readonly homeHref: string;
  readonly name: string;
  readonly action?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        <a href={props.homeHref} className={styles.back} aria-label="Home">
          <ChevronLeft />
        </a>
        <h1>Import</h1>
        <span className={styles.file}>{props.name}</span>
        {props.action}
      </header>
      {props.children}
    </div>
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
            <Meter label="Progress" value={props.done} max={props.total} />
            <p>
              {props.done} of {props.total}
            </p>
          </>
        )}
        <Button onPress={props.onCancel}>Cancel</Button>
      </div>
    </main>
  );
}
