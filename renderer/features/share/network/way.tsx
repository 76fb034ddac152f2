import type { ReactNode } from 'react';
import styles from '../invite/share-dialog.module.css';

/** A row for one way to connect: its name, its state or problem, and perhaps a button. */
export function Way(props: {
  readonly icon: ReactNode;
  readonly name: string;
  readonly text: ReactNode;
  readonly problem?: string;
  readonly children?: ReactNode;
}): ReactNode {
  return (
    <li className={styles.way}>
      {props.icon}
      <span>
        <span className={styles.wayName}>{props.name}</span>
        <span className={styles.wayText}>{props.text}</span>
        {props.problem && (
          <span className={styles.wrong} role="alert">
            {props.problem}
          </span>
        )}
      </span>
      {props.children}
    </li>
  );
}
