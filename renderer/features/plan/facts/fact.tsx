// The pieces that the line of facts and the details are built from.

import { type ReactNode, useId } from 'react';
import { Button, type ButtonProps } from '../../../ui/controls/button.tsx';
import styles from './facts.module.css';

export function LineButton(props: ButtonProps): ReactNode {
  return <Button {...props} variant="quiet" className={styles.item} />;
}

export function LineText(props: { readonly icon: ReactNode; readonly children: ReactNode }): ReactNode {
  return (
    <span className={styles.item}>
      {props.icon}
      {props.children}
    </span>
  );
}

/** One row of the details: what it is, and its value. */
export function Fact(props: { readonly name: string; readonly children: ReactNode }): ReactNode {
  return (
    <li className={styles.fact}>
      <span className={styles.name}>{props.name}</span>
      <span className={styles.rest}>{props.children}</span>
    </li>
  );
}

/** A titled part of the details. */
export function Section(props: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const id = useId();
  return (
    <section aria-labelledby={id} className={styles.section}>
      <h2 id={id}>{props.title}</h2>
      {props.children}
    </section>
  );
}
