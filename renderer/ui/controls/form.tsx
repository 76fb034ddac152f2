import type { ComponentProps, ReactNode } from 'react';
import { cx } from '../cx.ts';
import { Button } from './button.tsx';
import styles from './form.module.css';

interface FormProps extends Omit<ComponentProps<'form'>, 'onSubmit'> {
  /** `null` or false while the form is incomplete or busy. */
  readonly onSubmit: (() => unknown) | null | false;
  /** Labels a submit button below the fields. */
  readonly verb?: string;
  readonly verbAt?: 'start' | 'end';
}

/** A form that never leaves the page. Without a `className`, its fields stand in a column. */
export function Form({ onSubmit, verb, verbAt, children, ...rest }: FormProps): ReactNode {
  return (
    <form
      className={styles.form}
      {...rest}
      onSubmit={(event) => {
        event.preventDefault();
        if (onSubmit) onSubmit();
      }}
    >
      {children}
      {verb !== undefined && (
        <div className={cx(styles.foot, verbAt === 'end' && styles.end)}>
          <Button type="submit" variant="primary" isDisabled={!onSubmit}>
            {verb}
          </Button>
        </div>
      )}
    </form>
  );
}
