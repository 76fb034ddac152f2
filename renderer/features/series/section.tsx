import { type ReactNode, useId } from 'react';
import { publicName } from '../../../shared/publish/gate/public.ts';
import { usePrinted } from '../../stores/printing.ts';
import styles from './series.module.css';

export function Section(props: {
  readonly title: string;
  /** Whether the section has printed content, in which case its heading is printed too. */
  readonly isPrinted?: boolean;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}): ReactNode {
  const id = useId();
  const [title, printed] = usePrinted(props.title, (name) => (props.isPrinted ? publicName(name) : null));
  return (
    <section aria-labelledby={id} className={styles.section}>
      <div className={styles.sectionHead}>
        <h2 id={id} {...printed}>
          {title}
        </h2>
        {props.aside}
      </div>
      {props.children}
    </section>
  );
}
