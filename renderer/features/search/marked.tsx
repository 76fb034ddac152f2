import { Fragment, type ReactNode } from 'react';
import type { MarkedText } from '../../session/library/use-search.ts';
import styles from './marked.module.css';

/** A text with what was asked for marked in it. */
export function Marked({ text, marks }: MarkedText): ReactNode {
  let at = 0;
  const parts = marks.map(([from, to]) => {
    const before = text.slice(at, from);
    at = to;
    return (
      <Fragment key={from}>
        {before}
        <mark className={styles.mark}>{text.slice(from, to)}</mark>
      </Fragment>
    );
  });
  return (
    <>
      {parts}
      {text.slice(at)}
    </>
  );
}
